package dev.kvorum.core.lane.state;

/**
 * Decides whether this node is steady: it has run without pauses for long enough to be preferred as a home. Pauses show
 * as gaps between the inputs of the lane, which normally gets a timer tick every 10 to 40 ms.
 *
 * <p>A process that has just started still compiles its code and fills its caches, and on a busy computer it can pause
 * for longer than other nodes wait. As a home it would let one write after the other end as {@code unknown}, and a
 * retry would meet the next pause. So other replicas are preferred until it has run for a while without pauses. If it
 * pauses again soon, the next warm-up takes twice as long, up to a limit. Similar ideas: slow start in load balancers;
 * the damping of flapping routes (RFC 2439).
 */
public final class WarmUp {

    public static final int SHORTEST_MS = 1_000;
    static final int LONGEST_MS = 8_000;

    /**
     * After the process has stalled for this long, for example in garbage collection, another node may have replaced it
     * as a home. It then gives up that role until the replicas back it again. A little less than the time that peers
     * wait for the answer to a health probe.
     */
    public static final int FALL_MS = Links.SILENT_MS - 100;

    /** A stall of this length during the warm-up, such as a garbage collection, restarts the warm-up. */
    static final int HITCH_MS = 200;

    /**
     * Each long stall of the process doubles the length of the warm-up. A stall at least this long after the previous
     * one resets that length instead.
     */
    static final int FORGIVEN_AFTER_MS = 60_000;

    private boolean begun;
    private long lastStepMs;
    private long lastFallMs;
    private long waitMs = SHORTEST_MS;
    private long steadyFromMs;

    /**
     * Measures the gap since the previous input to the lane. Called before each input is handled.
     *
     * @return whether this process stalled for so long that another node may have replaced it as a home. The caller
     *     must then give up that role, and restart the warm-up with {@link #fall}
     */
    boolean step(long nowMs) {
        long gapMs = nowMs - lastStepMs;
        boolean warm = isSteady();
        lastStepMs = nowMs;
        if (!begun) {
            begin(nowMs);
            return false;
        }
        if (gapMs >= HITCH_MS && !warm) {
            steadyFromMs = nowMs + waitMs;
        }
        return gapMs >= FALL_MS;
    }

    /** Starts the warm-up. Time that the process has already run does not count. */
    void begin(long nowMs) {
        begun = true;
        lastFallMs = nowMs;
        steadyFromMs = nowMs + waitMs;
    }

    /**
     * Called after a long stall, or when other nodes suspected this one of being dead. That may recur, so the warm-up
     * restarts. If the previous warm-up began less than a minute ago, the new one takes twice as long, up to a limit.
     */
    void fall(long nowMs) {
        boolean again = nowMs - lastFallMs < FORGIVEN_AFTER_MS;
        waitMs = again ? Math.min(2 * waitMs, LONGEST_MS) : SHORTEST_MS;
        begin(nowMs);
    }

    /**
     * When this node last started, resumed from a long stall, or learned that other nodes suspected it of being dead.
     */
    long lastFallMs() {
        return lastFallMs;
    }

    boolean isSteady() {
        return lastStepMs >= steadyFromMs;
    }
}
