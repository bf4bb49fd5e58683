package dev.kvorum.sim.world;

/**
 * A node's clock for the time of day. It differs from the true time, runs a little too fast or too slow, and sometimes
 * jumps.
 */
public final class WallClock {

    private static final long STARTED_MS = 1_767_225_600_000L;

    private final int driftPerMillion;
    private long offsetMs;
    private long mostOffsetMs;

    private WallClock(long offsetMs, int driftPerMillion) {
        this.offsetMs = offsetMs;
        this.mostOffsetMs = Math.max(0, offsetMs);
        this.driftPerMillion = driftPerMillion;
    }

    static WallClock of(WorldSettings.Clocks clocks, Dice dice) {
        return new WallClock(
                dice.between(-clocks.mostOffsetMs(), clocks.mostOffsetMs()),
                dice.between(-clocks.mostDriftPerMillion(), clocks.mostDriftPerMillion()));
    }

    long wallMs(long nowMs) {
        return STARTED_MS + nowMs + offsetMs + nowMs * driftPerMillion / 1_000_000;
    }

    /** An upper bound of all times that this clock has shown so far. */
    public long latestMs(long nowMs) {
        return STARTED_MS + nowMs + mostOffsetMs + nowMs * Math.abs(driftPerMillion) / 1_000_000 + 1;
    }

    /** The simulation's wall time, without this clock's error. */
    public static long trueMs(long nowMs) {
        return STARTED_MS + nowMs;
    }

    public void jump(long byMs) {
        offsetMs += byMs;
        mostOffsetMs = Math.max(mostOffsetMs, offsetMs);
    }

    /** Sets the clock to the true time, as a time daemon would. */
    public void correct() {
        offsetMs = 0;
    }
}
