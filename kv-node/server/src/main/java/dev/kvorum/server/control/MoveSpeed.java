package dev.kvorum.server.control;

import dev.kvorum.core.authority.rules.MoveLimits;

/**
 * How fast a cluster moves shards. A move has a fixed time, which passes for several moves together, and the time that
 * its bytes take.
 *
 * @param barriersUs the time of a move of an empty shard, which it spends waiting for the authority
 * @param bytesPerSecond the rate that a node reaches if no limit holds it back
 */
record MoveSpeed(long barriersUs, long bytesPerSecond) {

    /** What is assumed before any measurement, for streams and for pages. See {@code docs/performance.md}. */
    private static final MoveSpeed OF_STREAMS = new MoveSpeed(2_400_000, 30_000_000);

    private static final MoveSpeed OF_PAGES = new MoveSpeed(800_000, 3_000_000);

    /** A rate above this part of the limit was held back by it, so the nodes may be able to do more. */
    private static final double AT_LIMIT = 0.8;

    /**
     * The conditions under which shards move.
     *
     * @param mostCopying see {@link MoveLimits}
     * @param mostBytesPerSecond the limit for a node
     */
    record Conditions(boolean streams, long mostCopying, long mostBytesPerSecond) {

        MoveSpeed assumedSpeed() {
            return streams ? OF_STREAMS : OF_PAGES;
        }
    }

    long microsPerMove(long shardBytes, Conditions conditions) {
        return fixedUs(conditions) + copyUs(shardBytes, conditions);
    }

    /**
     * The speed that explains a measured time for a move. One measurement cannot tell both parts of that time, so small
     * shards correct the fixed time, and large ones the rate.
     */
    MoveSpeed correctedBy(long measuredUs, long shardBytes, Conditions conditions) {
        MoveSpeed assumed = conditions.assumedSpeed();
        if (assumed.copyUs(shardBytes, conditions) < assumed.fixedUs(conditions)) {
            long fixedUs = measuredUs - Math.min(copyUs(shardBytes, conditions), measuredUs / 2);
            return new MoveSpeed(fixedUs * conditions.mostCopying(), bytesPerSecond);
        }
        long fixedUs = Math.min(fixedUs(conditions), measuredUs / 2);
        long reached = Math.max(1, (long) (shardBytes * 1e6 / Math.max(1, measuredUs - fixedUs)));
        boolean wasHeldBack = reached >= AT_LIMIT * conditions.mostBytesPerSecond();
        return new MoveSpeed(
                fixedUs * conditions.mostCopying(), wasHeldBack ? Math.max(reached, bytesPerSecond) : reached);
    }

    private long fixedUs(Conditions conditions) {
        return barriersUs / conditions.mostCopying();
    }

    private long copyUs(long shardBytes, Conditions conditions) {
        return (long) (shardBytes * 1e6 / Math.min(bytesPerSecond, conditions.mostBytesPerSecond()));
    }
}
