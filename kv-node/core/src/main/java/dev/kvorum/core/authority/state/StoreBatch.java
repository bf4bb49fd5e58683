package dev.kvorum.core.authority.state;

import dev.kvorum.core.wire.MalformedException;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * One atomic disk write of the state that the cluster's Raft group replicates: the position of the last applied log
 * entry, and the parts of the encoded state that have changed.
 *
 * @param sections the whole new content of each changed part, by key; a part is never removed
 */
public record StoreBatch(long index, long term, SortedMap<Integer, byte[]> sections) {

    public StoreBatch {
        sections = Collections.unmodifiableSortedMap(new TreeMap<>(sections));
    }

    /**
     * Encodes this update of the Raft state, its log position and all changed parts, as one byte array with a checksum.
     */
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
