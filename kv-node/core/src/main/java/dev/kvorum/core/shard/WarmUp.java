package dev.kvorum.core.shard;

/**
 * Decides whether this node has run without pauses for long enough to be preferred as a write coordinator. Pauses show
 * as gaps between the inputs of the replication state machine, which normally gets a timer tick at least every 10 ms.
 *
 * <p>A process that has just started still compiles its code and fills its caches, and on a busy computer it can pause
 * for longer than other nodes wait. As a coordinator it would let one write after the other end as {@code unknown}, and
 * a retry would meet the next pause. So other replicas are preferred until it has run for a while without pauses. If it
 * pauses again soon, the next warm-up takes twice as long, up to a limit. Similar ideas: slow start in load balancers;
 * the damping of flapping routes (RFC 2439).
 */
public final class WarmUp {

    public static final int SHORTEST_MS = 1_000;
    static final int LONGEST_MS = 8_000;

    /**
     * After this node has paused for this long, another node may have replaced it as a write coordinator. A little less
     * than the time that peers wait for the answer to a probe.
     */
    public static final int FALL_MS = Links.SILENT_MS - 100;

    /** A pause this long during the warm-up makes the warm-up start again. */
    static final int HITCH_MS = 200;

    /** Repeated pauses of the node double its warm-up time, unless they are at least this far apart. */
    static final int FORGIVEN_AFTER_MS = 60_000;

    private boolean begun;
    private long lastStepMs;
    private long lastFallMs;
    private long waitMs = SHORTEST_MS;
    private long steadyFromMs;

    /**
     * Measures the gap since the previous input to the replication state machine. Called before each input is handled.
     *
     * @return whether this node paused for so long that another may have replaced it as a write coordinator; the caller
     *     then calls {@link #fall}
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

    /** Starts the warm-up from now. Time that the node has already run without pauses does not count towards it. */
    void begin(long nowMs) {
        begun = true;
        lastFallMs = nowMs;
        steadyFromMs = nowMs + waitMs;
    }

    /**
     * Restarts the warm-up, because another node may have replaced this one as a write coordinator. If the previous
     * warm-up began less than a minute ago, the new one takes twice as long, up to a limit.
     */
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
