package dev.kvorum.core.overload;

/** Holds work to a rate, such as bytes or CPU time a second. The work is paid for afterwards. Not thread-safe. */
public final class RateLimit {

    /** Work may catch up on this much unused time, such as a wait for the next shard or for a processor. */
    static final int BURST_MS = 250;

    private long paidUntilUs = Long.MIN_VALUE;

    /**
     * Charges work that has just been done, and returns for how many milliseconds the worker must rest.
     *
     * @param perSecond at least 1
     */
    public long spend(long nowMs, long amount, long perSecond) {
        paidUntilUs = Math.max(paidUntilUs, (nowMs - BURST_MS) * 1_000) + amount * 1_000_000 / perSecond;
        return Math.max(0, paidUntilUs / 1_000 - nowMs);
    }

    /** Forgives what would not be paid by this time. */
    void forgiveAfter(long atMs) {
        paidUntilUs = Math.min(paidUntilUs, atMs * 1_000);
    }
}
