package dev.kvorum.storage.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.ring.Slots;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.storage.commit.Family;
import dev.kvorum.storage.commit.Gate;
import dev.kvorum.storage.rocks.FileSizes;
import dev.kvorum.storage.rocks.LogReplay;
import dev.kvorum.storage.rocks.RocksOptions;
import dev.kvorum.storage.rocks.RocksStore;
import dev.kvorum.storage.rocks.StorageConfig;
import dev.kvorum.storage.rocks.StoredKey;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.CompressionType;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;
import org.rocksdb.TableProperties;

/** Tests how the files of an import fit among RocksDB's own. */
class TablesIT {

    /** Level 0 is compacted from 4 files on, and writes slow down at 10. So ingestions may fill it up to 7. */
    private static final FileSizes SIZES = new FileSizes(1 << 20, 1 << 20, 8 << 20, 10, 8 << 20);

    private static final ImportStep DONE = new ImportStep.Done();

    private final Path directory;
    private final RocksStore store;
    private final Gate gate = new Gate();
    private final Compressing compressing = new Compressing();
    private final LevelZero levelZero;

    TablesIT(@TempDir Path directory) throws RocksDBException {
        this.directory = directory;
        RocksOptions options = new RocksOptions(StorageConfig.Memory.DEFAULT, LogReplay.VERIFIED, SIZES);
        this.store = RocksStore.create(directory.resolve("rocksdb"), options);
        this.levelZero = new LevelZero(store, gate);
    }

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    void filesHaveTheSizeIndexAndFilterOfTheStoresOwnButNoZstd() throws Exception {
        try (TableFiles files = new TableFiles(store, gate, compressing, directory.resolve("import"));
                Options options = new Options();
                SstFileReader reader = new SstFileReader(options)) {
            for (byte key = 0; key < 25; key++) {
                files.put(new byte[] {key}, new byte[100_000]);
            }
            files.finish();
            reader.open(files.paths().getFirst());
            TableProperties table = reader.getTableProperties();

            assertThat(files.paths()).hasSize(3);
            assertThat(table.getIndexPartitions()).isPositive();
            assertThat(table.getFilterPolicyName()).isEqualTo("bloomfilter");
            assertThat(table.getCompressionName())
                    .contains(";%02X;".formatted(CompressionType.LZ4_COMPRESSION.getValue()));
        }
    }

    @Test
    void compressionPausesAfterAFileOfRandomValues() throws Exception {
        byte[] value = new byte[600_000];
        new SplittableRandom(1).nextBytes(value);
        try (TableFiles files = new TableFiles(store, gate, compressing, directory.resolve("import"))) {
            files.put(new byte[] {1}, value);
            files.put(new byte[] {2}, new byte[value.length]);
            files.finish();

            assertThat(Files.size(Path.of(files.paths().getLast()))).isGreaterThan(value.length);
        }
    }

    @Test
    void largeImportIntoLevelZeroHasTooFewFilesToSlowWritesDown() throws Exception {
        SlotRange slots = new SlotRange(1, Slots.COUNT - 1);
        store.putDurably(Family.DATA, StoredKey.firstOf(0), new byte[1]);
        store.putDurably(Family.DATA, StoredKey.firstOf(slots.end()), new byte[1]);
        store.flush();
        store.compact(SlotRange.ALL);
        Key key = new Key(0, new byte[] {1});
        try (TableFiles files = new TableFiles(store, gate, compressing, directory.resolve("import"))) {
            new ImportedObjects(slots, files, levelZero)
                    .receive(StoredKey.of(key.slot(), 0, new byte[] {1}), KvObject.ABSENT.encode());
            for (byte number = 0; number < 120; number++) {
                files.put(new byte[] {number}, new byte[100_000]);
            }

            assertThat(files.paths()).hasSize(4);
        }
    }

    @Test
    void ingestionWaitsUntilACompactionHasMadeRoomInLevelZero() throws Exception {
        fillLevelZero(6);
        assertThat(levelZero.admit(1, () -> DONE)).isEqualTo(DONE);
        AtomicInteger tablesThen = new AtomicInteger();

        FutureTask<ImportStep> waiting = startWaiting(() -> {
            var data = store.database().getColumnFamilyMetaData(store.family(Family.DATA));
            tablesThen.set(data.levels().getFirst().files().size());
            return DONE;
        });
        pauseCompactions(false);

        assertThat(waiting.get()).isEqualTo(DONE);
        assertThat(tablesThen).hasValue(0);
    }

    @Test
    void importThatAloneCrowdsLevelZeroDoesNotWaitForACompactionThatIsNotDue() throws Exception {
        fillLevelZero(3);
        FutureTask<ImportStep> large = new FutureTask<>(() -> levelZero.admit(50, () -> DONE));

        assertThat(stateAtRest(large)).isEqualTo(Thread.State.TERMINATED);
    }

    @Test
    void closeEndsTheWait() throws Exception {
        fillLevelZero(6);
        FutureTask<ImportStep> waiting = startWaiting(() -> DONE);
        gate.close();

        assertThat(waiting.get(30, TimeUnit.SECONDS)).isEqualTo(DONE);
    }

    private FutureTask<ImportStep> startWaiting(LevelZero.Work ingestion) {
        FutureTask<ImportStep> task = new FutureTask<>(() -> levelZero.admit(2, ingestion));
        assertThat(stateAtRest(task)).isEqualTo(Thread.State.TIMED_WAITING);
        return task;
    }

    /** Runs the task on a thread of its own until that sleeps or ends. */
    private static Thread.State stateAtRest(Runnable task) {
        Thread thread = Thread.ofPlatform().start(task);
        Thread.State state = thread.getState();
        while (state != Thread.State.TIMED_WAITING && state != Thread.State.TERMINATED) {
            state = thread.getState();
        }
        return state;
    }

    private void fillLevelZero(int files) throws RocksDBException {
        pauseCompactions(true);
        for (int file = 0; file < files; file++) {
            store.putDurably(Family.DATA, new byte[1], new byte[1]);
            store.flush();
        }
    }

    private void pauseCompactions(boolean paused) throws RocksDBException {
        var options = MutableColumnFamilyOptions.builder().setDisableAutoCompactions(paused);
        store.database().setOptions(store.family(Family.DATA), options.build());
    }
}
