package dev.kvorum.storage.transfer;

import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.storage.commit.Family;
import dev.kvorum.storage.commit.Gate;
import dev.kvorum.storage.rocks.RocksStore;
import dev.kvorum.storage.rocks.StoredKey;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileMetaData;

/**
 * Keeps imports from crowding RocksDB's level 0. An ingested file lands there if each other level has a file that spans
 * its slots, as on a node that gets a shard between two of its own. With too many files in level 0, RocksDB slows all
 * writes down, to as little as 16 KiB a second.
 */
final class LevelZero {

    private static final Duration LOOK_AGAIN = Duration.ofMillis(20);

    /** A compaction that has no room on the disk may be postponed for ever. */
    private static final Duration LONGEST_WAIT = Duration.ofMinutes(1);

    private final RocksStore store;
    private final Gate gate;

    @FunctionalInterface
    interface Work {
        ImportStep run() throws IOException;
    }

    LevelZero(RocksStore store, Gate gate) {
        this.store = store;
        this.gate = gate;
    }

    /** Whether files of these slots would land in level 0 if they were ingested now. */
    boolean wouldGet(SlotRange slots) throws RocksDBException {
        return gate.getOr(false, () -> {
            ColumnFamilyHandle data = store.family(Family.DATA);
            long firstInUse = store.database().getLongProperty(data, "rocksdb.base-level");
            return store.database().getColumnFamilyMetaData(data).levels().stream()
                    .filter(level -> level.level() >= firstInUse)
                    .allMatch(level -> level.files().stream().anyMatch(table -> overlaps(table, slots)));
        });
    }

    private static boolean overlaps(SstFileMetaData table, SlotRange slots) {
        return Arrays.compareUnsigned(table.smallestKey(), StoredKey.firstOf(slots.end())) < 0
                && Arrays.compareUnsigned(table.largestKey(), StoredKey.firstOf(slots.first())) > 0;
    }

    /** Runs one ingestion at a time, once there is room for its files or the storage is closing. */
    synchronized ImportStep admit(int files, Work ingestion) throws IOException, RocksDBException {
        long startNanos = System.nanoTime();
        while (isCrowded(files) && System.nanoTime() - startNanos < LONGEST_WAIT.toNanos()) {
            try {
                Thread.sleep(LOOK_AGAIN);
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
                return new ImportStep.Failed("interrupted before the ingestion");
            }
        }
        return ingestion.run();
    }

    /** Ingestions get half of the files between the start of a compaction and the slowdown. Flushes need the rest. */
    private boolean isCrowded(int files) throws RocksDBException {
        if (!gate.enter()) {
            return false;
        }
        try (ColumnFamilyOptions options =
                store.family(Family.DATA).getDescriptor().getOptions()) {
            int compactedFrom = options.level0FileNumCompactionTrigger();
            int present = Integer.parseInt(
                    store.database().getProperty(store.family(Family.DATA), "rocksdb.num-files-at-level0"));
            return present >= compactedFrom
                    && present + files > (compactedFrom + options.level0SlowdownWritesTrigger()) / 2;
        } finally {
            gate.exit();
        }
    }
}
