package dev.kvorum.server.control;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.backup.job.Jobs;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.server.config.ServerConfig;
import dev.kvorum.storage.NodeStorage;
import dev.kvorum.storage.Recovery;
import dev.kvorum.storage.files.IdentityFile;
import dev.kvorum.storage.files.PageCache;
import dev.kvorum.storage.rocks.StorageConfig;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that this build opens a volume in version 7 of the on-disk format. The sample is of a node that was founded
 * from a backup, has run three jobs, and was stopped within a fourth.
 */
class SeventhFormatIT {

    @Test
    void theOriginAndTheJobsAreRead(@TempDir Path directory) throws Exception {
        FirstReleaseIT.unpack("/seventh-format.zip", directory);
        assertThat(IdentityFile.format(directory.resolve("store/identity"))).isEqualTo(7);

        Recovery verdict = NodeStorage.open(
                StorageConfig.of(directory, "node-0").with(dataDir -> new PageCache(new UUID(7, 7), 1)));

        assertThat(verdict).isInstanceOf(Recovery.AfterKernelRestart.class);
        try (NodeStorage storage = ((Recovery.AfterKernelRestart) verdict).storage()) {
            FoundingDocument.Kept kept = Objects.requireNonNull(new FoundingDocument(storage).load());
            ServerConfig config = ServerConfig.load(null, Map.of("KVORUM_NAME", "node-0"));
            GroupWrites.Found found =
                    AuthorityStart.of(config, storage, kept).read().found();
            assertThat(found.damage()).isNull();
            assertThat(Objects.requireNonNull(kept.document().origin()).lineage())
                    .containsExactly("sample");
            assertJobs(found.state().read().state().jobs());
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
