package dev.kvorum.core.node.lane;

/**
 * Estimates how long a client request may have waited in a socket buffer while this event loop was paused. The kernel
 * accepts connections and data for a paused process too, and hands them over when it resumes.
 *
 * <p>The estimate is subtracted from the request's timeout. Otherwise, a write whose client gave up long ago would be
 * applied after newer writes that other nodes have acknowledged.
 */
final class Backlog {

    /**
     * If the event loop stalls for at least this long, the stall is subtracted from the timeouts of the requests that
     * it reads next. A request with no time left is refused. Shorter stalls are ignored: they are common on a busy
     * loop, whose requests are better answered late than refused.
     */
    static final int LEAST_MS = 1_000;

    /**
     * For how many timer ticks after a stall of the event loop the stall is still subtracted from the timeouts of
     * incoming requests. They may have waited in socket buffers all that time, and a large backlog takes several turns
     * of the loop to read. Counted in ticks, not in time, because on a busy host ticks are late as well.
     */
    static final int TICKS = 3;

    private boolean begun;
    private long lastTickMs;
    private long stillMs;
    private int ticksLeft;

    void tick(long nowMs) {
        long gapMs = nowMs - lastTickMs;
        if (begun && gapMs >= LEAST_MS) {
            stillMs = ticksLeft > 0 ? stillMs + gapMs : gapMs;
            ticksLeft = TICKS;
        } else if (ticksLeft > 0) {
            ticksLeft--;
        }
        begun = true;
        lastTickMs = nowMs;
    }

    /**
     * How long a request that is now taken from its socket may have waited there while the event loop was stalled. The
     * caller subtracts this from the request's timeout. It is 0 while the loop runs normally.
     */
    long mayHaveWaitedMs(long nowMs) {
        long gapMs = nowMs - lastTickMs;
        long beforeMs = ticksLeft > 0 ? stillMs : 0;
        return begun && gapMs >= LEAST_MS ? beforeMs + gapMs : beforeMs;
    }
}
