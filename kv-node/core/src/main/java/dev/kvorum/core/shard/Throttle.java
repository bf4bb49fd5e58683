package dev.kvorum.core.shard;

/**
 * Limits the rate of background repair in one lane, to its share of the node's bytes per second. While clients are
 * active, repair also pauses after each page of objects for longer than the page took. A page takes longer when a disk,
 * a processor or the network is busy, so repair slows down whichever of them is the bottleneck.
 */
public final class Throttle {

    private static final int REST_FACTOR = 4;

    /**
     * The longest pause of repair after a page of objects. Repair must finish even on an overloaded node, because the
     * data have too few copies until then.
     */
    private static final int MOST_REST_MS = 250;

    /** Clients count as active for this long after their last request. Repair runs slower while they are. */
    private static final int CLIENTS_MS = 100;

    /**
     * Repair may catch up on this many milliseconds of unused rate limit. Paused repair resumes only at timer ticks,
     * and would otherwise never reach the permitted rate.
     */
    private static final int BURST_MS = 20;

    private final long bytesPerSecond;
    private long paidUntilUs = Long.MIN_VALUE;
    private long restsUntilMs = Long.MIN_VALUE;
    private long clientsUntilMs = Long.MIN_VALUE;

    Throttle(long bytesPerSecond) {
        this.bytesPerSecond = bytesPerSecond;
    }

    public void onClientWork(long nowMs) {
        clientsUntilMs = nowMs + CLIENTS_MS;
    }

    public boolean hasClients(long nowMs) {
        return nowMs < clientsUntilMs;
    }

    /** Whether repair may start its next page of objects now. */
    public boolean isOpen(long nowMs) {
        return nowMs >= restsUntilMs && nowMs * 1_000 >= paidUntilUs;
    }

    /**
     * Charges a finished page of objects to the rate limit. The delay that its bytes require counts from {@code
     * begunMs}, when the page was started.
     */
    public void spend(long bytes, long begunMs, long nowMs) {
        paidUntilUs = Math.max(paidUntilUs, (begunMs - BURST_MS) * 1_000) + bytes * 1_000_000 / bytesPerSecond;
        if (bytes > 0 && hasClients(nowMs)) {
            restsUntilMs = nowMs + Math.min(MOST_REST_MS, REST_FACTOR * (nowMs - begunMs));
        }
    }
}
