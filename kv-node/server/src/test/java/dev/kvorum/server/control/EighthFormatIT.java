package dev.kvorum.server.control;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Slots;
import dev.kvorum.storage.NodeStorage;
import dev.kvorum.storage.Read;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that this build opens a volume in version 8 of the on-disk format. The sample is of a node that has deleted
 * a leader bucket, and declared a quorum bucket with its name and database number.
 */
class EighthFormatIT {

    @Test
    void theDeletedBucketAndItsSuccessorAreRead(@TempDir Path directory) throws Exception {
        try (NodeStorage storage = SampleVolumes.open("/eighth-format.zip", 8, "node-0", directory)) {
            AuthorityState state = SampleVolumes.authority(storage, "node-0");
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
