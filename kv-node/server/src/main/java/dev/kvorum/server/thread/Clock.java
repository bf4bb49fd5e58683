package dev.kvorum.server.thread;

/** The two clocks of a node, both in milliseconds. */
public final class Clock {

    private Clock() {}

    /** Time since an arbitrary zero, for durations and timeouts. It never goes back. */
    public static long nowMs() {
        return System.nanoTime() / 1_000_000;
    }

    /** The host's time since 1970, which may be wrong and may jump. Expiry goes by the cluster's clock instead. */
    public static long wallMs() {
        return System.currentTimeMillis();
    }
}
