package dev.kvorum.core.shard;

/**
 * Paces the repair work of one lane (group of shards). The lane keeps to its share of the node's limit in bytes per
 * second. While it serves clients, it also rests after each page for longer than the page took. A page takes longer
 * when a disk, a processor or the network is busy, so repair slows down whichever of them is the bottleneck.
 */
public final class Throttle {

    private static final int REST_FACTOR = 4;

    /**
     * The longest pause after a page. Repair must finish even on an overloaded node, because the data have too few
     * copies until then.
     */
    private static final int MOST_REST_MS = 250;

    /** For so long after the last request, clients count as active. */
    private static final int CLIENTS_MS = 100;

    /**
     * Unused allowance is saved for this long. Paused work resumes only at ticks, and would otherwise never reach the
     * permitted rate.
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
     * Charges a finished page to the rate limit. The time that the page took counts as part of the wait which its bytes
     * require.
     */
    public void spend(long bytes, long begunMs, long nowMs) {
        paidUntilUs = Math.max(paidUntilUs, (begunMs - BURST_MS) * 1_000) + bytes * 1_000_000 / bytesPerSecond;
        if (bytes > 0 && hasClients(nowMs)) {
            restsUntilMs = nowMs + Math.min(MOST_REST_MS, REST_FACTOR * (nowMs - begunMs));
        }
    }
}
