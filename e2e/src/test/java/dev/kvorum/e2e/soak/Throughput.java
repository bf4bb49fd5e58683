package dev.kvorum.e2e.soak;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Counts the clients' operations between two samples. Thread-safe. */
public final class Throughput {

    private final List<Long> latenciesNs = new ArrayList<>();
    private long sinceNs = System.nanoTime();
    private int done;
    private int failed;

    synchronized void onDone() {
        done++;
    }

    synchronized void onFailed() {
        failed++;
    }

    synchronized void onLatency(long nanos) {
        latenciesNs.add(nanos);
    }

    /** Adds the figures since the last call. */
    public synchronized void sample(Timeline timeline) {
        double seconds = (System.nanoTime() - sinceNs) / 1e9;
        timeline.add(Measure.THROUGHPUT, "answered", done / seconds);
        timeline.add(Measure.THROUGHPUT, "failed", failed / seconds);
        if (!latenciesNs.isEmpty()) {
            Collections.sort(latenciesNs);
            timeline.add(Measure.LATENCY, "p50", latenciesNs.get(latenciesNs.size() / 2) / 1e6);
            timeline.add(Measure.LATENCY, "p99", latenciesNs.get(latenciesNs.size() * 99 / 100) / 1e6);
        }
        latenciesNs.clear();
        sinceNs = System.nanoTime();
        done = 0;
        failed = 0;
    }
}
