package dev.kvorum.storage;

import java.util.concurrent.atomic.LongAdder;

/**
 * Counts the bytes of deleted values that the table files may still hold, and says when they are worth a compaction.
 * RocksDB compacts when files grow, and a tombstone is tiny. So by itself it frees deleted values only after many
 * further writes.
 */
final class Garbage {
    static final long LEAST_BYTES = 32 << 20;

    private static final int TABLES_PER_GARBAGE = 4;

    /**
     * The levels above the last hold about a ninth of the data, and level 0 and level 1 up to this much. Once so much
     * more was written, RocksDB's own compactions have taken earlier tombstones to their values.
     */
    private static final long UPPER_BYTES = 384 << 20;

    private static final int TABLES_PER_UPPER = 8;

    final PurgedBytes purged = new PurgedBytes();

    private final LongAdder bytes = new LongAdder();
    private long countedFromBytes;

    /** May be called from any thread. */
    void add(long deletedBytes) {
        bytes.add(deletedBytes);
    }

    /**
     * Whether to compact now. If so, the count begins anew. For one thread at a time.
     *
     * @param writtenBytes all that the committer has written since the open
     */
    boolean takeIfDue(long tableBytes, long writtenBytes) {
        long counted = bytes.sum();
        boolean isDue = counted >= Math.max(LEAST_BYTES, tableBytes / TABLES_PER_GARBAGE);
        if (isDue || writtenBytes - countedFromBytes > UPPER_BYTES + tableBytes / TABLES_PER_UPPER) {
            bytes.add(-counted);
            countedFromBytes = writtenBytes;
        }
        return isDue;
    }
}
