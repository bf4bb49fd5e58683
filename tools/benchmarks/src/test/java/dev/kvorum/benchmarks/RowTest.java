package dev.kvorum.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.benchmarks.load.Operation;
import dev.kvorum.benchmarks.load.Recorder;
import dev.kvorum.benchmarks.load.Workload;
import dev.kvorum.benchmarks.servers.Zones.Counts;
import dev.kvorum.core.ring.Traffic.Kind;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RowTest {

    @Test
    void inZonesARowEndsWithTheSyncsAndBytesOfOneRequest() {
        Row row = row(Operation.PUT, new Counts(350, 90_000).since(new Counts(100, 20_000)));

        assertThat(row.line()).endsWith(" 2.500        700").hasSameSizeAs(Row.HEAD + Row.ZONES_HEAD);
        assertThat(row.json().getMap()).containsEntry("syncs", 250L).containsEntry("zoneBytes", 70_000L);
        assertThat(row(Operation.PUT, null).line()).hasSameSizeAs(Row.HEAD);
    }

    @Test
    void writesThatEscapeADelayFailTheRun() {
        assertThat(row(Operation.PUT, new Counts(1, 70_000)).check()).isTrue();
        assertThat(row(Operation.PUT, new Counts(0, 70_000)).check()).isFalse();
        assertThat(row(Operation.PUT, new Counts(1, 0)).check()).isFalse();
        assertThat(row(Operation.GET, new Counts(0, 0)).check()).isTrue();
    }

    @Test
    void theEstimateIsForOneRequestOnAllNodes() {
        assertThat(estimate(Kind.QUORUM, Operation.PUT, 100).syncs()).isEqualTo(3);
        assertThat(estimate(Kind.QUORUM, Operation.PUT, 15_000).syncs()).isEqualTo(0.1);
        assertThat(estimate(Kind.QUORUM, Operation.GET, 100).syncs()).isZero();
        assertThat(estimate(Kind.CROSS_SLOT, Operation.TRANSFER, 100).syncs())
                .isGreaterThan(estimate(Kind.ONE_SLOT, Operation.TRANSFER, 100).syncs());
        assertThat(Estimate.of(Kind.LEADER, workload(Operation.ZADD), 100)).isEmpty();
    }

    private static Estimate estimate(Kind bucket, Operation operation, int perSecond) {
        return Estimate.of(bucket, workload(operation), perSecond).orElseThrow();
    }

    private static Row row(Operation operation, @Nullable Counts zones) {
        Recorder recorder = new Recorder();
        recorder.latencies().recordValueWithCount(1_000_000, 100);
        return new Row("kvorum", operation.word(), workload(operation), 1, recorder, 0, 0, 0, 0, null, zones);
    }

    private static Workload workload(Operation operation) {
        return new Workload(operation, 1, 100, 1, 0, 1);
    }
}
