package dev.kvorum.core.eviction;

import java.util.Arrays;

/**
 * Estimates how long ago each key of a cache was used, and says which keys are cold enough to be evicted.
 *
 * <p>Time passes in <b>periods</b>. One ends when an eighth of the keys were used in it, so ages mean the same at
 * any rate of requests. A use writes the period into two cells of one byte, and the older of the two is read, as
 * in a count-min sketch. So a key may seem younger than it is, but never older.
 */
final class Recency {
    private static final int CELLS_PER_KEY = 4;
    private static final int MAX_CELLS_PER_KEY = 64;
    private static final int LEAST_CELLS = 1 << 10;

    /** In a larger cache, the keys that are not among the last million to be used are evicted in no order. */
    private static final int MAX_CELLS = 1 << 22;

    private static final int PERIODS_PER_CACHE = 8;
    private static final int LAST_PERIOD = Byte.MAX_VALUE;
    private static final int FORGOTTEN_AT_ONCE = 64;

    /** The ages from this one on are for keys without a known use. They double with the time since the last write. */
    private static final int UNUSED = LAST_PERIOD;

    /** The age of an expired value. */
    static final int OLDEST = UNUSED + Long.SIZE;

    private byte[] cells = new byte[LEAST_CELLS];
    private int period = 1;
    private long usesInPeriod;
    private long keys;

    /** How many of the evictable keys that the scan has passed lately had each age. */
    private final long[] seenByAge = new long[OLDEST + 1];

    private long seen;
    private int coldAge = OLDEST;

    /** From how many keys {@link #coldAge} was derived. */
    private long coldAgeBasis;

    /** Is told the size of the cache whenever that may have changed. */
    void resize(Tally cache) {
        keys = cache.keys();
        if (cells.length > MAX_CELLS_PER_KEY * Math.max(keys, LEAST_CELLS)) {
            // A cache that was emptied would begin a period at nearly every use, and rewrite all cells.
            cells = new byte[LEAST_CELLS];
        }
        while (cells.length < Math.min(MAX_CELLS, CELLS_PER_KEY * keys)) {
            int half = cells.length;
            cells = Arrays.copyOf(cells, 2 * half);
            System.arraycopy(cells, 0, cells, half, half);
        }
        if (seen > 0 && seen >= cache.evictable()) {
            chooseColdAge();
        }
        // The few keys of a cache that was nearly empty say nothing about those that have filled it since.
        if (cache.evictable() > 2 * coldAgeBasis) {
            coldAge = OLDEST;
        }
    }

    void onUsed(int keyHash) {
        if (lastUse(keyHash) == period) {
            return;
        }
        long mixed = mix(keyHash);
        cells[cell(mixed)] = (byte) period;
        cells[cell(mixed >>> Integer.SIZE)] = (byte) period;
        if (++usesInPeriod > Math.min(keys, cells.length / CELLS_PER_KEY) / PERIODS_PER_CACHE) {
            beginPeriod();
        }
    }

    private void beginPeriod() {
        usesInPeriod = 0;
        if (period == LAST_PERIOD) {
            period -= FORGOTTEN_AT_ONCE;
            for (int at = 0; at < cells.length; at++) {
                cells[at] = (byte) Math.max(0, cells[at] - FORGOTTEN_AT_ONCE);
            }
        }
        period++;
    }

    /** From 0 for a key that was just used to below {@link #OLDEST}. A new home knows only the time of the write. */
    int age(int keyHash, long sinceWriteMs) {
        int used = lastUse(keyHash);
        return used > 0 ? period - used : UNUSED + Long.SIZE - Long.numberOfLeadingZeros(Math.max(0, sinceWriteMs));
    }

    void onScanned(int age) {
        seenByAge[age]++;
        seen++;
    }

    boolean isCold(int age) {
        return age >= coldAge;
    }

    /**
     * Takes the oldest ages that together hold at most half of the keys, and at least the oldest one. Fewer would come
     * closer to exact LRU, but the scan would read more for each key that it evicts.
     */
    private void chooseColdAge() {
        long cold = 0;
        for (int age = OLDEST; age >= 0 && (cold == 0 || 2 * (cold + seenByAge[age]) <= seen); age--) {
            cold += seenByAge[age];
            coldAge = age;
        }
        coldAgeBasis = seen;
        seen = 0;
        Arrays.fill(seenByAge, 0);
    }

    private int lastUse(int keyHash) {
        long mixed = mix(keyHash);
        return Math.min(cells[cell(mixed)], cells[cell(mixed >>> Integer.SIZE)]);
    }

    private int cell(long bits) {
        return (int) bits & (cells.length - 1);
    }

    /** The finalizer of SplitMix64. The hashes of similar keys differ only in a few bits. */
    private static long mix(int hash) {
        long bits = (hash ^ ((long) hash >>> 30)) * 0xBF58_476D_1CE4_E5B9L;
        bits = (bits ^ (bits >>> 27)) * 0x94D0_49BB_1331_11EBL;
        return bits ^ (bits >>> 31);
    }
}
