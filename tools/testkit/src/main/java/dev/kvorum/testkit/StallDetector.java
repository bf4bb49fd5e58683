package dev.kvorum.testkit;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * Tells a cluster that is stuck from one that is only slow. Progress is a state that has not been seen before, so a
 * crash loop or a flapping condition does not count.
 */
public final class StallDetector {

    public static final Duration MAX_STALL = Duration.ofMinutes(2);

    private final LongSupplier clockNs;
    private final Set<String> seen = new HashSet<>();
    private long progressNs;

    public StallDetector(LongSupplier clockNs) {
        this.clockNs = clockNs;
        this.progressNs = clockNs.getAsLong();
    }

    public void note(String state) {
        if (seen.add(state)) {
            progressNs = clockNs.getAsLong();
        }
    }

    public boolean hasStalled() {
        return clockNs.getAsLong() - progressNs > MAX_STALL.toNanos();
    }
}
