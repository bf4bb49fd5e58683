package dev.kvorum.e2e;

import java.util.ArrayList;
import java.util.List;

/**
 * Collects the latencies of a load generator's operations. Each is counted from the time the operation was scheduled to
 * start, and includes retries. Thread-safe.
 */
final class Latencies {
    private final List<Sample> samples = new ArrayList<>();

    private record Sample(long dueNs, long tookNs) {}

    synchronized void ended(long dueNs) {
        samples.add(new Sample(dueNs, System.nanoTime() - dueNs));
    }

    /** The 99th percentile latency of the operations scheduled to start in this interval; NaN if there were none. */
    synchronized double p99Ms(long fromNs, long toNs) {
        long[] sorted = samples.stream()
                .filter(sample -> sample.dueNs() >= fromNs && sample.dueNs() < toNs)
                .mapToLong(Sample::tookNs)
                .sorted()
                .toArray();
        return sorted.length == 0 ? Double.NaN : sorted[(int) (sorted.length * 99L / 100)] / 1e6;
    }
}
