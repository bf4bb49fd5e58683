package dev.kvorum.core.removal;

import java.util.TreeMap;

/**
 * Estimates how many bytes a sweep of one shard would remove, from the times at which its keys die. Times are rounded
 * up by at most a sixteenth of their distance, so a few hundred entries serve any number of keys. A key that was
 * overwritten still counts.
 */
final class Deaths {
    private static final int STEPS = 16;
    private static final int FINEST_STEP_MS = 256;

    private final TreeMap<Long, Long> bytesByDeathMs = new TreeMap<>();
    private long dueBytes;
    private long firstMs = Long.MAX_VALUE;

    /** Counts a key that is dead from {@code deathMs} on. */
    void add(long deathMs, long bytes, long horizonMs) {
        firstMs = Math.min(firstMs, deathMs);
        collect(horizonMs);
        if (deathMs <= horizonMs) {
            dueBytes += bytes;
        } else {
            long stepMs = Long.highestOneBit(Math.max(FINEST_STEP_MS, (deathMs - horizonMs) / STEPS));
            bytesByDeathMs.merge(deathMs | (stepMs - 1), bytes, Long::sum);
        }
    }

    /** The earliest death; {@link Long#MAX_VALUE} if there is none. */
    long firstMs() {
        return firstMs;
    }

    /** The bytes of the keys that died up to the horizon. */
    long dueBytes(long horizonMs) {
        collect(horizonMs);
        return dueBytes;
    }

    private void collect(long horizonMs) {
        while (!bytesByDeathMs.isEmpty() && bytesByDeathMs.firstKey() <= horizonMs) {
            dueBytes += bytesByDeathMs.pollFirstEntry().getValue();
        }
    }
}
