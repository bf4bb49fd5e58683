package dev.kvorum.storage.recovery;

import dev.kvorum.storage.files.CommitMark;
import dev.kvorum.storage.files.Completeness;
import dev.kvorum.storage.files.Damage;
import dev.kvorum.storage.files.LogScan;
import dev.kvorum.storage.files.PageCache;
import dev.kvorum.storage.files.Starts;
import dev.kvorum.storage.files.StoreFiles;
import dev.kvorum.storage.rocks.BatchMark;
import dev.kvorum.storage.rocks.FileSizes;
import dev.kvorum.storage.rocks.LogReplay;
import dev.kvorum.storage.rocks.RocksErrors;
import dev.kvorum.storage.rocks.RocksOptions;
import dev.kvorum.storage.rocks.RocksStore;
import dev.kvorum.storage.rocks.StorageConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.rocksdb.RocksDBException;

/**
 * Checks RocksDB's files, opened read-only, before the node uses them. They must belong to this volume, and hold every
 * write batch that the separate file {@code commit} records as acknowledged.
 */
public final class Inspection {

    private final StoreFiles files;
    private final StorageConfig config;
    private final Starts starts;
    private final CommitMark mark;
    private final boolean cacheKept;

    /**
     * @param starts the ids of the node and its volume, and how often the node has started on it so far
     * @param cache identifies the kernel's boot and the mount under which the directory is opened now
     */
    public Inspection(StorageConfig config, StoreFiles files, Starts starts, CommitMark mark, PageCache cache) {
        this.config = config;
        this.files = files;
        this.starts = starts;
        this.mark = mark;
        this.cacheKept = mark.cache().isKeptIn(cache);
    }

    public sealed interface Finding {
        /**
         * The database holds every write batch that it must hold according to the file {@code commit}.
         *
         * @param reached number of the last batch
         * @param completeness whether later batches may have been acknowledged and lost, as in a power cut
         * @param replay how RocksDB must read its write-ahead logs to accept them
         */
        record Sound(long reached, Completeness completeness, LogReplay replay) implements Finding {}

        /** Data are missing or damaged, or a file comes from another volume. */
        record Unsound(Damage damage) implements Finding {}
    }

    /**
     * Checks the database without changing a file.
     *
     * @throws RocksDBException when the database does not open, whatever the reason
     */
    public Finding look() throws IOException, RocksDBException {
        try {
            Finding verified = look(LogReplay.VERIFIED);
            return verified instanceof Finding.Unsound ? lookWithoutCheck().orElse(verified) : verified;
        } catch (RocksDBException failure) {
            Optional<Finding> unverified =
                    RocksErrors.meaning(failure) == RocksErrors.Meaning.DAMAGE ? lookWithoutCheck() : Optional.empty();
            if (unverified.isPresent()) {
                return unverified.get();
            }
            throw failure;
        }
    }

    /**
     * Inspects the database again with RocksDB's check for gaps between write-ahead logs turned off. That check is
     * experimental, and a false alarm would make all nodes of a cluster discard their data. So its alarm counts only if
     * a batch number is really missing in the logs. Returns empty if a batch is missing or there is other damage.
     */
    private Optional<Finding> lookWithoutCheck() throws IOException, RocksDBException {
        try {
            Finding unverified = look(LogReplay.UNVERIFIED);
            return unverified instanceof Finding.Sound && !hasGap() ? Optional.of(unverified) : Optional.empty();
        } catch (RocksDBException failure) {
            if (RocksErrors.meaning(failure) == RocksErrors.Meaning.DAMAGE) {
                return Optional.empty();
            }
            throw failure;
        }
    }

    private boolean hasGap() throws IOException {
        return LoggedBatches.firstGap(files, starts.owner().volumeId()).isPresent();
    }

    private Finding look(LogReplay replay) throws IOException, RocksDBException {
        RocksOptions options = new RocksOptions(config.memory(), replay, FileSizes.LARGEST);
        try (RocksStore store = RocksStore.openReadOnly(files.rocksdb(), options)) {
            Optional<BatchMark> last = store.lastBatch();
            Finding finding = last.isPresent()
                    ? judge(last.get(), FlushedBatches.last(store), replay)
                    : unsound(StoreFiles.ROCKSDB, "names no volume id");
            return finding instanceof Finding.Sound ? lostIngestion(store).orElse(finding) : finding;
        }
    }

