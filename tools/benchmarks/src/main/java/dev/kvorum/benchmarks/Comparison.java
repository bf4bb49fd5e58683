package dev.kvorum.benchmarks;

import dev.kvorum.benchmarks.load.Workload;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.ToDoubleFunction;

/**
 * Compares Kvorum with a second cluster, or with itself under other conditions. The load goes to one side at a time. A
 * shared machine changes its speed within minutes, so each ratio comes from two consecutive measurements.
 */
record Comparison(Gauge own, Gauge other, int pairs, int warmUpSeconds, int otherWarmUpSeconds) {

    /** The name of the other build in the column "target". */
    static final String OTHER_BUILD = "other";

    /**
     * Seconds of load before each recording. Meanwhile the connections open, and the cluster that was measured before
     * can finish its flushes and compactions, which would take processor time from this one.
     */
    private static final int LEAD_SECONDS = 2;

    /** One workload, measured on this build and on the other one right after each other. */
    record Pair(Row own, Row other) {}

    /**
     * Measures a workload on this build and on the other one in turn, after warming both up. Each measurement goes to
     * {@code report}. Returns a line with the ratios of this build to the other in throughput, p99 latency and CPU
     * time.
     */
    String run(String operation, Workload workload, Consumer<Row> report) {
        other.fill(workload);
        own.fill(workload);
        other.measure(operation, workload, otherWarmUpSeconds);
        own.measure(operation, workload, warmUpSeconds);
        List<Pair> measured = new ArrayList<>();
        for (int number = 0; number < pairs; number++) {
            // The builds take turns in going first, so that a machine which gets steadily slower favours neither.
            boolean isOwnFirst = number % 2 == 1;
            Row first = (isOwnFirst ? own : other).measure(operation, workload, LEAD_SECONDS);
            report.accept(first);
            Row second = (isOwnFirst ? other : own).measure(operation, workload, LEAD_SECONDS);
            report.accept(second);
            measured.add(isOwnFirst ? new Pair(first, second) : new Pair(second, first));
        }
        return summary(measured);
    }

    static String summary(List<Pair> measured) {
        String other = measured.getFirst().other.target();
        return "  against " + (other.equals(OTHER_BUILD) ? "the other build" : other)
                + ", median (least to most): rate " + ratios(measured, Row::perSecond)
                + ", p99 " + ratios(measured, row -> row.recorder().latencies().getValueAtPercentile(99))
                + ", cpu " + ratios(measured, Row::cpuSecondsPer100k)
                + (measured.getFirst().own.zones() == null ? "" : inZones(measured))
                + (measured.getFirst().own.breakdown() == null ? "" : withoutCompilers(measured));
    }

    private static String inZones(List<Pair> measured) {
        return ", p50 " + ratios(measured, row -> row.recorder().latencies().getValueAtPercentile(50));
    }

    private static String withoutCompilers(List<Pair> measured) {
        return "\n  cpu without compilers: requests alone " + ratios(measured, Row::requestUs)
                + ", with flushes and compactions " + ratios(measured, Row::withCompactionsUs);
    }

    private static String ratios(List<Pair> measured, ToDoubleFunction<Row> figure) {
        double[] sorted = measured.stream()
                .mapToDouble(pair -> figure.applyAsDouble(pair.own) / figure.applyAsDouble(pair.other))
                .sorted()
                .toArray();
        double median = (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
        return String.format(Locale.ROOT, "%.2f (%.2f to %.2f)", median, sorted[0], sorted[sorted.length - 1]);
    }
}
