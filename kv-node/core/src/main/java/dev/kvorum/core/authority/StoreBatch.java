package dev.kvorum.core.authority;

import dev.kvorum.core.wire.MalformedException;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What must become durable in one atomic write: the index of the last applied entry, and the sections of the
 * authority's state that have changed. The authority is the Raft group that decides nodes, shards and buckets.
 *
 * @param sections the whole new content of each, by key; a section is never removed
 */
public record StoreBatch(long index, long term, SortedMap<Integer, byte[]> sections) {

    public StoreBatch {
        sections = Collections.unmodifiableSortedMap(new TreeMap<>(sections));
    }

    /** The batch as one value with a checksum, for a store that keeps batches whole. */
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
