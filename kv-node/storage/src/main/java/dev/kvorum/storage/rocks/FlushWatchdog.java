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
 * Requests a flush again that RocksDB may have forgotten, while another thread waits for it.
 *
 * <p>If a column family merges several memtables into one file, RocksDB drops a request for a flush that arrives while
 * an earlier flush is syncing the logs (its issue 13280). The caller then waits until writes have filled the next
 * memtables, which on an idle or full node is for ever.
 *
 * <p>Nothing shows whether a manual compaction still waits for the flush with which it begins. So the intervals
 * double, and a long compaction causes only a few needless flushes.
 */
final class FlushWatchdog implements AutoCloseable {

    private final RocksDB database;
    private final ColumnFamilyHandle family;
    private final CompletableFuture<@Nullable Void> ended = new CompletableFuture<>();
    private final Thread thread;
    private volatile boolean isClosed;

    private FlushWatchdog(RocksDB database, ColumnFamilyHandle family, Duration firstInterval) {
        this.database = database;
        this.family = family;
        this.thread =
                Thread.ofPlatform().name("kvorum-flush-watchdog").daemon(true).unstarted(() -> run(firstInterval));
    }

    static FlushWatchdog start(RocksDB database, ColumnFamilyHandle family, Duration firstInterval) {
        FlushWatchdog watchdog = new FlushWatchdog(database, family, firstInterval);
        watchdog.thread.start();
        return watchdog;
    }

    private void run(Duration firstInterval) {
        try {
            for (Duration interval = firstInterval; isOpenAfter(interval); interval = interval.multipliedBy(2)) {
                flushIfNobodyDoes();
            }
        } finally {
            ended.complete(null);
        }
    }

    private boolean isOpenAfter(Duration interval) {
        long endNanos = System.nanoTime() + interval.toNanos();
        while (!isClosed && endNanos - System.nanoTime() > 0) {
            LockSupport.parkNanos(this, endNanos - System.nanoTime());
        }
        return !isClosed;
    }

    private void flushIfNobodyDoes() {
        try {
            if (database.getLongProperty(family, "rocksdb.num-immutable-mem-table") > 0
                    && database.getLongProperty("rocksdb.num-running-flushes") == 0) {
                try {
                    requestFlushUnlessPending();
                } finally {
                    wakeWaitingThreads();
                }
            }
        } catch (RocksDBException refused) {
            // Either writes are stopped for the moment, or the database has failed, which the waiting thread is told.
        }
    }

    private void requestFlushUnlessPending() throws RocksDBException {
        if (database.getLongProperty(family, "rocksdb.mem-table-flush-pending") == 0) {
            try (FlushOptions options = new FlushOptions()) {
                database.flush(options.setWaitForFlush(false).setAllowWriteStall(true), family);
            }
        }
    }

    /**
     * If anybody fails to begin a new log, RocksDB flushes nothing until it is reopened. But it does not wake the
     * waiting thread, which would hold up the reopening. Enabling deletions makes that thread look for errors again.
     */
    private void wakeWaitingThreads() throws RocksDBException {
        database.disableFileDeletions();
        database.enableFileDeletions();
    }

    /** Waits for the thread even if interrupted, because the database may be closed next. */
    @Override
    public void close() {
        isClosed = true;
        LockSupport.unpark(thread);
        ended.join();
    }
}
