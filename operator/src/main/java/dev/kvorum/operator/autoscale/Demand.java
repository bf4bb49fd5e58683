package dev.kvorum.operator.autoscale;

/** The history of one {@link Signal}: its present level, its trend and its peak. */
final class Demand {

    /** A median up to this multiple of the lowest value is noise around one level, and not a passing spike. */
    private static final double NOISE = 1.2;

    private final Series recent = new Series();
    private final Series trend = new Series();
    private final Series lookBack = new Series();
    private double latest;
    private double level;
    private double rise;

    /** Adds an amount, of which more nodes could divide the part {@code divisible} (0 to 1) among them. */
    void add(long atMs, double amount, double divisible, Policy policy, long leadMs) {
        long periodMs = Math.max(policy.upMs(), leadMs / 2);
        recent.add(atMs, amount * divisible, policy.upMs());
        trend.add(atMs, amount * divisible, 16 * periodMs);
        addToPeak(atMs, amount, policy);
        latest = amount;
        level = recent.quantile(0.5);
        // Short periods notice a steep ramp early; long ones find a slow ramp under noise.
        double risePerMs = Math.max(trend.risePerMs(periodMs), trend.risePerMs(4 * periodMs));
        rise = Math.min(recent.min(), risePerMs * (leadMs + policy.upMs() / 2.0));
    }

    void addToPeak(long atMs, double amount, Policy policy) {
        lookBack.add(atMs, amount, policy.lookBackMs());
    }

    /** Forgets the spans about which too little is known after a time without complete samples. */
    void skip(long gapMs, Policy policy) {
        if (gapMs > Math.max(policy.freshMs(), policy.upMs() / 20)) {
            recent.clear();
        }
        if (gapMs > Math.max(policy.freshMs(), policy.lookBackMs() / 20)) {
            lookBack.clear();
        }
    }

    double latest() {
        return latest;
    }

    double level() {
        return level;
    }

    /** The amount expected when nodes that are ordered now carry their share. */
    double forecast() {
        return level + rise;
    }

    /** Like {@link #forecast}, but from the level that has held for the whole stabilization time. */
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
