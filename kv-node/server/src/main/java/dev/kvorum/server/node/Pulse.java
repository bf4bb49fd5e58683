package dev.kvorum.server.node;

/**
 * Measures how late an event loop runs, with a timer that should fire every {@link #BEAT_MS}. It fires late whenever
 * something holds the thread up: a garbage collection, a slow call, too little processor time. {@link #beat} is called
 * on the loop's thread; the measurements may be read from any.
 */
final class Pulse {

    /** The interval of the timer that measures how late an event loop runs. */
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
     * Resets the record of how late this event loop has run. Called on the loop's thread shortly after startup, so that
     * the normal slowness of a starting process does not lower the node's score.
     */
    void forget() {
        longestMs = 0;
        longestBeforeMs = 0;
    }

    /** How many milliseconds have passed since the event loop last ran its periodic timer. Grows while it hangs. */
    long stillForMs(long nowMs) {
        return Math.max(0, nowMs - lastBeatMs);
    }

    /**
     * The longest time by which the event loop ran its periodic timer late in the last 5 to 10 seconds. If the timer is
     * overdue right now, that delay counts too.
     */
    long lagMs(long nowMs) {
        long nowLateMs = nowMs - lastBeatMs - BEAT_MS;
        return Math.max(0, Math.max(nowLateMs, Math.max(longestMs, longestBeforeMs)));
    }
}
