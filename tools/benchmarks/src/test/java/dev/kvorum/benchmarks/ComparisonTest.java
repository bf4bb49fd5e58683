package dev.kvorum.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.benchmarks.Comparison.Pair;
import dev.kvorum.benchmarks.load.Operation;
import dev.kvorum.benchmarks.load.Recorder;
import dev.kvorum.benchmarks.load.Workload;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ComparisonTest {

    @Test
    void ratiosAreTakenWithinEachPair() {
        List<Pair> pairs = List.of(
                new Pair(row(200, 1_000), row(100, 2_000)),
                new Pair(row(500, 1_000), row(1_000, 1_000)),
                new Pair(row(30, 300), row(20, 100)));

        assertThat(Comparison.summary(pairs))
                .endsWith("rate 1.50 (0.50 to 2.00), p99 1.00 (0.50 to 3.00), cpu 0.67 (0.50 to 2.00)");
        assertThat(Comparison.summary(pairs.subList(0, 2))).contains("rate 1.25 (0.50 to 2.00)");
    }

    @Test
    void aBreakdownTakesCompilersOutOfTheRatios() {
        Row own = row(1_000, 1, new Breakdown(700, 200, 0.9));
        Row other = row(1_000, 1, new Breakdown(400, 100, 0.9));

        assertThat(own.detail().orElseThrow())
                .contains("100.0, and 200.0 in flushes and compactions, 700.0 in compilers; 90 %");
        assertThat(Comparison.summary(List.of(new Pair(own, other))))
                .endsWith("requests alone 0.20 (0.20 to 0.20), with flushes and compactions 0.50 (0.50 to 0.50)");
    }

    private static Row row(int answers, long latencyNs) {
        return row(answers, latencyNs, null);
    }

    private static Row row(int answers, long latencyNs, @Nullable Breakdown breakdown) {
        Recorder recorder = new Recorder();
        recorder.latencies().recordValueWithCount(latencyNs, answers);
        Workload workload = new Workload(Operation.PUT, 1, 1, 1, 0, 1);
        return new Row("kvorum", "put", workload, 1, recorder, 1_000, 0, 0, 0, breakdown, null);
    }
}
