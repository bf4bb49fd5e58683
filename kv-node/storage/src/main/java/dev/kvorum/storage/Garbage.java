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
    private static final int TABLES_PER_URGENT_GARBAGE = 64;

    /**
     * The levels above the last hold about a ninth of the data, and level 0 and level 1 up to this much. Once so much
     * more was written, RocksDB's own compactions have taken earlier tombstones to their values.
     */
    private static final long UPPER_BYTES = 384 << 20;

    private static final int TABLES_PER_UPPER = 8;

    final PurgedBytes purged = new PurgedBytes();

    private final LongAdder bytes = new LongAdder();
    private long countedFromBytes;
    private boolean hasFailed;

    /** Whether the tables may hold deleted values that are not counted, such as those from before the open. */
    private boolean hasUncounted = true;

    /** May be called from any thread. */
    void add(long deletedBytes) {
        bytes.add(deletedBytes);
    }

    long bytes() {
        return bytes.sum();
    }

    /** Called when the compaction has failed, so that it is due again. */
    void putBack(long takenBytes) {
        bytes.add(takenBytes);
        hasFailed = true;
    }

    /**
     * Whether to compact now. If so, the count begins anew. For one thread at a time.
     *
     * @param writtenBytes all that the committer has written since the open
     */
    boolean takeIfDue(long tableBytes, long writtenBytes) {
        long counted = bytes.sum();
        boolean isDue = hasFailed || counted >= Math.max(LEAST_BYTES, tableBytes / TABLES_PER_GARBAGE);
        hasFailed = false;
        if (isDue || writtenBytes - countedFromBytes > UPPER_BYTES + tableBytes / TABLES_PER_UPPER) {
            bytes.add(-counted);
            countedFromBytes = writtenBytes;
            hasUncounted = !isDue;
        }
        return isDue;
    }

    /**
     * The same on a full disk, where no further writes bring compactions about. There, overwritten values and the
     * logs matter too.
     *
     * @param lackingBytes how much must be freed for writes to return
     */
    boolean takeIfUseful(long tableBytes, long writtenBytes, long lackingBytes) {
        long counted = bytes.sum();
        boolean isDue = hasFailed
                || hasUncounted
                || writtenBytes - countedFromBytes > Math.max(lackingBytes, tableBytes / TABLES_PER_GARBAGE)
                || counted > Math.min(lackingBytes, tableBytes / TABLES_PER_URGENT_GARBAGE);
        if (isDue) {
            bytes.add(-counted);
            hasUncounted = false;
            hasFailed = false;
            countedFromBytes = writtenBytes;
        }
        return isDue;
    }
}
