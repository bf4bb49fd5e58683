package dev.kvorum.core.feed;

import dev.kvorum.core.lane.WatchMessage.KeyCount;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;

/**
 * The keys of one database in one shard whose values outlive a fixed time of the shard. That time is fixed so that a
 * write takes away exactly what its key's former object has added.
 */
final class DatabaseCount {

    /** A time to live counts as at most 35 years, so that the sum for a shard fits a long. */
    private static final long MAX_TTL_MS = 1L << 40;

    /**
     * What a count needs of an object.
     *
     * @param endMs from when on the key is absent. A hash also ends with its last field
     * @param expiresAtMs the key's own expiry; 0 for none
     */
    record Life(long endMs, long expiresAtMs) {
        private static final Life NONE = new Life(Long.MIN_VALUE, 0);

        static Life of(KvObject object) {
            Sibling value = object.newest(0);
            return value == null
                    ? NONE
                    : new Life(value.endMs() == 0 ? Long.MAX_VALUE : value.endMs(), value.expiresAtMs());
        }
    }

    /** An estimate causes no new scan before this time of the lane. */
    long restsUntilMs;

    /** How long its scan took from start to end. */
    long tookMs;

    private final long timeMs;
    private final NextEnds ends = new NextEnds();
    private long keys;
    private long expiring;
    private long ttlSumMs;

    DatabaseCount(long timeMs) {
        this.timeMs = timeMs;
    }

    void add(Life life) {
        count(life, 1);
    }

    void replace(Life former, Life now) {
        count(former, -1);
        add(now);
    }

    private void count(Life life, int sign) {
        if (life.endMs > timeMs) {
            keys += sign;
            ends.count(life.endMs, sign, keys);
            if (life.expiresAtMs != 0) {
                expiring += sign;
                ttlSumMs += sign * Math.min(MAX_TTL_MS, life.expiresAtMs - timeMs);
            }
        }
    }

    /** Without those that had expired at the latest time which the count has {@linkplain #reach reached}. */
    long keys() {
        return keys - ends.ended();
    }

    /** Leaves out the keys that have expired by this time of the shard. Returns false if that needs another scan. */
    boolean reach(long shardMs) {
        return ends.reach(shardMs);
    }

    KeyCount shown(int database, int slots, long shardMs) {
        long left = Math.max(0, expiring - ends.ended());
        long leftSumMs = ttlSumMs - ends.livedMsSince(timeMs);
        long meanTtlMs = left == 0 ? 0 : Math.max(0, leftSumMs / left - (shardMs - timeMs));
        return new KeyCount(database, slots, keys(), left, meanTtlMs);
    }
}
