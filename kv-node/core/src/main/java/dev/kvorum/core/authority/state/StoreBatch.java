package dev.kvorum.core.authority.state;

import dev.kvorum.core.wire.MalformedException;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * One atomic disk write of the authority's state: the position of the last applied log entry, and the parts of the
 * encoded state that have changed.
 *
 * @param sections the whole new content of each changed part, by key; a part is never removed
 */
public record StoreBatch(long index, long term, SortedMap<Integer, byte[]> sections) {

    public StoreBatch {
        sections = Collections.unmodifiableSortedMap(new TreeMap<>(sections));
    }

    /** Encodes this batch as one byte array: its log position, all changed parts and a checksum. */
    public byte[] encode() {
        return StateForm.encode(index, term, sections);
    }

    /**
     * Reads a batch that {@link #encode} wrote.
     *
     * @throws MalformedException when the bytes are anything but exactly one batch
     */
    public static StoreBatch decode(byte[] bytes) {
        return StateForm.readBatch(bytes);
    }
}
