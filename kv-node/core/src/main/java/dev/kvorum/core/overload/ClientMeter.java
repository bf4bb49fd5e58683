package dev.kvorum.core.overload;

/**
 * Measures for the {@link BackgroundScheduler} how long the clients of one event loop wait. It adds up the time of all
 * unanswered requests, so no single request has to be timed. Used only by the thread of its loop.
 */
public final class ClientMeter {

    /**
     * What happened between two ticks of a loop that worked for clients, its own or those of other nodes.
     *
     * @param waitedMs the time that the loop's own requests have waited, all together
     * @param lagMs how late the tick was
     */
    public record Sample(int answered, long waitedMs, long lagMs) {}

    private long clockMs;
    private long tickedMs;
    private int unanswered;
    private int answered;
    private long waitedMs;

    public ClientMeter(long nowMs) {
        this.clockMs = nowMs;
        this.tickedMs = nowMs;
    }

    public void onAsked(long nowMs) {
        advance(nowMs);
        unanswered++;
    }

    public void onAnswered(long nowMs) {
        advance(nowMs);
        unanswered--;
        answered++;
    }

    /** The time of the last tick. */
    public long tickedMs() {
        return tickedMs;
    }

    /** Takes a tick that was due {@code tickMs} after the last one. */
    public Sample onTick(long nowMs, int tickMs) {
        advance(nowMs);
        var sample = new Sample(answered, waitedMs, Math.max(0, nowMs - tickedMs - tickMs));
        tickedMs = nowMs;
        answered = 0;
        waitedMs = 0;
        return sample;
    }

    private void advance(long nowMs) {
        waitedMs += unanswered * (nowMs - clockMs);
        clockMs = nowMs;
    }
}
