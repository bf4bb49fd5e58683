package dev.kvorum.operator.autoscale;

/** Follows the changes of size in the samples, no matter who ordered them, and measures how long growing takes. */
final class Resizes {

    private static final long ASSUMED_LEAD_MS = 300_000;

    /** Pods may have waited for days to be scheduled, and a trend does not hold for so long. */
    private static final long LONGEST_LEAD_MS = 7_200_000;

    private int replicas;
    private int orders;
    private boolean growing;
    private long orderedAtMs;
    private long resizedAtMs;
    private long leadMs = ASSUMED_LEAD_MS;

    void add(Sample sample) {
        if (sample.replicas() != replicas) {
            growing = replicas > 0 && sample.replicas() > replicas;
            replicas = sample.replicas();
            orderedAtMs = sample.atMs();
            orders++;
        }
        if (orders > 0 || sample.activity() == Activity.RESIZING) {
            resizedAtMs = sample.atMs();
        }
        if (sample.activity() == Activity.STEADY) {
            if (growing && sample.atMs() > orderedAtMs) {
                leadMs = Math.min(sample.atMs() - orderedAtMs, LONGEST_LEAD_MS);
            }
            growing = false;
            orders = 0;
        }
    }

    /** The time from the last order of more nodes until they held their shards. */
    long leadMs() {
        return leadMs;
    }

    /** Whether the running change has already replaced another one. */
    boolean isRedirected() {
        return orders > 1;
    }

    long sameSizeForMs(long nowMs) {
        return nowMs - resizedAtMs;
    }
}
