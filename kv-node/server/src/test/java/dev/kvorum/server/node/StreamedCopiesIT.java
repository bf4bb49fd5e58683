package dev.kvorum.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.server.door.Reading;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that real nodes copy shards as streams, while a client writes. */
class StreamedCopiesIT {

    @ParameterizedTest
    @EnumSource
    void theTargetGetsOldKeysByStreamsAndNewOnesByReplay(CopyingCluster.Reason reason, @TempDir Path directory)
            throws Exception {
        try (CopyingCluster cluster = new CopyingCluster(directory, reason, 4 << 20)) {
            cluster.beginCopies();
            cluster.awaitCopies();

            cluster.assertTargetIsWhole();
            assertThat(reading(cluster, "replica_events_total", "shard_ingested"))
                    .isEqualTo(CopyingCluster.SHARDS);
            assertThat(reading(cluster, "replica_events_total", "write_staged")).isPositive();
            assertThat(reading(cluster, "stream_bytes_total", "in")).isGreaterThan(7_000_000);
        }
    }

    private static long reading(CopyingCluster cluster, String name, String label) {
        return cluster.nodes.server(cluster.target).process().readings().stream()
                .filter(reading -> reading.name().equals(name) && label.equals(reading.labelValue()))
                .mapToLong(Reading::value)
                .sum();
    }
}
