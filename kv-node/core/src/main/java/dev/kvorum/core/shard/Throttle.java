package dev.kvorum.core.shard;

/**
 * Paces the repair work of one lane. The lane keeps to its share of the node's limit in bytes per second. While it
 * serves clients, it also rests after each page for longer than the page took. A page takes longer when a disk, a
 * processor or the network is busy, so repair slows down whichever of them is short.
 */
public final class Throttle {

    private static final int REST_FACTOR = 4;

    /** Repair must end some time even on an overloaded node, because the data have too few copies until then. */
    private static final int MOST_REST_MS = 250;

    /** For so long after the last request, clients count as active. */
    private static final int CLIENTS_MS = 100;

    /** Waiting work goes on only at ticks. The allowance of this time is kept, or the limit would never be reached. */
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

    /** Whether the next page may be begun. */
    public boolean isOpen(long nowMs) {
        return nowMs >= restsUntilMs && nowMs * 1_000 >= paidUntilUs;
    }

    /** Called when a page is done. Its time counts against the limit, or a page and the wait for it would add up. */
    public void spend(long bytes, long begunMs, long nowMs) {
        paidUntilUs = Math.max(paidUntilUs, (begunMs - BURST_MS) * 1_000) + bytes * 1_000_000 / bytesPerSecond;
        if (bytes > 0 && hasClients(nowMs)) {
            restsUntilMs = nowMs + Math.min(MOST_REST_MS, REST_FACTOR * (nowMs - begunMs));
        }
    }
}
