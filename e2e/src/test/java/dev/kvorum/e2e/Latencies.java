package dev.kvorum.e2e;

import java.util.ArrayList;
import java.util.List;

/** How long operations took, counted from when each was due, retries included. For any number of threads. */
final class Latencies {
    private final List<Sample> samples = new ArrayList<>();

    private record Sample(long dueNs, long tookNs) {}

    synchronized void ended(long dueNs) {
        samples.add(new Sample(dueNs, System.nanoTime() - dueNs));
    }

    /** The 99th percentile of the operations that were due in this time; NaN if there were none. */
    synchronized double p99Ms(long fromNs, long toNs) {
        long[] sorted = samples.stream()
                .filter(sample -> sample.dueNs() >= fromNs && sample.dueNs() < toNs)
                .mapToLong(Sample::tookNs)
                .sorted()
                .toArray();
        return sorted.length == 0 ? Double.NaN : sorted[(int) (sorted.length * 99L / 100)] / 1e6;
    }
}
