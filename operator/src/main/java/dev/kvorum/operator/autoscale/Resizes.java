package dev.kvorum.operator.autoscale;

/**
 * Tracks changes of the cluster's size as the load samples show them, whether the autoscaler or a user asked for them.
 * It also measures how long adding nodes takes.
 */
final class Resizes {

    private static final long ASSUMED_LEAD_MS = 300_000;

    /**
     * Cap on the measured time that adding nodes takes, over which the autoscaler extrapolates the load's trend. Pods
     * may have waited for days to be scheduled, and no trend holds for so long.
     */
    private static final long LONGEST_LEAD_MS = 7_200_000;

    private int replicas;
    private int shrinksFrom;
    private int orders;
    private boolean growing;
    private long orderedAtMs;
    private long resizedAtMs;
    private long leadMs = ASSUMED_LEAD_MS;

    void add(Sample sample) {
        if (sample.replicas() != replicas) {
            growing = replicas > 0 && sample.replicas() > replicas;
            shrinksFrom = sample.replicas() < replicas ? replicas : 0;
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
            shrinksFrom = 0;
            orders = 0;
        }
    }

    /** The running scale-up may wait for a silent node, so its time says nothing about the next one. */
    void onSilence() {
        growing = false;
    }

    /**
     * How long the last scale-up took, from the request for more nodes until they held their shards. Five minutes are
     * assumed until one has been measured.
     */
    long leadMs() {
        return leadMs;
    }

    /**
     * Whether the resize that is under way has already been given a new target size since it began. The autoscaler
     * raises the target of a running resize only once.
     */
    boolean isRedirected() {
        return orders > 1;
    }

    /** The size before the running scale-down; 0 if none runs. */
    int shrinksFrom() {
        return shrinksFrom;
    }

    long sameSizeForMs(long nowMs) {
        return nowMs - resizedAtMs;
    }
}
