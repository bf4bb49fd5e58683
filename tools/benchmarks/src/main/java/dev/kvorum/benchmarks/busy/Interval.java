package dev.kvorum.benchmarks.busy;

import java.util.HashMap;
import java.util.Map;
import java.util.stream.LongStream;
import org.HdrHistogram.Histogram;

/** The requests that ended in one stretch of time. Only those that succeeded count as throughput. Thread-safe. */
final class Interval {

    private static final long SECOND_NS = 1_000_000_000;

    private final long beganNs;
    private final Histogram latencies = new Histogram(3);
    private final Map<Long, Long> bySecond = new HashMap<>();
    private long slowestNs;
    private long endedNs;

    Interval(long beganNs) {
        this.beganNs = beganNs;
        this.endedNs = beganNs;
    }

    synchronized void succeeded(long sentNs, long nowNs) {
        latencies.recordValue(nowNs - sentNs);
        bySecond.merge((nowNs - beganNs) / SECOND_NS, 1L, Long::sum);
        slowestNs = Math.max(slowestNs, nowNs - sentNs);
    }

    synchronized void failed(long sentNs, long nowNs) {
        slowestNs = Math.max(slowestNs, nowNs - sentNs);
    }

    synchronized Interval end(long nowNs) {
        endedNs = nowNs;
        return this;
    }

    synchronized double seconds() {
        return (double) (endedNs - beganNs) / SECOND_NS;
    }

    synchronized double perSecond() {
        return latencies.getTotalCount() / seconds();
    }

    /** The requests of the worst whole second; the mean if there was no whole second. */
    synchronized double worstSecond() {
        return LongStream.range(0, (endedNs - beganNs) / SECOND_NS)
                .mapToDouble(second -> bySecond.getOrDefault(second, 0L))
                .min()
                .orElseGet(this::perSecond);
    }

    synchronized double p99Ms() {
        return latencies.getTotalCount() == 0 ? Double.NaN : latencies.getValueAtPercentile(99) / 1e6;
    }

    synchronized double slowestMs() {
        return slowestNs / 1e6;
    }
}
