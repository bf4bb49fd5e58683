package dev.kvorum.core.shard;

/**
 * Decides whether this node runs steadily enough to be a home (write coordinator), by the time between the steps of its
 * machine. The shell (the server or the simulator) sends at least a tick every 10 ms.
 *
 * <p>A process that has just started still compiles its code and fills its caches, and on a busy computer it can pause
 * for longer than other nodes wait. As a home it would let one write after the other end as {@code unknown}, and a
 * retry would meet the next pause. So other replicas are preferred as homes until it has run for a while without
 * pauses. If it pauses again soon, the next warm-up takes twice as long, up to a limit. Similar ideas: slow start in
 * load balancers; the damping of flapping routes (RFC 2439).
 */
public final class WarmUp {

    public static final int SHORTEST_MS = 1_000;
    static final int LONGEST_MS = 8_000;

    /**
     * After a pause this long, another node may have become the home. A little less than the time for which peers wait.
     */
    public static final int FALL_MS = Links.SILENT_MS - 100;

    /** A pause this long during the warm-up makes the warm-up start again. */
    static final int HITCH_MS = 200;

    /** A pause more than this long after the previous one does not lengthen the warm-up. */
    static final int FORGIVEN_AFTER_MS = 60_000;

    private boolean begun;
    private long lastStepMs;
    private long lastFallMs;
    private long waitMs = SHORTEST_MS;
    private long steadyFromMs;

    /**
     * Called at each step, before its input is handled.
     *
     * @return whether the machine paused for so long that another node may have acted as the home; the caller then
     *     calls {@link #fall}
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

    /** Starts the warm-up. How steadily the node ran before does not count. */
    void begin(long nowMs) {
        begun = true;
        lastFallMs = nowMs;
        steadyFromMs = nowMs + waitMs;
    }

    /** Called when another node acted as the home in place of this one, or may have. Restarts the warm-up. */
    void fall(long nowMs) {
        boolean again = nowMs - lastFallMs < FORGIVEN_AFTER_MS;
        waitMs = again ? Math.min(2 * waitMs, LONGEST_MS) : SHORTEST_MS;
        begin(nowMs);
    }

    /** When the warm-up was last started. */
    long lastFallMs() {
        return lastFallMs;
    }

    boolean isSteady() {
        return lastStepMs >= steadyFromMs;
    }
}
