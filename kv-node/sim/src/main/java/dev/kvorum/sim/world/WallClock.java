package dev.kvorum.sim.world;

import dev.kvorum.sim.engine.Dice;

/**
 * A node's clock for the time of day. It differs from the true time, runs a little too fast or too slow, and sometimes
 * jumps.
 */
public final class WallClock {

    private static final long STARTED_MS = 1_767_225_600_000L;

    private final int driftPerMillion;
    private long offsetMs;
    private long mostOffsetMs;
    private long leastOffsetMs;
    private long wildMs;
    private long mostWildMs;
    private boolean isKept;

    private WallClock(long offsetMs, int driftPerMillion) {
        this.offsetMs = offsetMs;
        this.mostOffsetMs = Math.max(0, offsetMs);
        this.leastOffsetMs = Math.min(0, offsetMs);
        this.driftPerMillion = driftPerMillion;
    }

    static WallClock of(WorldSettings.Clocks clocks, Dice dice) {
        return new WallClock(
                dice.between(-clocks.mostOffsetMs(), clocks.mostOffsetMs()),
                dice.between(-clocks.mostDriftPerMillion(), clocks.mostDriftPerMillion()));
    }

    long wallMs(long nowMs) {
        return STARTED_MS + nowMs + offsetMs + wildMs + nowMs * driftPerMillion / 1_000_000;
    }

    /** An upper bound of all times that this clock has shown so far, apart from {@link #goWild}. */
    public long latestMs(long nowMs) {
        return STARTED_MS + nowMs + mostOffsetMs + nowMs * Math.abs(driftPerMillion) / 1_000_000 + 1;
    }

    /** A lower bound of what this clock showed at a past time, apart from {@link #goWild}. */
    public long earliestMs(long thenMs) {
        return STARTED_MS + thenMs + leastOffsetMs + thenMs * Math.min(0, driftPerMillion) / 1_000_000;
    }

    /** An upper bound of how wrong this clock has been so far, apart from {@link #goWild}. */
    public long mostErrorMs(long nowMs) {
        return Math.max(mostOffsetMs, -leastOffsetMs) + nowMs * Math.abs(driftPerMillion) / 1_000_000 + 1;
    }

    /** Makes the clock wrong by this much beyond its small errors, until the next call. */
    public void goWild(long errorMs) {
        wildMs = errorMs;
        mostWildMs = Math.max(mostWildMs, errorMs);
    }

    /** The furthest that {@link #goWild} has put this clock ahead. */
    public long mostWildMs() {
        return mostWildMs;
    }

    /** The simulation's wall time, without this clock's error. */
    public static long trueMs(long nowMs) {
        return STARTED_MS + nowMs;
    }

    /** From now on this clock does not {@link #jump}. */
    public void keep() {
        isKept = true;
    }

    public void jump(long byMs) {
        if (isKept) {
            return;
        }
        offsetMs += byMs;
        mostOffsetMs = Math.max(mostOffsetMs, offsetMs);
        leastOffsetMs = Math.min(leastOffsetMs, offsetMs);
    }

    /** Sets the clock to the true time, as a time daemon would. */
    public void correct() {
        offsetMs = 0;
    }
}
