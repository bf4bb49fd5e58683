package dev.kvorum.storage.rocks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.storage.commit.Family;
import dev.kvorum.testkit.Pause;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.AbstractEventListener;
import org.rocksdb.EnvOptions;
import org.rocksdb.FileOperationInfo;
import org.rocksdb.Options;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileWriter;

/**
 * Tests the calls that wait for a flush, when an automatic flush has just begun and no write follows. With merged
 * memtables, RocksDB 11.8 dropped such a request, and the caller waited for ever.
 */
class OverlappingFlushesIT {

    private static final Duration LIMIT = Duration.ofSeconds(10);
    private static final Duration POLL = Duration.ofMillis(1);
    private static final byte[] KEY = StoredKey.of(7, 1, new byte[] {1});

    private final Path directory;

    OverlappingFlushesIT(@TempDir Path directory) {
        this.directory = directory;
    }

    @Test
    void aFlushEnds() throws Exception {
        assertEndsBehindAutomaticFlush(RocksStore::flush);
    }

    @Test
    void aCompactionEnds() throws Exception {
        assertEndsBehindAutomaticFlush(store -> store.compact(SlotRange.ALL));
    }

    @Test
    void anIngestionEnds() throws Exception {
        assertEndsBehindAutomaticFlush(store -> {
            store.ingest(List.of(tableWith(new byte[] {42})));
            assertThat(store.get(Family.DATA, KEY)).containsExactly(42);
        });
    }

    @Test
    void aFlushEndsIfAWriteCouldNotBeginALogMeanwhile() throws Exception {
        behindAutomaticFlush(
                RocksStore::flush,
                store -> {
                    blockNewLogs();
                    assertThatThrownBy(() -> {
                                for (int written = 0; written < 10_000; written++) {
                                    write(store);
                                }
                            })
                            .hasMessageContaining(".log");
                },
                result -> assertThat(result)
                        .failsWithin(LIMIT)
                        .withThrowableOfType(ExecutionException.class)
                        .havingCause()
                        .isInstanceOf(RocksDBException.class)
                        .withMessageContaining(".log"));
    }

    private interface Call {
        void on(RocksStore store) throws RocksDBException, IOException;
    }

    private void assertEndsBehindAutomaticFlush(Call call) throws Exception {
        behindAutomaticFlush(
                call,
                _ -> {},
                result -> assertThat(result).succeedsWithin(LIMIT).isEqualTo(0L));
    }

    /** The result is the number of memtables that the call left unflushed. */
    private void behindAutomaticFlush(Call call, Call meanwhile, Consumer<Future<Long>> check) throws Exception {
        var options = new RocksOptions(StorageConfig.Memory.DEFAULT, LogReplay.VERIFIED, FileSizes.LARGEST);
        try (SlowSync sync = new SlowSync()) {
            options.database().setListeners(List.of(sync));
            try (RocksStore store = RocksStore.create(directory.resolve("store"), options)) {
                while (property(store, "mem-table-flush-pending") == 0) {
                    write(store);
                }
                assertThat(sync.begun).succeedsWithin(LIMIT);
                long waiting = property(store, "num-immutable-mem-table");
                var result = new FutureTask<Long>(() -> {
                    call.on(store);
                    return property(store, "num-immutable-mem-table");
                });
                Thread caller = Thread.ofPlatform().daemon().start(result);
                try {
                    Pause.until(
                            "the call has requested its flush",
                            LIMIT,
                            POLL,
                            () -> property(store, "num-immutable-mem-table") > waiting);
                    // The count rises just before the request. A write waits until the request is made.
                    store.database().put(store.family(Family.META), KEY, KEY);
                    meanwhile.on(store);
                    sync.released.complete(null);
                    check.accept(result);
                } finally {
                    sync.released.complete(null);
                    store.database().cancelAllBackgroundWork(false);
                    caller.join();
                }
            }
        }
    }

    private static void write(RocksStore store) throws RocksDBException {
        store.database().put(store.family(Family.DATA), KEY, new byte[100_000]);
    }

    /** Takes the names of the next logs, so that creating one fails as on a full disk. */
    private void blockNewLogs() throws IOException {
        for (int number = 1; number < 100; number++) {
            Path log = directory.resolve("store").resolve("%06d.log".formatted(number));
            if (!Files.exists(log)) {
                Files.createDirectory(log);
            }
        }
    }

    private static long property(RocksStore store, String name) {
        try {
            return store.database().getLongProperty(store.family(Family.DATA), "rocksdb." + name);
        } catch (RocksDBException failure) {
            throw new IllegalStateException(failure);
        }
    }

    private String tableWith(byte[] value) throws RocksDBException {
        String file = directory.resolve("ingested.sst").toString();
        try (EnvOptions environment = new EnvOptions();
                Options options = new Options();
                SstFileWriter writer = new SstFileWriter(environment, options)) {
            writer.open(file);
            writer.put(KEY, value);
            writer.finish();
        }
        return file;
    }

    /** Holds a flush in the sync of the logs, with which it begins. */
    private static final class SlowSync extends AbstractEventListener {
        private final CompletableFuture<@Nullable Void> begun = new CompletableFuture<>();
        private final CompletableFuture<@Nullable Void> released = new CompletableFuture<>();
        private final Thread writer = Thread.currentThread();

        SlowSync() {
            super(EnabledEventCallback.SHOULD_BE_NOTIFIED_ON_FILE_IO, EnabledEventCallback.ON_FILE_SYNC_FINISH);
        }

        @Override
        public boolean shouldBeNotifiedOnFileIO() {
            return true;
        }

        @Override
        public void onFileSyncFinish(FileOperationInfo sync) {
            if (sync.getPath().endsWith(".log") && !writer.equals(Thread.currentThread())) {
                begun.complete(null);
                released.join();
            }
        }
    }
}
