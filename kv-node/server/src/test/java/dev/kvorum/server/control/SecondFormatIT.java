package dev.kvorum.server.control;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.lane.Note;
import dev.kvorum.core.ring.ShardLayout;
import dev.kvorum.core.ring.change.Row;
import dev.kvorum.storage.NodeStorage;
import dev.kvorum.storage.PageLimits;
import dev.kvorum.storage.StoreNotes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that this build opens a volume written in version 2 of the on-disk format. The cluster that wrote it had purged
 * six deleted keys and split its 8 shards. It was moving shards from node-3 to node-4 when the volume's node was
 * killed.
 */
class SecondFormatIT {
    @Test
    void volumeOpensWithItsObjectsHorizonsAndRunningChange(@TempDir Path directory) throws IOException {
        try (NodeStorage storage = SampleVolumes.open("/second-format.zip", 2, "node-1", directory)) {
            assertThat(FirstReleaseIT.objects(storage)).containsOnlyKeys("0/k0", "0/k1");
            assertThat(new StoreNotes(storage).read(Note.Range.of(Note.HORIZON), new PageLimits(16, 1_000)))
                    .isNotEmpty();
            assertChangeRuns(storage);
        }
    }

    private static void assertChangeRuns(NodeStorage storage) throws IOException {
        AuthorityState state = SampleVolumes.authority(storage, "node-1");

        assertThat(state.ring().layout()).isEqualTo(new ShardLayout(16, 1));
        assertThat(Objects.requireNonNull(state.history().running()).moves()).isEqualTo(16);
        assertThat(state.history().target().movesFrom(state.rows())).isEqualTo(16);
        assertThat(state.rows()).filteredOn(Row::hasTwoSets).hasSize(2);
    }
}
