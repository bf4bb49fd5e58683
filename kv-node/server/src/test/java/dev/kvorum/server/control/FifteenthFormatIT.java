package dev.kvorum.server.control;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.lane.Patch;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.storage.NodeStorage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that this build opens a volume in version 15 of the on-disk format. The sample is of a standalone node with
 * {@code shardedRedis}. Its key k was renewed twice, and the node was killed while the journal had the second renewal.
 */
class FifteenthFormatIT {

    @Test
    void aRenewedValueHasItsLastExpiry(@TempDir Path directory) throws IOException {
        try (NodeStorage storage = SampleVolumes.open("/fifteenth-format.zip", 15, "standalone", directory)) {
            KvObject stored = SampleVolumes.object(storage, new Key(0, "k".getBytes(UTF_8)));
            var value = Objects.requireNonNull(stored.latest());
            assertThat(new String(value.value(), UTF_8)).isEqualTo("x".repeat(13_000));
            assertThat(value.expiresAtMs()).isBetween(9_000_000_000_001L, 9_000_000_000_002L);

            Patch renewal = SampleVolumes.journals(storage).stream()
                    .flatMap(journal -> journal.patches().stream())
                    .toList()
                    .getLast();
            assertThat(Objects.requireNonNull(renewal.applyTo(stored).latest()).expiresAtMs())
                    .isEqualTo(9_000_000_000_002L);
        }
    }
}
