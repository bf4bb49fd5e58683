package dev.kvorum.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.storage.commit.Change;
import dev.kvorum.storage.commit.RecordedAnswers;
import dev.kvorum.storage.commit.WriteOp;
import dev.kvorum.storage.files.IdentityFile;
import dev.kvorum.storage.files.StoreFiles;
import dev.kvorum.storage.recovery.Passage;
import dev.kvorum.storage.rocks.StorageConfig;
import dev.kvorum.storage.transfer.ExportStep;
import dev.kvorum.storage.transfer.ImportStep;
import dev.kvorum.storage.transfer.SlotExport;
import dev.kvorum.storage.transfer.SlotImport;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests exports and imports between open stores. An import of 3 keys is a batch, one of 100 keys an ingestion. */
class TransferIT {

    private static final SlotRange SLOTS = new SlotRange(1_024, 2_048);
    private static final Shard INGESTED = Shard.ingested(SLOTS);
    private static final ImportStep DONE = new ImportStep.Done();

    private final Volume volume;
    private final StoreFiles files;

    TransferIT(@TempDir Path directory) {
        this.volume = new Volume(directory);
        this.files = new StoreFiles(volume.dataDir());
    }

    @ParameterizedTest
    @CsvSource({"0, 10, 3", "3, 10, 1", "500, 200, 4099", "3, 700000, 262144"})
    void objectsAndHashesArriveWhateverTheSizeOfTheChunks(int keys, int valueBytes, int chunkBytes) {
        Shard shard = Shard.of(SLOTS, keys, valueBytes);
        try (NodeStorage source = new Volume(volume.directory().resolve("source")).open();
                NodeStorage target = volume.open()) {
            shard.writeTo(source);
            Shard.of(new SlotRange(1_023, 1_024), 1, 10).writeTo(source);
            Shard.of(new SlotRange(2_048, 2_049), 1, 10).writeTo(source);
            SlotImport in = target.transfers().begin(SLOTS);

            assertThat(copy(source.transfers().export(SLOTS), in, chunkBytes))
                    .isEqualTo(new ExportStep.End(keys, shard.bytes()));
            assertThat(in.ingest()).isEqualTo(DONE);
            assertThat(List.of(in.keys(), in.bytes())).containsExactly((long) keys, shard.bytes());
            shard.assertIsIn(target);
        }
        try (NodeStorage target = volume.open()) {
            shard.assertIsIn(target);
        }
    }

    private static ExportStep copy(SlotExport out, SlotImport in, int chunkBytes) {
        ByteBuffer chunk = ByteBuffer.allocateDirect(chunkBytes);
        ExportStep step = out.next(chunk);
        for (; step instanceof ExportStep.Chunk; step = out.next(chunk.clear())) {
            assertThat(in.add(chunk.flip())).isEqualTo(DONE);
        }
        return step;
    }

    @Test
    void exportGivesTheObjectsOfItsBeginningInTheFixedForm() {
        try (NodeStorage storage = volume.open()) {
            INGESTED.writeTo(storage);
            SlotExport export = storage.transfers().export(SLOTS);
            Volume.apply(storage, new Change.DeleteSlots(SLOTS.first(), SLOTS.end()));

            ByteArrayOutputStream stream = new ByteArrayOutputStream();
            for (ByteBuffer chunk = ByteBuffer.allocate(999);
                    export.next(chunk.clear()) instanceof ExportStep.Chunk; ) {
                stream.write(chunk.array(), 0, chunk.position());
            }
            assertThat(stream.toByteArray()).isEqualTo(INGESTED.stream());
        }
    }

    @Test
    void emptyImportWritesNothingAndATinyOneMakesNoTable() {
        try (NodeStorage storage = volume.open()) {
            int tables = storage.upkeep().tables().size();
            INGESTED.emptied().importInto(storage);
            assertThat(storage.commits().syncs()).isZero();

            Shard.of(SLOTS, 3, 1_000).importInto(storage);
            assertThat(storage.commits().syncs()).isOne();
            assertThat(storage.upkeep().tables()).hasSize(tables);
        }
    }

    @Test
    void smallImportBetweenTheKeysOfATableMakesNoTable() throws IOException {
        try (NodeStorage storage = volume.open()) {
            Shard.ingested(new SlotRange(0, 1_024)).writeTo(storage);
            Shard.ingested(new SlotRange(2_048, 3_072)).writeTo(storage);
            storage.upkeep().reclaim(List.of(SlotRange.ALL));
            int tables = storage.upkeep().tables().size();

            INGESTED.importInto(storage);
            assertThat(storage.upkeep().tables()).hasSize(tables);
            Shard.ingested(new SlotRange(3_072, 4_096)).importInto(storage);
            assertThat(storage.upkeep().tables()).hasSize(tables + 1);
            INGESTED.assertIsIn(storage);
        }
    }

