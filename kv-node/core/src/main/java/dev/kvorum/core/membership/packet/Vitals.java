package dev.kvorum.core.membership.packet;

/**
 * A member's health score, and the counters that tell which of two rumours about the member is newer. Only the member
 * itself raises the counters.
 *
 * @param incarnation 1 to 2^62; raised by the member to refute a suspicion, and when its name or address changes
 * @param heartbeat at least 0; grows with each probe interval and each change of the score, and starts at 0 with each
 *     process
 * @param score the member's own rating of its health: 0 to 100, where 100 is healthy
 */
public record Vitals(long incarnation, long heartbeat, int score) {

    /** The highest incarnation that is accepted from other nodes. */
    public static final long MAX_INCARNATION = 1L << 62;

    /** The highest health score, which a node reports while it has no problem. */
    public static final int HEALTHY = 100;

    public Vitals {
        if (incarnation < 1 || incarnation > MAX_INCARNATION) {
            throw new IllegalArgumentException("an incarnation lies between 1 and 2^62, not " + incarnation);
        }
        if (heartbeat < 0) {
            throw new IllegalArgumentException("a heartbeat counter is not negative, not " + heartbeat);
        }
        requireScore(score);
    }

    public static void requireScore(int score) {
        if (score < 0 || score > HEALTHY) {
            throw new IllegalArgumentException("a score lies between 0 and 100, not " + score);
        }
    }

    /** Whether these counters are newer than {@code that}: by incarnation, then by heartbeat. */
    public boolean newerThan(Vitals that) {
        return incarnation > that.incarnation || (incarnation == that.incarnation && heartbeat > that.heartbeat);
    }

    public Vitals withIncarnation(long raised) {
        return new Vitals(raised, heartbeat, score);
    }

    public Vitals withScore(int changed) {
        return new Vitals(incarnation, heartbeat, changed);
    }

    public Vitals beat() {
        return new Vitals(incarnation, heartbeat + 1, score);
    }
}
