package dev.kvorum.core.authority.command;

/**
 * How many of the permitted moves may run at once beside a node's clients. Each stage of a move costs all replicas of
 * the shard an election and reads, so the slowest pace of any node holds for the whole cluster.
 */
public enum MovePace {
    SIXTH(6),
    THIRD(3),
    HALF(2),
    FULL(1);

    /** Below the full pace, a node reports its progress only this often. */
    public static final int REPORT_EVERY_MS = 2_700;

    private final int divisor;

    MovePace(int divisor) {
        this.divisor = divisor;
    }

    /** The pace for a node whose clients leave this share of its CPU to background work. */
    public static MovePace atShare(int perMille) {
        if (perMille < 500) {
            return perMille < 250 ? SIXTH : THIRD;
        }
        return perMille < 1_000 ? HALF : FULL;
    }

    /** This part of so many moves, but at least one. */
    public long of(long moves) {
        return Math.ceilDiv(moves, divisor);
    }
}