    private Optional<Finding> lostIngestion(RocksStore store) throws IOException, RocksDBException {
        Optional<ManifestMark> ingested = ManifestMark.read(store);
        return ingested.isPresent() ? ingested.get().flaw(files).map(Finding.Unsound::new) : Optional.empty();
    }

    private Finding judge(BatchMark last, long flushed, LogReplay replay) throws IOException {
        long required = cacheKept ? mark.committed() : mark.synced();
        if (!last.volumeId().equals(starts.owner().volumeId())) {
            return unsound(StoreFiles.ROCKSDB, "belongs to another volume");
        }
        Optional<Damage> foreign = LoggedBatches.firstForeign(files, last.volumeId());
        if (foreign.isPresent()) {
            return new Finding.Unsound(foreign.get());
        }
        if (last.number() < required) {
            return new Finding.Unsound(whereTheLogEnds(last.number(), required));
        }
        if (flushed < required && LoggedBatches.first(files, last.volumeId()) > flushed + 1) {
            return new Finding.Unsound(gapBehindTables(flushed));
        }
        if (Math.max(last.boot(), mark.boot()) > starts.boot()) {
            return unsound(StoreFiles.STARTS, oldCopy(starts.boot(), Math.max(last.boot(), mark.boot())));
        }
        boolean complete = mark.completeness() == Completeness.COMPLETE
                && cacheKept
                && !isMarkOld(last)
                && replay == LogReplay.VERIFIED;
        return new Finding.Sound(last.number(), complete ? Completeness.COMPLETE : Completeness.OWES_MERGE, replay);
    }

    /**
     * Whether the file {@code commit} is older than RocksDB's log. The kernel writes this memory-mapped file back late,
     * and may have lost its latest content. Then nobody knows how many batches the log once held. One batch more in the
     * log is normal, because the process can be killed between writing a batch and updating the file.
     */
    private boolean isMarkOld(BatchMark last) {
        return last.boot() > mark.boot() || last.number() > mark.committed() + 1;
    }

    private static String oldCopy(long file, long others) {
        return "is an old copy: it ends at start %d, others at %d".formatted(file, others);
    }

    private static Finding unsound(String file, String what) {
        return new Finding.Unsound(new Damage(file, what));
    }

    // ---- where the damage is ------------------------------------------------------------------------------------

    /** Finds the damaged file, because RocksDB often says "checksum mismatch" without saying where. */
    public Damage locate(RocksDBException failure) throws IOException {
        Optional<Damage> scanned = firstDamagedLog();
        return scanned.isPresent() ? scanned.get() : RocksErrors.damage(failure);
    }

    /**
     * Builds the damage report for write batches that are neither in RocksDB's table files nor in its write-ahead logs.
     * An old copy of the manifest causes such a gap: RocksDB then ignores the newer tables, but still replays the
     * newest log.
     */
    private Damage gapBehindTables(long flushed) throws IOException {
        String what = "batch " + (flushed + 1) + " is in no table and no log: the manifest is old, or a log is missing";
        return firstDamagedLog().orElse(new Damage(StoreFiles.ROCKSDB, what));
    }

    private Damage whereTheLogEnds(long reached, long required) throws IOException {
        String missing = "; batch " + required + " was acknowledged, the log ends at " + reached;
        Optional<Damage> scanned = firstDamagedLog();
        if (scanned.isPresent()) {
            return new Damage(scanned.get().file(), scanned.get().what() + missing);
        }
        List<Path> logs = files.logs();
        return logs.isEmpty()
                ? new Damage(StoreFiles.ROCKSDB + "/*.log", "missing" + missing)
                : new Damage(files.name(logs.getLast()), "too short" + missing);
    }

    private Optional<Damage> firstDamagedLog() throws IOException {
        for (Path log : files.logsAndManifests()) {
            OptionalLong damaged = LogScan.firstDamage(log);
            if (damaged.isPresent()) {
                return Optional.of(new Damage(files.name(log), "damaged at offset " + damaged.getAsLong()));
            }
        }
        return Optional.empty();
    }
}
