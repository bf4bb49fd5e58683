package dev.kvorum.server.node;

/**
 * Measures how late an event loop runs, with a timer that should fire every {@link #BEAT_MS}. It fires late whenever
 * something holds the thread up: a garbage collection, a slow call, too little processor time. {@link #beat} is called
 * on the loop's thread; the measurements may be read from any.
 */
final class Pulse {

    /** The interval of the timer. */
    static final int BEAT_MS = 100;

    private static final long WINDOW_MS = 5_000;

    private final String name;
    private volatile long lastBeatMs;
    private volatile long windowFromMs;
    private volatile long longestMs;
    private volatile long longestBeforeMs;

    Pulse(String name, long nowMs) {
        this.name = name;
        this.lastBeatMs = nowMs;
        this.windowFromMs = nowMs;
    }

    String name() {
        return name;
    }

    void beat(long nowMs) {
        if (nowMs - windowFromMs >= WINDOW_MS) {
            longestBeforeMs = longestMs;
            longestMs = 0;
            windowFromMs = nowMs;
        }
        longestMs = Math.max(longestMs, nowMs - lastBeatMs - BEAT_MS);
        lastBeatMs = nowMs;
    }

    /**
     * Discards the delays measured so far, because a starting process is always slow. Called on the loop's
     * thread.
     */
    void forget() {
        longestMs = 0;
        longestBeforeMs = 0;
    }

    /** How many milliseconds ago the timer fired last. */
    long stillForMs(long nowMs) {
        return Math.max(0, nowMs - lastBeatMs);
    }

    /** The longest delay of the last 5 to 10 seconds, including the one that lasts now. */
    long lagMs(long nowMs) {
        long nowLateMs = nowMs - lastBeatMs - BEAT_MS;
        return Math.max(0, Math.max(nowLateMs, Math.max(longestMs, longestBeforeMs)));
    }
}
