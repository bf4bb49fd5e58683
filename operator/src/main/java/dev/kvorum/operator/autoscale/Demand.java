package dev.kvorum.operator.autoscale;

/**
 * The history of one kind of load on the cluster, such as requests per second: its present level, its trend and its
 * peak.
 */
final class Demand {

    /**
     * If the median of the recent load is at most this multiple of its minimum, the difference counts as noise, and the
     * forecast starts from the median. A higher median may be a passing spike, so the forecast then starts from the
     * minimum.
     */
    private static final double NOISE = 1.2;

    private final Series recent = new Series();
    private final Series trend = new Series();
    private final Series lookBack = new Series();
    private double latest;
    private double level;
    private double rise;

    /**
     * Records the load at one time. Level and trend take it times {@code weight}, which leaves out the requests to a
     * hot shard, and adds a share for silent nodes.
     */
    void add(long atMs, double amount, double weight, Policy policy, long leadMs) {
        long periodMs = Math.max(policy.upMs(), leadMs / 2);
        recent.add(atMs, amount * weight, policy.upMs());
        trend.add(atMs, amount * weight, 16 * periodMs);
        addToPeak(atMs, amount, policy);
        latest = amount;
        level = recent.quantile(0.5);
        // Measure the trend over a short and a long period, and take the steeper one. The short period notices a steep
        // rise early, and the long one finds a slow rise under noise.
        double risePerMs = Math.max(trend.risePerMs(periodMs), trend.risePerMs(4 * periodMs));
        rise = Math.min(recent.min(), risePerMs * (leadMs + policy.upMs() / 2.0));
    }

    void addToPeak(long atMs, double amount, Policy policy) {
        lookBack.add(atMs, amount, policy.lookBackMs());
    }

    /** Clears the history used for scaling up. */
    void forgetLevel() {
        recent.clear();
    }

    /** Clears the history used for scaling down. */
    void forgetPeak() {
        lookBack.clear();
    }

    double latest() {
        return latest;
    }

    double level() {
        return level;
    }

    /** The load expected at the time when nodes that are added now will have taken over their shards. */
    double forecast() {
        return level + rise;
    }

    /**
     * The load forecast, but starting from the level that the load has kept for all of {@code
     * scaleUp.stabilizationSeconds}. So a short spike does not count. Returns 0 while the history is shorter than that.
     */
    double lastingForecast(Policy policy) {
        if (!recent.covers(policy.upMs())) {
            return 0;
        }
        return (level <= NOISE * recent.min() ? level : recent.min()) + rise;
    }

    double peak() {
        return lookBack.max();
    }

    boolean coversLookBack(Policy policy) {
        return lookBack.covers(policy.lookBackMs());
    }
}
