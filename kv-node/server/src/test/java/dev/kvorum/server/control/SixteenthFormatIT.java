package dev.kvorum.server.control;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.backup.log.Baseline;
import dev.kvorum.core.backup.log.ChangeLog;
import dev.kvorum.core.lane.Journal;
import dev.kvorum.storage.NodeStorage;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that this build opens a volume in version 16 of the on-disk format. The sample is of a standalone node with
 * {@code shardedRedis} and a recovery point each second, which was killed after its second manifest.
 */
class SixteenthFormatIT {

    @Test
    void theAuthorityHasItsChangeLogAndTheJournalsTheirIntervals(@TempDir Path directory) throws IOException {
        try (NodeStorage storage = SampleVolumes.open("/sixteenth-format.zip", 16, "standalone", directory)) {
            ChangeLog log = SampleVolumes.authority(storage, "standalone").changeLog();

            assertThat(log.state()).isEqualTo(ChangeLog.State.ARCHIVING);
            assertThat(log.settings().intervalMs()).isEqualTo(1_000);
            assertThat(log.sequence()).isEqualTo(2);
            assertThat(log.bases().newest()).isEqualTo(new Baseline("20270104T173221Z-0002", 1));
            assertThat(Instant.ofEpochMilli(log.tail().rangeFromMs())).isEqualTo("2027-01-04T17:32:21.746Z");
            assertThat(SampleVolumes.journals(storage))
                    .isNotEmpty()
                    .extracting(Journal::interval)
                    .allMatch(interval -> interval > 1 && interval <= log.open());
        }
    }
}