    @Test
    void ingestionRaisesTheFormatCountsInTheSizesAndLeavesNoFileBehind() throws IOException {
        try (NodeStorage storage = volume.open()) {
            INGESTED.importInto(storage);

            assertThat(IdentityFile.format(files.identity())).isEqualTo(3);
            assertThat(storage.upkeep().sizeBytes(SLOTS)).isGreaterThan(100_000);
            assertThat(storage.metrics().tableBytes()).isGreaterThan(100_000);
            assertThat(files.imports()).isEmptyDirectory();
        }
    }

    @Test
    void allFilesOfALargeImportAreIngested() {
        Shard shard = Shard.of(SLOTS, 135, 500_000);
        try (NodeStorage storage = volume.open()) {
            shard.importInto(storage);

            assertThat(storage.upkeep().tables())
                    .filteredOn(table -> table.sizeBytes() > 100_000)
                    .hasSize(2)
                    .allMatch(table -> table.sizeBytes() <= 64 << 20);
            shard.assertIsIn(storage);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 100})
    void writeThatIsOnlyQueuedMakesTheIngestionRefuse(int keys) {
        Shard present = Shard.of(SLOTS, 1, 7);
        try (NodeStorage storage = volume.open()) {
            assertThat(storage.transfers().isEmpty(SLOTS)).isTrue();
            SlotImport in = Shard.of(SLOTS, keys, 1_000).pulledBy(storage);
            storage.queue(new WriteOp(present.entries().getFirst().put(), Durability.OS, 0, new RecordedAnswers()));

            assertThat(in.ingest()).isEqualTo(new ImportStep.NotEmpty());
            assertThat(storage.transfers().isEmpty(SLOTS)).isFalse();
            present.assertIsIn(storage);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"memtable", "table", "freed"})
    void deletedRangeTakesAnImportThatOutlivesARestartAndACompaction(String tombstoneIn) throws IOException {
        NodeStorage storage = volume.open();
        Shard.of(SLOTS, 200, 900).importInto(storage);
        Volume.apply(storage, new Change.DeleteSlots(SLOTS.first(), SLOTS.end()));
        if (tombstoneIn.equals("table")) {
            storage.close();
            storage = volume.open();
        } else if (tombstoneIn.equals("freed")) {
            storage.upkeep().reclaim(List.of(SLOTS));
        }
        Shard beyondAnyBatch = Shard.of(SLOTS, 9, 500_000);
        beyondAnyBatch.importInto(storage);
        beyondAnyBatch.assertIsIn(storage);
        storage.close();
        try (NodeStorage again = volume.open(Recovery.Clean.class)) {
            again.upkeep().reclaim(List.of(SLOTS));
            beyondAnyBatch.assertIsIn(again);
        }
    }

    @Test
    void checkOfTheTreeThatBeginsDuringAnIngestionCorrectsNothing() throws Exception {
        AtomicReference<Runnable> during = new AtomicReference<>();
        Passage passage = step -> {
            if (step == Passage.Step.FILES_INGESTED) {
                during.get().run();
            }
        };
        try (NodeStorage storage = Volume.storage(new Opening(volume.config(), passage).open())) {
            Thread check = new Thread(() -> storage.tree().rehash(SLOTS));
            during.set(() -> runUntilItWaitsOrEnds(check));
            INGESTED.importInto(storage);
            check.join();

            INGESTED.assertIsIn(storage);
        }
    }

    private static void runUntilItWaitsOrEnds(Thread thread) {
        thread.start();
        while (thread.isAlive() && thread.getState() != Thread.State.WAITING) {
            Thread.onSpinWait();
        }
    }

    @Test
    void fullDiskEndsTheImportAndDeletesItsFiles() throws IOException {
        StorageConfig full = volume.config().with(new StorageConfig.Reserve(1L << 60, 0));
        try (NodeStorage storage = Volume.storage(NodeStorage.open(full))) {
            SlotImport in = storage.transfers().begin(SLOTS);

            assertThat(in.add(ByteBuffer.wrap(INGESTED.stream()))).isEqualTo(new ImportStep.DiskFull());
            assertThat(files.imports()).isEmptyDirectory();
            assertThat(in.ingest()).isEqualTo(new ImportStep.DiskFull());
        }
    }

