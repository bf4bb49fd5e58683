package dev.kvorum.core.lane.state;

/**
 * What is known of one wall clock: its offset from this node's monotonic clock, which changes only when the wall clock
 * is set or drifts. A report may have been in transit for any time, so it shows only the least offset. An answer also
 * shows the greatest, because it is younger than its question.
 */
final class ClockReading {

    /** Clocks that differ by more than this disagree, and a clock that changes by more than this has jumped. */
    static final int NEAR_MS = 60_000;

    /** Clocks that differ by at most this confirm each other. */
    static final int SAME_MS = 500;

    /** A smaller difference may come from the time in transit. */
    static final int STEP_MS = 100;

    /** A peer reports at least once a second. One that was silent for this long may have set its clock meanwhile. */
    private static final int FRESH_MS = 2_000;

    /** How long a clock must run without a jump before it may move the cluster's clock far. */
    static final int STEADY_MS = 10_000;

    private long offsetMs;
    private long readMs;
    private long sinceMs;
    private boolean hasJumped;
    private long maxOffsetMs = Long.MAX_VALUE;
    private long boundedMs;

    ClockReading(long nowMs, long wallMs) {
        offsetMs = wallMs - nowMs;
        readMs = nowMs;
        sinceMs = nowMs;
    }

    static boolean areNear(long oneMs, long otherMs) {
        return Math.abs(oneMs - otherMs) <= NEAR_MS;
    }

    /** Returns whether the clock seems to have been set. */
    boolean read(long nowMs, long wallMs) {
        long formerMs = offsetMs;
        if (!isNear(wallMs - nowMs)) {
            sinceMs = nowMs;
            hasJumped = true;
        }
        offsetMs = wallMs - nowMs;
        readMs = nowMs;
        if (offsetMs > maxOffsetMs) {
            maxOffsetMs = Long.MAX_VALUE;
        }
        return Math.abs(offsetMs - formerMs) > STEP_MS;
    }

    /** Notes that the last report was made no earlier than {@code askedMs}. */
    void bound(long askedMs) {
        maxOffsetMs = offsetMs + (readMs - askedMs);
        boundedMs = readMs;
    }

    /** {@link Long#MAX_VALUE} if no recent answer tells. */
    long maxOffsetMs(long nowMs) {
        return nowMs - boundedMs <= FRESH_MS ? maxOffsetMs : Long.MAX_VALUE;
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
