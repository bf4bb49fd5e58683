package dev.kvorum.server.control;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.lane.Note;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.storage.NodeStorage;
import dev.kvorum.storage.PageLimits;
import dev.kvorum.storage.Recovery;
import dev.kvorum.storage.StoreNotes;
import dev.kvorum.storage.files.IdentityFile;
import dev.kvorum.storage.files.PageCache;
import dev.kvorum.storage.rocks.StorageConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests when a volume gets version 3 of the on-disk format, and that this build opens one. The store that wrote the
 * sample had staged one write and ingested one file. It was killed between a second ingestion and its batch.
 */
class ThirdFormatIT {

    private static final Key STAGED = new Key(0, "{arriving}staged".getBytes(UTF_8));

    @TempDir
    private Path directory;

    @Test
    void formatRisesToThreeOnlyWithStreams() throws IOException {
        try (NodeStorage storage = ((Recovery.Fresh) open()).storage()) {
            VolumeFormat format = new VolumeFormat(storage);
            format.before(Feature.upTo(4));
            assertThat(format()).isEqualTo(1);
            format.before(Feature.upTo(6));
            assertThat(format()).isEqualTo(2);
            format.before(Feature.upTo(7));
            assertThat(format()).isEqualTo(3);
        }
    }

    @Test
    void volumeOpensWithItsIngestedObjectsTheirHashesAndItsStagedWrite() throws IOException {
        FirstReleaseIT.unpack("/third-format.zip", directory);
        assertThat(format()).isEqualTo(3);

        Recovery verdict = open();

        assertThat(verdict).isInstanceOf(Recovery.Clean.class);
        try (NodeStorage storage = ((Recovery.Clean) verdict).storage()) {
            assertThat(FirstReleaseIT.objects(storage)).containsOnlyKeys("0/ingested", "0/arriving");
            List<Long> opened = storage.tree().hashes(List.of(SlotRange.ALL));
            assertThat(storage.tree().rehash(SlotRange.ALL)).isPresent();
            assertThat(storage.tree().hashes(List.of(SlotRange.ALL))).isEqualTo(opened);
            assertStaged(storage);
        }
    }

    private static void assertStaged(NodeStorage storage) throws IOException {
        Note.Range ofSlot = Note.Range.staged(SlotRange.ofSlot(STAGED.slot()));
        List<Note> notes = new StoreNotes(storage).read(ofSlot, new PageLimits(16, 1_000));
        assertThat(notes).hasSize(1);
        WireReader write = new WireReader(notes.getFirst().content());
        assertThat(Key.read(write)).isEqualTo(STAGED);
        assertThat(KvObject.decode(write.getBytes()).siblings().getFirst().value())
                .asString(UTF_8)
                .isEqualTo("staged");
    }

    private Recovery open() throws IOException {
        return NodeStorage.open(
                StorageConfig.of(directory, "node-1").with(dataDir -> new PageCache(new UUID(3, 3), 1)));
    }

    private int format() throws IOException {
        return IdentityFile.format(directory.resolve("store/identity"));
    }
}
