package dev.kvorum.core.node;

/**
 * Estimates how long a client request may have waited in a socket buffer while this event loop was paused. The kernel
 * accepts connections and data for a paused process too, and hands them over when it resumes.
 *
 * <p>The estimate is subtracted from the request's timeout. Otherwise, a write whose client gave up long ago would be
 * applied after newer writes that other nodes have acknowledged.
 */
final class Backlog {

    /**
     * The shortest pause of the event loop that is counted against the timeouts of requests. A busy loop is often late
     * by less than this, and then its requests are better answered late than refused.
     */
    static final int LEAST_MS = 1_000;

    /**
     * For how many ticks after a pause of the event loop new requests are assumed to have waited through it. A large
     * backlog takes several turns of the loop to read. Counted in ticks, not in time, because on a busy host ticks are
     * late as well.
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
     * How long a request that is read now may have waited because the event loop was paused; 0 while the loop runs
     * normally.
     */
    long mayHaveWaitedMs(long nowMs) {
        long gapMs = nowMs - lastTickMs;
        long beforeMs = ticksLeft > 0 ? stillMs : 0;
        return begun && gapMs >= LEAST_MS ? beforeMs + gapMs : beforeMs;
    }
}
