package dev.kvorum.server.control;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Slots;
import dev.kvorum.server.config.ServerConfig;
import dev.kvorum.storage.NodeStorage;
import dev.kvorum.storage.Read;
import dev.kvorum.storage.Recovery;
import dev.kvorum.storage.files.IdentityFile;
import dev.kvorum.storage.files.PageCache;
import dev.kvorum.storage.rocks.StorageConfig;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that this build opens a volume in version 8 of the on-disk format. The sample is of a node that has deleted
 * a leader bucket, and declared a quorum bucket with its name and database number.
 */
class EighthFormatIT {

    @Test
    void theDeletedBucketAndItsSuccessorAreRead(@TempDir Path directory) throws Exception {
        FirstReleaseIT.unpack("/eighth-format.zip", directory);
        assertThat(IdentityFile.format(directory.resolve("store/identity"))).isEqualTo(8);

        Recovery verdict = NodeStorage.open(
                StorageConfig.of(directory, "node-0").with(dataDir -> new PageCache(new UUID(7, 7), 1)));

        assertThat(verdict).isInstanceOf(Recovery.AfterKernelRestart.class);
        try (NodeStorage storage = ((Recovery.AfterKernelRestart) verdict).storage()) {
            FoundingDocument.Kept kept = Objects.requireNonNull(new FoundingDocument(storage).load());
            ServerConfig config = ServerConfig.load(null, Map.of("KVORUM_NAME", "node-0"));
            GroupWrites.Found found =
                    AuthorityStart.of(config, storage, kept).read().found();
            assertThat(found.damage()).isNull();
            AuthorityState state = found.state().read().state();
            assertThat(state.buckets())
                    .endsWith(
                            BucketSettings.led("shop").deleted(),
                            BucketSettings.named("shop").withDatabase(1));
            assertThat(state.bucketId(2)).isEqualTo("shop.ce8144aa");
            byte[] key = "new".getBytes(StandardCharsets.UTF_8);
            assertThat(storage.getBlocking(Slots.slotOf(key), 2, key)).isInstanceOf(Read.Found.class);
        }
    }
}
