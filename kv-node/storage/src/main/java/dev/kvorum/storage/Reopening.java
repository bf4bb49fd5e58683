package dev.kvorum.storage;

import dev.kvorum.storage.commit.DiskSpace;
import dev.kvorum.storage.commit.Gate;
import dev.kvorum.storage.commit.NoSpaceException;
import dev.kvorum.storage.commit.Reopener;
import dev.kvorum.storage.files.CommitMark;
import dev.kvorum.storage.files.Damage;
import dev.kvorum.storage.files.DurableFiles;
import dev.kvorum.storage.files.Starts;
import dev.kvorum.storage.files.StoreFiles;
import dev.kvorum.storage.recovery.Inspection;
import dev.kvorum.storage.recovery.Passage;
import dev.kvorum.storage.rocks.CompactionRoom;
import dev.kvorum.storage.rocks.LogReplay;
import dev.kvorum.storage.rocks.RocksErrors;
import dev.kvorum.storage.rocks.RocksOptions;
import dev.kvorum.storage.rocks.RocksStore;
import dev.kvorum.storage.rocks.StorageConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.rocksdb.RocksDBException;

/**
 * Closes RocksDB and opens it again within the running process, once there is space after a failure from which it does
 * not recover. If it finds no space to begin a new log, it refuses all writes until the next open.
 *
 * <p>Reads wait at the gate meanwhile, and exports are closed. An open for writing begins with a flush. If that does
 * not fit, the database is opened read-only until the next attempt. Runs on the committer's thread.
 */
final class Reopening implements Reopener {

    /** After other failures RocksDB tries to recover every 5 s, which holds up no read. It gets two such tries. */
    private static final int PATIENT_LOOKS = 100;

    /** How long new reads may wait for a long one to end, such as a count. After that, the attempt is postponed. */
    private static final Duration MAX_DRAIN = Duration.ofSeconds(1);

    /** An attempt holds up reads, so after one that failed the next waits this many times as long as it took. */
    private static final int REST_FACTOR = 10;

    private final StorageConfig config;
    private final OpenStore open;
    private final Gate gate;
    private final Runnable closeExports;
    private final Passage passage;
    private final RocksStore store;
    private final StoreFiles files;

    private long stalledBatch;
    private int looksWithRoom;
    private long restsUntilNanos = System.nanoTime();

    Reopening(StorageConfig config, OpenStore open, Gate gate, Runnable closeExports, Passage passage) {
        this.config = config;
        this.open = open;
        this.gate = gate;
        this.closeExports = closeExports;
        this.passage = passage;
        this.store = open.store();
        this.files = open.volume().names();
    }

    @Override
    public void onNoSpace(long number, NoSpaceException failure) throws IOException {
        if (number != stalledBatch) {
            stalledBatch = number;
            looksWithRoom = 0;
        }
        long startNanos = System.nanoTime();
        if (startNanos - restsUntilNanos < 0 || !hasRoom()) {
            return;
        }
        looksWithRoom++;
        if (store.isReadOnly() || looksWithRoom > PATIENT_LOOKS || isOfNewLog(failure)) {
            looksWithRoom = 0;
            if (!attempt()) {
                long endNanos = System.nanoTime();
                restsUntilNanos = endNanos + REST_FACTOR * (endNanos - startNanos);
            }
        }
    }

    /** Free bytes are not enough, because the file system may have no inode left. */
    private boolean hasRoom() throws IOException {
        return open.space().hasRoomToFlush() && DurableFiles.takesNewFile(files.rocksdb());
    }

    /** RocksDB's Java API does not tell whether an error is fatal. But a log that it has begun is never empty. */
    private boolean isOfNewLog(NoSpaceException failure) {
        Optional<Path> log = RocksErrors.namedLog(failure).map(files.rocksdb()::resolve);
        // A log that RocksDB deletes at this moment has the length 0 too, which only costs a needless attempt.
        return log.isPresent() && log.get().toFile().length() == 0;
    }

    /** Returns whether the database was opened for writing. */
    private boolean attempt() throws IOException {
        store.cancelCompactions();
        boolean isDrained = gate.pause(MAX_DRAIN);
        store.allowCompactions();
        if (!isDrained) {
            return false;
        }
        try {
            closeExports.run();
            store.closeDatabase();
            passage.passed(Passage.Step.DATABASE_CLOSED);
            openAgain(inspect());
            gate.resume();
            return !store.isReadOnly();
        } catch (RocksDBException failure) {
            throw new IOException("the database was not opened again: " + failure.getMessage(), failure);
        } finally {
            gate.closeIfPaused();
        }
    }

    /**
     * Checks the files as a start does, because somebody may have deleted a log to make room. A loss is not recorded
     * here: the process exits, and the next start judges it.
     */
    private LogReplay inspect() throws IOException, RocksDBException {
        CommitMark mark = open.volume().commit().mark();
        // This process has seen no reboot, so the unsynced batches must be there too.
        var all = new CommitMark(mark.committed(), mark.committed(), mark.cache(), mark.completeness(), mark.boot());
        var starts = new Starts(open.volume().identity(), open.volume().boot(), Starts.Trust.BELIEVED);
        return switch (new Inspection(config, files, starts, all, mark.cache()).look()) {
            case Inspection.Finding.Sound sound -> sound.replay();
            case Inspection.Finding.Unsound(Damage damage) ->
                throw new IOException("the database was not opened again: " + damage);
        };
    }

    private void openAgain(LogReplay replay) throws IOException, RocksDBException {
        try {
            store.reopen(files.rocksdb(), options(replay));
        } catch (RocksDBException failure) {
            if (!RocksErrors.isNoSpace(failure)) {
                throw failure;
            }
            store.reopenReadOnly(files.rocksdb(), options(replay));
            deleteUnlistedTables();
        }
    }

    /** Each database gets a new file manager, because the old one may still be waiting to retry its recovery. */
    private RocksOptions options(LogReplay replay) throws RocksDBException {
        DiskSpace space = open.space();
        var room = new CompactionRoom(
                space.reserveBytes(), space.freeBytes(), config.memory().memtableBytes());
        var options = new RocksOptions(config.memory(), replay, room.sizes());
        options.limitBy(room);
        open.sink().use(room);
        return options;
    }

    /** A failed open leaves the tables that it has flushed, and the next one would write them again beside them. */
    private void deleteUnlistedTables() throws IOException {
        Set<Path> listed = store.database().getLiveFilesMetaData().stream()
                .map(table -> Path.of(table.fileName()).getFileName())
                .collect(Collectors.toSet());
        try (var tables = Files.newDirectoryStream(files.rocksdb(), "*.sst")) {
            for (Path table : tables) {
                if (!listed.contains(table.getFileName())) {
                    Files.delete(table);
                }
            }
        }
    }
}
