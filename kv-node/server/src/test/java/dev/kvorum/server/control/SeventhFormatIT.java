package dev.kvorum.server.control;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.backup.job.Jobs;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.storage.NodeStorage;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that this build opens a volume in version 7 of the on-disk format. The sample is of a node that was founded
 * from a backup, has run three jobs, and was stopped within a fourth.
 */
class SeventhFormatIT {

    @Test
    void theOriginAndTheJobsAreRead(@TempDir Path directory) throws Exception {
        try (NodeStorage storage = SampleVolumes.open("/seventh-format.zip", 7, "node-0", directory)) {
            FoundingDocument.Kept kept = Objects.requireNonNull(new FoundingDocument(storage).load());

            assertThat(Objects.requireNonNull(kept.document().origin()).lineage())
                    .containsExactly("sample");
            assertJobs(SampleVolumes.authority(storage, "node-0").jobs());
        }
    }

    private static void assertJobs(Jobs jobs) {
        assertThat(jobs.all())
                .map(job -> job.kind().word() + " " + job.order().name() + " "
                        + job.phase().word())
                .containsExactly(
                        "backup first completed",
                        "rehearsal sunday completed",
                        "restore undo completed",
                        "backup second running");
        assertThat(jobs.ranges()).isEqualTo(SlotRange.ALL.split(8));
        assertThat(jobs.reports()).isNotEmpty();
    }
}
