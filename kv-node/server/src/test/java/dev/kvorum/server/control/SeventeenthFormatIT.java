package dev.kvorum.server.control;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.lane.clear.ClearMarks;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.RedisSetting;
import dev.kvorum.storage.NodeStorage;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that this build opens a volume in version 17 of the on-disk format. The sample is of a standalone node, which
 * was killed after {@code user create cart --sharded-redis} and {@code user delete cart}.
 */
class SeventeenthFormatIT {

    @Test
    void theBucketOfADeletedUserIsPrivate(@TempDir Path directory) throws IOException {
        try (NodeStorage storage = SampleVolumes.open("/seventeenth-format.zip", 17, "standalone", directory)) {
            assertThat(SampleVolumes.authority(storage, "standalone").buckets())
                    .containsExactly(
                            BucketSettings.redis("default"),
                            BucketSettings.shardedRedis("cart").asPrivate());
        }
    }

    /** This sample was killed amid a {@code FLUSHDB}, after {@code CONFIG SET slowlog-max-len 7}. */
    @Test
    void aSettingOfRedisAndTheIntentToClearAreKept(@TempDir Path directory) throws IOException {
        try (NodeStorage storage = SampleVolumes.open("/seventeenth-format-flush.zip", 17, "standalone", directory)) {
            BucketSettings bucket =
                    SampleVolumes.authority(storage, "standalone").buckets().getFirst();
            assertThat(bucket.config().get(RedisSetting.SLOW_ENTRIES)).isEqualTo("7");
            assertThat(SampleVolumes.journals(storage).stream().flatMap(journal -> journal.objects().stream()))
                    .anyMatch(stored -> ClearMarks.isIntent(stored.key()));
        }
    }
}
