package dev.kvorum.core.overload;

/**
 * How fast the streams of one node may go, all together. The limit is the configured one until clients wait for a late
 * event loop. Then it is halved, again and again while they do, and rises steadily once they do not. After a very long
 * lag the streams rest. Not thread-safe.
 */
public final class StreamPace {

    /** Lag does not lower the limit below this, because a shard has too few replicas until its copy ends. */
    static final long LEAST_BYTES_PER_SECOND = 48 << 20;

    /** A loop that is late by this much slows its clients noticeably. Shorter delays occur on any busy host. */
    static final int LAG_MS = 20;

    /** A shorter lag takes away at most a third of the configured limit. Every node that has just started has them. */
    static final int LONG_LAG_MS = 100;

    /**
     * After such a lag requests are about to time out, and a host that is this busy may not even reach the least limit.
     * So the streams rest for twice as long as the lag was, but at most for {@link #MOST_REST_MS}.
     */
    static final int STALL_MS = 500;

    static final int MOST_REST_MS = 3_000;

    /** The limit is halved at most once in this time, so that one pause, which all loops report, counts once. */
    static final int SETTLE_MS = 100;

    /** By how many bytes a second the limit rises in each millisecond: 32 MiB/s in a second. */
    static final long RISE = (32 << 20) / 1_000;

    /** Streams may catch up on this much unused time, such as a wait for the next shard or for a processor. */
    static final int BURST_MS = 250;

    private long mostBytesPerSecond;
    private boolean wasLowered;
    private long loweredAtMs;
    private long loweredBytesPerSecond;
    private long paidUntilUs = Long.MIN_VALUE;

    /** Begins at the configured limit, which holds until {@link #spend} names another. */
    public StreamPace(long mostBytesPerSecond) {
        this.mostBytesPerSecond = mostBytesPerSecond;
    }

    /** The present limit. */
    public long bytesPerSecond(long nowMs) {
        return wasLowered
                ? Math.min(mostBytesPerSecond, loweredBytesPerSecond + (nowMs - loweredAtMs) * RISE)
                : mostBytesPerSecond;
    }

    /** An event loop that works for clients ran late by this much. */
    public void onLag(long nowMs, long lagMs) {
        if (lagMs >= STALL_MS) {
            paidUntilUs = Math.max(paidUntilUs, (nowMs + Math.min(2 * lagMs, MOST_REST_MS)) * 1_000);
        }
        if (lagMs >= LAG_MS && (!wasLowered || nowMs - loweredAtMs >= SETTLE_MS)) {
            long present = bytesPerSecond(nowMs);
            long least = lagMs >= LONG_LAG_MS ? 0 : Math.min(present, mostBytesPerSecond * 2 / 3);
            loweredBytesPerSecond = Math.max(Math.max(LEAST_BYTES_PER_SECOND, least), present / 2);
            loweredAtMs = nowMs;
            wasLowered = true;
        }
    }

    /**
     * Charges bytes that a stream has just read or written, and returns for how many milliseconds it must rest.
     *
     * @param configuredBytesPerSecond the limit for this kind of stream, at least 1
     */
    public long spend(long nowMs, int bytes, long configuredBytesPerSecond) {
        mostBytesPerSecond = configuredBytesPerSecond;
        paidUntilUs = Math.max(paidUntilUs, (nowMs - BURST_MS) * 1_000) + bytes * 1_000_000L / bytesPerSecond(nowMs);
        return Math.max(0, paidUntilUs / 1_000 - nowMs);
    }
}
