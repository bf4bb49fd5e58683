package dev.kvorum.core.lane.state;

/**
 * What is known of one wall clock: its offset from this node's monotonic clock. The offset changes only when the wall
 * clock is set, apart from drift and the time that a report spends in transit.
 */
final class ClockReading {

    /** Clocks that differ by more than this disagree, and a clock that changes by more than this has jumped. */
    static final int NEAR_MS = 60_000;

    /** A peer reports at least once a second. One that was silent for this long may have set its clock meanwhile. */
    private static final int FRESH_MS = 2_000;

    /** How long a clock must run without a jump before it may move the cluster's clock far. */
    static final int STEADY_MS = 10_000;

    private long offsetMs;
    private long readMs;
    private long sinceMs;
    private boolean hasJumped;

    ClockReading(long nowMs, long wallMs) {
        offsetMs = wallMs - nowMs;
        readMs = nowMs;
        sinceMs = nowMs;
    }

    static boolean areNear(long oneMs, long otherMs) {
        return Math.abs(oneMs - otherMs) <= NEAR_MS;
    }

    void read(long nowMs, long wallMs) {
        if (!isNear(wallMs - nowMs)) {
            sinceMs = nowMs;
            hasJumped = true;
        }
        offsetMs = wallMs - nowMs;
        readMs = nowMs;
    }

    long offsetMs() {
        return offsetMs;
    }

    boolean isNear(long otherOffsetMs) {
        return areNear(offsetMs, otherOffsetMs);
    }

    boolean isFresh(long nowMs) {
        return nowMs - readMs <= FRESH_MS;
    }

    /** Whether the clock has been watched for {@link #STEADY_MS} without a jump. */
    boolean isSteady(long nowMs) {
        return isFresh(nowMs) && nowMs - sinceMs >= STEADY_MS;
    }

    boolean hasJustJumped(long nowMs) {
        return hasJumped && nowMs - sinceMs < STEADY_MS;
    }
}
