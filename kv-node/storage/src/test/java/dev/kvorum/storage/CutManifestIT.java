package dev.kvorum.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.storage.commit.Change;
import dev.kvorum.storage.files.LogScan;
import dev.kvorum.storage.files.StoreFiles;
import dev.kvorum.storage.recovery.ManifestMark;
import dev.kvorum.storage.recovery.Passage;
import dev.kvorum.storage.transfer.ImportStep;
import dev.kvorum.testkit.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Cuts RocksDB's manifest at the end of each of its records, where RocksDB sees no damage. Only the manifest knows of
 * ingested files, so the open must report a loss or have all their objects.
 */
class CutManifestIT extends OnVolume {

    private static final Shard SHARD = Shard.ingested(new SlotRange(0, 1_024));
    private static final int RECORD_HEADER_BYTES = 7;

    @Test
    void cutToJustBeforeAnIngestionIsAmnesiaThatNamesTheManifest() throws IOException {
        long before;
        try (NodeStorage storage = volume.open()) {
            before = Files.size(manifest(volume));
            SHARD.importInto(storage);
        }
        Path manifest = manifest(volume);
        Harm.TRUNCATE.to(manifest, manifest, before);

        assertAmnesia(new StoreFiles(volume.dataDir()).name(manifest), "when files were ingested");
    }

    @Test
    void manifestThatIsOlderThanTheLastIngestionIsAmnesia() {
        try (NodeStorage storage = volume.open()) {
            Volume.apply(storage, new ManifestMark(1_000, 1).change());
        }
        assertAmnesia("store/rocksdb/CURRENT", "ingested under manifest 1000");
    }

    /** Each open begins a new manifest. */
    @Test
    void noCutLosesAnIngestionAlsoAfterRestartsAndCompactions() throws IOException {
        try (NodeStorage storage = volume.open()) {
            SHARD.importInto(storage);
        }
        assertNoCutLoses();
        volume.open().close();
        assertNoCutLoses();
        try (NodeStorage storage = volume.open()) {
            Shard.Entry first = SHARD.entries().getFirst();
            Volume.apply(storage, new Change.PutObject(first.stored(), first.value(), 0));
            assertThat(storage.upkeep().reclaim(List.of(SHARD.slots()))).isOne();
        }
        assertNoCutLoses();
    }

    @Test
    void noCutLosesAnIngestionThatAnOpenHasFinished() throws IOException {
        Passage cutOff = step -> {
            if (step == Passage.Step.FILES_INGESTED) {
                throw new IOException("cut off");
            }
        };
        try (NodeStorage storage = Volume.storage(new Opening(volume.config(), cutOff).open())) {
            assertThat(SHARD.pulledBy(storage).ingest()).isInstanceOf(ImportStep.Failed.class);
        }
        volume.open().close();
        assertNoCutLoses();
    }

    private void assertAmnesia(String file, String what) {
        assertThat(volume.recover()).isInstanceOfSatisfying(Recovery.Amnesia.class, amnesia -> {
            assertThat(amnesia.damage().file()).isEqualTo(file);
            assertThat(amnesia.damage().what()).contains(what);
        });
    }

    private void assertNoCutLoses() throws IOException {
        List<Long> ends = recordEnds(manifest(volume));
        assertThat(ends.getLast()).isEqualTo(Files.size(manifest(volume)));
        for (long end : ends) {
            Volume cut = volume.copy("cut");
            Harm.TRUNCATE.to(manifest(cut), manifest(cut), end);
            Recovery verdict = cut.recover();
            if (end == ends.getLast() || !(verdict instanceof Recovery.Amnesia)) {
                assertWhole(verdict);
            }
            Directories.delete(cut.directory());
        }
    }

    /** A cut may take the last flush of the hash tree alone. The open notices that, and the node computes it anew. */
    private static void assertWhole(Recovery verdict) {
        try (NodeStorage storage = Volume.storage(verdict)) {
            if (storage.tree().wasUnknown()) {
                assertThat(storage.tree().rehash(SlotRange.ALL)).isPresent();
            }
            SHARD.assertIsIn(storage);
        }
    }

    private static List<Long> recordEnds(Path manifest) throws IOException {
        List<Long> ends = new ArrayList<>(List.of(0L));
        LogScan.read(manifest, (type, content) -> ends.add(ends.getLast() + RECORD_HEADER_BYTES + content.remaining()));
        return ends;
    }

    private static Path manifest(Volume of) throws IOException {
        Path rocksdb = new StoreFiles(of.dataDir()).rocksdb();
        return rocksdb.resolve(Files.readString(rocksdb.resolve("CURRENT")).strip());
    }
}
