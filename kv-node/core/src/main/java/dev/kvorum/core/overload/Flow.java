package dev.kvorum.core.overload;

/**
 * Measures how fast the queue of requests empties. Waiting times follow from Little's law, as the size of the queue
 * divided by that rate, so no single request has to be timed.
 */
final class Flow {

    /**
     * The lowest request latency that load shedding aims for. It admits only as many requests as can be answered in
     * that time. With fewer in flight, too few writes would share each sync of the disk, and throughput would fall.
     */
    private static final long LEAST_TARGET_US = 20_000;

    private static final long MAX_TARGET_US = 250_000;

    private long queuedBytes;
    private long answeredBytes;
    private long queuedByteMs;
    private long bytesPerSecond;
    private long usualUs;

    long queuedBytes() {
        return queuedBytes;
    }

    void add(long bytes) {
        queuedBytes += bytes;
    }

    void countAnswered(long bytes) {
        answeredBytes += bytes;
    }

    void pass(long ms) {
        queuedByteMs += queuedBytes * ms;
    }

    /**
     * Updates the estimate of the normal latency with the mean of the current measuring window. The estimate rises only
     * slowly, because a slow window may be the start of an overload.
     */
    void learnLatency() {
        if (answeredBytes > 0 && !takesLongerThan(MAX_TARGET_US / 1_000)) {
            long meanUs = Math.min(MAX_TARGET_US, queuedByteMs * 1_000 / answeredBytes);
            usualUs = usualUs == 0 ? meanUs : usualUs + (meanUs - usualUs) / (meanUs > usualUs ? 256 : 4);
        }
    }

    void endWindow(long lengthMs) {
        bytesPerSecond += (answeredBytes * 1_000 / lengthMs - bytesPerSecond) / 4;
        answeredBytes = 0;
        queuedByteMs = 0;
    }

    /**
     * Whether answering all client requests now in flight would take longer than this, at the recently measured
     * throughput.
     */
    boolean takesLongerThan(long ms) {
        return queuedBytes > bytesPerSecond * ms / 1_000;
    }

    /**
     * The queue size at which requests would take twice their normal latency, at the measured throughput. Used as the
     * admission limit under overload: it grows while admitted requests are faster than that, and shrinks while they are
     * slower.
     */
    long targetBytes() {
        return bytesPerSecond * Math.clamp(2 * usualUs, LEAST_TARGET_US, MAX_TARGET_US) / 1_000_000;
    }
}
