package dev.kvorum.server.node;

import static org.assertj.core.api.Assertions.assertThat;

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
            assertThat(cluster.nodes.reading(cluster.target, "replica_events_total", "shard_ingested"))
                    .isEqualTo(CopyingCluster.SHARDS);
            assertThat(cluster.nodes.reading(cluster.target, "replica_events_total", "write_staged"))
                    .isPositive();
            assertThat(cluster.nodes.reading(cluster.target, "stream_bytes_total", "in"))
                    .isGreaterThan(7_000_000);
        }
    }
}