    @Test
    void malformedStreamsAreRefusedWithTheirReason() {
        List<Shard.Entry> two = Shard.of(SLOTS, 2, 10).entries();
        byte[] whole = INGESTED.stream();
        try (NodeStorage storage = volume.open()) {
            assertMalformed(storage, new Shard(SLOTS, two.reversed()).stream(), "out of order");
            assertMalformed(storage, new Shard(SLOTS, List.of(two.get(0), two.get(0))).stream(), "out of order");
            assertMalformed(storage, Shard.of(new SlotRange(0, 1_024), 1, 10).stream(), "is outside");
            assertMalformed(storage, Arrays.copyOf(whole, whole.length - 6), "cut off");
            assertMalformed(storage, Arrays.copyOf(whole, whole.length + 1), "follow the end");
            assertMalformed(storage, new byte[] {2}, "in form 2");
            assertMalformed(storage, new byte[] {1, 0, 9, 127, -1, -1, -1}, "an object of 2147483647 bytes");
            assertThat(files.imports()).isEmptyDirectory();
        }
    }

    @Test
    void everyFlippedBitOfAStreamIsRefused() {
        byte[] whole = Shard.of(SLOTS, 2, 10).stream();
        try (NodeStorage storage = volume.open()) {
            for (int bit = 0; bit < whole.length * Byte.SIZE; bit++) {
                byte[] flipped = whole.clone();
                flipped[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
                assertMalformed(storage, flipped, "");
            }
        }
    }

    private static void assertMalformed(NodeStorage storage, byte[] stream, String why) {
        SlotImport in = storage.transfers().begin(SLOTS);
        in.add(ByteBuffer.wrap(stream));
        assertThat(in.ingest())
                .isInstanceOfSatisfying(
                        ImportStep.Malformed.class,
                        malformed -> assertThat(malformed.why()).contains(why));
        assertThat(storage.transfers().isEmpty(SlotRange.ALL)).isTrue();
        assertThat(storage.broken()).isEmpty();
        assertThat(storage.damage()).isEmpty();
    }

    @Test
    void fileThatIsDamagedBeforeItsIngestionFailsOnlyTheImport() throws IOException {
        try (NodeStorage storage = volume.open()) {
            SlotImport in = INGESTED.pulledBy(storage);
            Path file = files.imports().resolve("1/0.sst");
            Harm.TRUNCATE.to(file, file, Files.size(file) / 2);

            assertThat(in.ingest()).isInstanceOf(ImportStep.Failed.class);
            INGESTED.emptied().assertIsIn(storage);
            INGESTED.importInto(storage);
            assertThat(storage.damage()).isEmpty();
        }
    }

    @Test
    void exportRecordsAnObjectThatDoesNotMatchItsChecksum() {
        try (NodeStorage storage = volume.open()) {
            Volume.apply(storage, Volume.put(1));
            assertExportIsDamaged(storage);
        }
        assertThat(volume.recover()).isInstanceOf(Recovery.Amnesia.class);
    }

    @Test
    void exportRecordsADamagedBlock() throws IOException {
        try (NodeStorage storage = volume.open()) {
            INGESTED.importInto(storage);
            for (Upkeep.Table table : storage.upkeep().tables()) {
                Harm.FLIP.to(table.file(), table.file(), table.sizeBytes() / 2);
            }
            assertExportIsDamaged(storage);
        }
        assertThat(volume.recover()).isInstanceOf(Recovery.Amnesia.class);
    }

    private static void assertExportIsDamaged(NodeStorage storage) {
        ExportStep step = storage.transfers().export(SlotRange.ALL).next(ByteBuffer.allocate(1 << 20));
        assertThat(step).isEqualTo(new ExportStep.Damaged(storage.damage().orElseThrow()));
    }

    @Test
    void closeOfTheStorageEndsExportsAndImports() {
        NodeStorage storage = volume.open();
        INGESTED.writeTo(storage);
        SlotExport export = storage.transfers().export(SLOTS);
        SlotImport in = INGESTED.pulledBy(storage);
        storage.close();

        ByteBuffer chunk = ByteBuffer.allocate(10);
        assertThat(export.next(chunk)).isEqualTo(new ExportStep.Closed());
        assertThat(storage.transfers().export(SLOTS).next(chunk)).isEqualTo(new ExportStep.Closed());
        assertThat(in.ingest()).isInstanceOf(ImportStep.Failed.class);
        assertThat(storage.transfers().begin(SLOTS).add(chunk)).isInstanceOf(ImportStep.Failed.class);
        assertThat(files.imports()).isEmptyDirectory();
    }

    @Test
    void ofTwoImportsAtOnceIntoTheSameSlotsOneIsRefused() {
        try (NodeStorage storage = volume.open()) {
            SlotImport first = INGESTED.pulledBy(storage);
            SlotImport second = INGESTED.pulledBy(storage);
            CompletableFuture<ImportStep> other = CompletableFuture.supplyAsync(first::ingest);

            assertThat(List.of(second.ingest(), other.join()))
                    .containsExactlyInAnyOrder(DONE, new ImportStep.NotEmpty());
            INGESTED.assertIsIn(storage);
        }
    }
}
