package dev.kvorum.storage.rocks;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.FlushOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * Requests a flush again that RocksDB has forgotten, while another thread waits for it.
 *
 * <p>If a column family merges several memtables into one file, RocksDB drops a request for a flush that arrives while
 * an earlier flush is syncing the logs (its issue 13280). The caller then waits until writes have filled the next
 * memtables, which on an idle or full node is for ever.
 */
final class FlushWatchdog implements AutoCloseable {

    private static final Duration PERIOD = Duration.ofMillis(100);

    private final RocksDB database;
    private final ColumnFamilyHandle family;
    private final boolean isForCompaction;
    private final long errorsBefore;
    private final CompletableFuture<@Nullable Void> ended = new CompletableFuture<>();
    private final Thread thread =
            Thread.ofPlatform().name("kvorum-flush-watchdog").daemon(true).unstarted(this::run);
    private volatile boolean isClosed;

    private FlushWatchdog(RocksDB database, ColumnFamilyHandle family, boolean isForCompaction)
            throws RocksDBException {
        this.database = database;
        this.family = family;
        this.isForCompaction = isForCompaction;
        this.errorsBefore = errors();
    }

    static FlushWatchdog ofFlush(RocksDB database, ColumnFamilyHandle family) throws RocksDBException {
        return new FlushWatchdog(database, family, false).started();
    }

    /** Watches the flush with which a manual compaction begins. It leaves memtables alone while a compaction runs. */
    static FlushWatchdog ofCompaction(RocksDB database, ColumnFamilyHandle family) throws RocksDBException {
        return new FlushWatchdog(database, family, true).started();
    }

    private FlushWatchdog started() {
        thread.start();
        return this;
    }

    private void run() {
        try (FlushOptions options = new FlushOptions()) {
            LockSupport.parkNanos(this, PERIOD.toNanos());
            while (!isClosed) {
                flushIfForgotten(options.setWaitForFlush(false).setAllowWriteStall(true));
                LockSupport.parkNanos(this, PERIOD.toNanos());
            }
        } finally {
            ended.complete(null);
        }
    }

    private void flushIfForgotten(FlushOptions options) {
        try {
            if (isForgotten()) {
                database.flush(options, family);
            }
        } catch (RocksDBException refused) {
            // Either writes are stopped for the moment, or the database has failed, which the waiting thread is told.
        }
    }

    /** A new error ends the wait by itself, and a flush would then disturb RocksDB's recovery. */
    private boolean isForgotten() throws RocksDBException {
        return database.getLongProperty(family, "rocksdb.num-immutable-mem-table") > 0
                && database.getLongProperty(family, "rocksdb.mem-table-flush-pending") == 0
                && database.getLongProperty("rocksdb.num-running-flushes") == 0
                && !(isForCompaction && database.getLongProperty("rocksdb.num-running-compactions") > 0)
                && errors() == errorsBefore;
    }

    private long errors() throws RocksDBException {
        return database.getLongProperty("rocksdb.background-errors");
    }

    /** Waits for the thread even if interrupted, because the database may be closed next. */
    @Override
    public void close() {
        isClosed = true;
        LockSupport.unpark(thread);
        ended.join();
    }
}
