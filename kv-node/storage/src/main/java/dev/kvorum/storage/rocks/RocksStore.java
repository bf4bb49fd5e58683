package dev.kvorum.storage.rocks;

import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.Renewal;
import dev.kvorum.storage.commit.Family;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.FlushOptions;
import org.rocksdb.IngestExternalFileOptions;
import org.rocksdb.Options;
import org.rocksdb.Range;
import org.rocksdb.ReadOptions;
import org.rocksdb.ReadTier;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.SizeApproximationFlag;
import org.rocksdb.Slice;
import org.rocksdb.Snapshot;
import org.rocksdb.Status;
import org.rocksdb.Status.Code;
import org.rocksdb.Status.SubCode;
import org.rocksdb.WriteOptions;

/**
 * The native database and its column families. Nothing here checks that the database is still open. Callers must have
 * entered the storage's {@code Gate}, which keeps it open, because the use of a closed handle can crash the process.
 * The committer need not, because it is the one that replaces the database, while the gate is paused.
 */
public final class RocksStore implements AutoCloseable {

    /** {@link #getReadable} leaves out further values once it has found this many bytes. */
    public static final int MAX_BATCH_BYTES = 384 << 10;

    private static final String LIVE_DATA = "rocksdb.estimate-live-data-size";
    private static final String LIVE_TABLES = "rocksdb.live-sst-files-size";

    /** Bounds the time for which {@link #isEmpty} holds up the committer, to some tens of milliseconds. */
    private static final int MAX_SKIPPED_KEYS = 200_000;

    final Heads heads = new Heads();

    private final NativeHandles handles = new NativeHandles();
    private final NativeHandles databaseHandles = new NativeHandles();
    private final Map<Family, ColumnFamilyHandle> families = new EnumMap<>(Family.class);
    private final ReadOptions fromMemory;
    private final ReadOptions fromAnywhere;
    private final ReadOptions inBatch;
    private final CompactRangeOptions manualCompactions;
    private RocksOptions options;
    private RocksDB database;
    private FileSizes sizes;
    private boolean isReadOnly;

    private RocksStore(RocksOptions options, Opener opener) throws RocksDBException {
        openDatabase(options, opener);
        this.fromMemory = handles.own(new ReadOptions()).setReadTier(ReadTier.BLOCK_CACHE_TIER);
        this.fromAnywhere = handles.own(new ReadOptions());
        this.inBatch = handles.own(new ReadOptions()).setValueSizeSoftLimit(MAX_BATCH_BYTES);
        this.manualCompactions = handles.own(new CompactRangeOptions())
                .setExclusiveManualCompaction(false)
                .setAllowWriteStall(true)
                .setBottommostLevelCompaction(CompactRangeOptions.BottommostLevelCompaction.kForceOptimized);
        // The first call creates the flag. A compaction that had begun before could not be cancelled.
        manualCompactions.setCanceled(false);
    }

    private void openDatabase(RocksOptions next, Opener opener) throws RocksDBException {
        options = databaseHandles.own(next);
        sizes = next.sizes();
        try {
            List<ColumnFamilyHandle> opened = new ArrayList<>();
            database = databaseHandles.own(opener.open(next.families(), opened));
            opened.forEach(databaseHandles::own);
            nameFamilies(opened);
            findHeads();
        } catch (RocksDBException | RuntimeException failed) {
            freeDatabase();
            throw failed;
        }
    }

    /**
     * The key in the column family {@code meta} under which each write batch stores its {@link BatchMark}. From it the
     * next open learns which batch was the last to survive. The keys of named metadata values begin with a letter, so
     * they cannot collide with this one.
     */
    public static byte[] commitKey() {
        return new byte[] {0};
    }

    /** The key of the volume id in the column family {@code meta}. Written once, at creation. */
    public static byte[] volumeKey() {
        return new byte[] {1};
    }

    /**
     * The key in the column family {@code meta} of a flag that says that this store began empty, as after a loss of the
     * node's data. The node must tell the cluster so, or it would count as a replica that holds its shards. The flag is
     * deleted once the cluster has registered the new store.
     */
    public static byte[] arrivalKey() {
        return new byte[] {2};
    }

    /** The key in the column family {@code meta} of the slots whose files are being ingested. */
    public static byte[] arrivingKey() {
        return new byte[] {3};
    }

    /** The key in the column family {@code meta} of where the manifest ended after the last ingestion. */
    public static byte[] manifestKey() {
        return new byte[] {4};
    }

    /** Makes a database with all families in an empty or missing directory. */
    public static RocksStore create(Path directory, RocksOptions options) throws RocksDBException {
        return new RocksStore(
                options,
                (families, opened) -> RocksDB.open(options.creating(), directory.toString(), families, opened));
    }

    /** Opens an existing database. The options are closed with it. */
    public static RocksStore open(Path directory, RocksOptions options) throws RocksDBException {
        return new RocksStore(options, writing(directory, options));
    }

    /**
     * Opens an existing database read-only: its logs are replayed into memory, and no file changes. The options are
     * closed with it.
     */
    public static RocksStore openReadOnly(Path directory, RocksOptions options) throws RocksDBException {
        return new RocksStore(options, reading(directory, options));
    }

    /** Closes the open database and its options. Nothing may use the store until it is reopened. */
    public void closeDatabase() {
        // RocksDB's close first waits for its recovery, which may be waiting for a flush that never comes.
        database.cancelAllBackgroundWork(false);
        freeDatabase();
    }

    private void freeDatabase() {
        databaseHandles.close();
        families.clear();
    }

    /** Like {@link #open}, after {@link #closeDatabase}. */
    public void reopen(Path directory, RocksOptions next) throws RocksDBException {
        openDatabase(next, writing(directory, next));
        isReadOnly = false;
    }

    /** Like {@link #openReadOnly}, after {@link #closeDatabase}. */
    public void reopenReadOnly(Path directory, RocksOptions next) throws RocksDBException {
        openDatabase(next, reading(directory, next));
        isReadOnly = true;
    }

    /** Whether the last reopening was read-only. */
    public boolean isReadOnly() {
        return isReadOnly;
    }

    private static Opener writing(Path directory, RocksOptions options) {
        return (families, opened) -> RocksDB.open(options.database(), directory.toString(), families, opened);
    }

    private static Opener reading(Path directory, RocksOptions options) {
        return (families, opened) -> {
            refuseUnknownFamilies(directory);
            return RocksDB.openReadOnly(options.database(), directory.toString(), families, opened);
        };
    }

    /**
     * Fails if the database has column families that only a newer release knows. RocksDB itself checks this only when
     * it opens a database for writing.
     */
    private static void refuseUnknownFamilies(Path directory) throws RocksDBException {
        try (Options any = new Options()) {
            for (byte[] name : RocksDB.listColumnFamilies(any, directory.toString())) {
                String text = new String(name, StandardCharsets.US_ASCII);
                if (!Family.isKnown(name)) {
                    String unknown = "Unknown column family: " + text;
                    throw new RocksDBException(unknown, new Status(Code.InvalidArgument, SubCode.None, unknown));
                }
            }
        }
    }

    @FunctionalInterface
    private interface Opener {
        RocksDB open(List<ColumnFamilyDescriptor> families, List<ColumnFamilyHandle> opened) throws RocksDBException;
    }

    private void nameFamilies(List<ColumnFamilyHandle> opened) {
        for (Family family : Family.values()) {
            families.put(family, opened.get(families.size()));
        }
    }

    private void findHeads() throws RocksDBException {
        try (RocksIterator first = database.newIterator(family(Family.HEADS))) {
            first.seekToFirst();
            first.status();
            if (first.isValid()) {
                heads.onFound();
            }
        }
    }

    public RocksDB database() {
        return database;
    }

    public ColumnFamilyHandle family(Family family) {
        return Objects.requireNonNull(families.get(family));
    }

    /**
     * The mark of the last batch. Before the first batch, a mark with number 0 and the id of the volume for which the
     * database was created. Empty when the database lacks that id, or the last batch names another one.
     */
    public Optional<BatchMark> lastBatch() throws RocksDBException {
        byte[] last = get(Family.META, commitKey());
        byte[] volume = get(Family.META, volumeKey());
        if (volume == null) {
            return Optional.empty();
        }
        String volumeId = new String(volume, StandardCharsets.US_ASCII);
        return last == null
                ? Optional.of(new BatchMark(0, 0, volumeId))
                : BatchMark.read(last).filter(mark -> mark.volumeId().equals(volumeId));
    }

    /** Looks a key up in memory and files; may wait for the disk. Null if the key is absent. */
    public byte @Nullable [] get(Family family, byte[] key) throws RocksDBException {
        return get(family, fromAnywhere, key);
    }

    /**
     * Copies as much of the value as fits, and returns its whole length; negative if the key is absent. May wait for
     * the disk. The value is of no use if it {@link #mayHaveHead}.
     */
    public int getInto(Family family, byte[] key, byte[] buffer) throws RocksDBException {
        return database.get(family(family), fromAnywhere, key, buffer);
    }

    /** Whether an object of this length, which has just been read, may have been renewed. */
    public boolean mayHaveHead(int storedBytes) {
        return storedBytes >= Renewal.MIN_BYTES && heads.areUsed();
    }

    /**
     * Looks keys up together, which costs a fifth less than one by one; may wait for the disk. <b>A null does not mean
     * that the key is absent</b>: RocksDB's Java API also returns it for a key that it failed to read.
     */
    public List<? extends byte @Nullable []> getReadable(Family family, List<byte[]> keys) throws RocksDBException {
        long stamp = heads.stamp();
        List<byte @Nullable []> values = new ArrayList<>(
                database.multiGetAsList(inBatch, Collections.nCopies(keys.size(), family(family)), keys));
        for (int at = 0; at < values.size() && family == Family.DATA; at++) {
            values.set(at, withHead(fromAnywhere, keys.get(at), values.get(at), stamp));
        }
        return values;
    }

    /**
     * Looks a key up in memory only, and throws if the answer would need the disk. RocksDB's calls that report this
     * without an exception take some errors for an absent key.
     *
     * @throws RocksDBException with the status Incomplete when the answer is not in memory
     */
    public byte @Nullable [] getFromMemory(Family family, byte[] key) throws RocksDBException {
        return get(family, fromMemory, key);
    }

    private byte @Nullable [] get(Family family, ReadOptions tier, byte[] key) throws RocksDBException {
        long stamp = heads.stamp();
        byte[] stored = database.get(family(family), tier, key);
        return family == Family.DATA ? withHead(tier, key, stored, stamp) : stored;
    }

    /** Completes an object that was read after the stamp was taken. If its head may have changed, reads both again. */
    private byte @Nullable [] withHead(ReadOptions tier, byte[] key, byte @Nullable [] stored, long stamp)
            throws RocksDBException {
        if (stored == null || !mayHaveHead(stored.length)) {
            return stored;
        }
        byte[] head = database.get(family(Family.HEADS), tier, key);
        if (heads.isUnchangedSince(stamp, key)) {
            return head == null ? stored : Heads.join(head, stored);
        }
        Snapshot moment = database.getSnapshot();
        try (ReadOptions then = new ReadOptions(tier)) {
            byte[] object = database.get(family(Family.DATA), then.setSnapshot(moment), key);
            head = database.get(family(Family.HEADS), then, key);
            return object == null || head == null || !Heads.mayHaveOne(object) ? object : Heads.join(head, object);
        } finally {
            database.releaseSnapshot(moment);
        }
    }

    /** Sets one key, synced. Only for a store that is being created. */
    public void putDurably(Family family, byte[] key, byte[] value) throws RocksDBException {
        try (WriteOptions synced = new WriteOptions().setSync(true)) {
            database.put(family(family), synced, key, value);
        }
    }

    /** Sets the sizes of later memtables, files and compactions. Only the committer calls this. */
    void resize(FileSizes wanted) throws RocksDBException {
        if (!wanted.equals(sizes) && !isReadOnly) {
            for (Family family : Family.values()) {
                database.setOptions(family(family), RocksOptions.resized(family, wanted));
            }
            sizes = wanted;
        }
    }

    /**
     * Visits the entries from {@code fromKey} (inclusive) to {@code toKey} (exclusive), in order, until told to stop.
     */
    public void each(Family family, byte[] fromKey, byte[] toKey, Visitor visitor) throws RocksDBException {
        try (ReadOptions range = new ReadOptions()) {
            each(family, fromKey, toKey, range, visitor);
        }
    }

    /**
     * Visits a range of keys with the caller's read options, such as a snapshot. The options cannot be reused
     * afterwards, because they get the range's upper bound.
     *
     * <p>No read-ahead size is set, because RocksDB reads ahead by itself as a scan gets long. A fixed size would be
     * read from every table file even for a short scan.
     */
    void each(Family family, byte[] fromKey, byte[] toKey, ReadOptions range, Visitor visitor) throws RocksDBException {
        try (Slice end = new Slice(toKey);
                Cursor at = cursor(family, range.setIterateUpperBound(end).setFillCache(false))) {
            at.seek(fromKey);
            while (at.isValid() && visitor.visit(at)) {
                at.next();
            }
            at.status();
        }
    }

    /** The caller must close the cursor before the options. */
    public Cursor cursor(Family family, ReadOptions range) throws RocksDBException {
        if (family != Family.DATA) {
            return new Cursor(database.newIterator(family(family), range), null);
        }
        List<RocksIterator> both = database.newIterators(List.of(family(Family.DATA), family(Family.HEADS)), range);
        return new Cursor(both.getFirst(), both.getLast());
    }

    /** Gets the entries of a range one after the other; returns {@code false} when it needs no more. */
    @FunctionalInterface
    public interface Visitor {
        boolean visit(Cursor at) throws RocksDBException;
    }

    /** Reads every block of every table file and compares its checksum. */
    public void verifyChecksums() throws RocksDBException {
        database.verifyChecksum();
    }

    public long sizeBytes(SlotRange slots) {
        try (Slice from = new Slice(StoredKey.firstOf(slots.first()));
                Slice to = new Slice(StoredKey.firstOf(slots.end()))) {
            return database.getApproximateSizes(
                            family(Family.DATA),
                            List.of(new Range(from, to)),
                            SizeApproximationFlag.INCLUDE_FILES,
                            SizeApproximationFlag.INCLUDE_MEMTABLES)[0];
        }
    }

    /**
     * Whether the slots hold no object.
     *
     * @throws RocksDBException with the status Incomplete if too many deleted keys are in the way
     */
    public boolean isEmpty(SlotRange slots) throws RocksDBException {
        try (Slice end = new Slice(StoredKey.firstOf(slots.end()));
                ReadOptions range = new ReadOptions();
                RocksIterator at = database.newIterator(
                        family(Family.DATA),
                        range.setIterateUpperBound(end).setMaxSkippableInternalKeys(MAX_SKIPPED_KEYS))) {
            at.seek(StoredKey.firstOf(slots.first()));
            at.status();
            return !at.isValid();
        }
    }

    /** Whether {@link #deleteTables} would find a file. */
    public boolean hasTablesWithin(SlotRange slots) {
        return database.getLiveFilesMetaData().stream()
                .anyMatch(table -> table.level() > 0
                        && Arrays.equals(table.columnFamilyName(), Family.DATA.nameBytes())
                        && Arrays.compareUnsigned(table.smallestKey(), StoredKey.firstOf(slots.first())) >= 0
                        && Arrays.compareUnsigned(table.largestKey(), StoredKey.firstOf(slots.end())) < 0);
    }

    /** Deletes the table files below level 0 that lie wholly within the slots. Older versions may show again. */
    void deleteTables(SlotRange slots) throws RocksDBException {
        database.deleteFilesInRanges(
                family(Family.DATA), List.of(StoredKey.firstOf(slots.first()), StoredKey.firstOf(slots.end())), false);
    }

    /** Whether a flush or compaction has failed since the open. */
    public boolean hasFailedInBackground() throws RocksDBException {
        return database.getLongProperty("rocksdb.background-errors") > 0;
    }

    /** Whether RocksDB delays writes, but has not stopped them. */
    boolean slowsWrites() throws RocksDBException {
        return database.getLongProperty("rocksdb.actual-delayed-write-rate") > 0
                && database.getLongProperty("rocksdb.is-write-stopped") == 0;
    }

    /**
     * Flushes all column families, because RocksDB deletes a write-ahead log only when none of them needs it. It does
     * not wait for level 0 to shrink: on a full disk, only the compaction that follows this flush may have room.
     */
    public void flush() throws RocksDBException {
        flush(List.copyOf(families.values()));
    }

    private void flush(List<ColumnFamilyHandle> chosen) throws RocksDBException {
        try (FlushOptions waiting = new FlushOptions()) {
            database.flush(waiting.setWaitForFlush(true).setAllowWriteStall(true), chosen);
        }
    }

    public void compact(SlotRange slots) throws RocksDBException {
        database.compactRange(
                family(Family.DATA),
                StoredKey.firstOf(slots.first()),
                StoredKey.firstOf(slots.end()),
                manualCompactions);
    }

    /**
     * Moves table files of objects into the database. Nothing may be written meanwhile.
     *
     * <p>Memtables that overlap the files must be flushed first. That is not left to RocksDB, which would block all
     * writes while it waits.
     */
    public void ingest(List<String> files) throws RocksDBException {
        ColumnFamilyHandle data = family(Family.DATA);
        try (IngestExternalFileOptions options = new IngestExternalFileOptions()) {
            try {
                database.ingestExternalFile(
                        data, files, options.setMoveFiles(true).setAllowBlockingFlush(false));
            } catch (RocksDBException mayNeedFlush) {
                if (RocksErrors.code(mayNeedFlush) != Code.InvalidArgument) {
                    throw mayNeedFlush;
                }
                flush(List.of(data));
                database.ingestExternalFile(data, files, options.setAllowBlockingFlush(true));
            }
        }
    }

    /** Makes a running {@link #compact}, and every later one, fail with the status Incomplete. No data are lost. */
    public void cancelCompactions() {
        manualCompactions.setCanceled(true);
    }

    /** Takes {@link #cancelCompactions} back. */
    public void allowCompactions() {
        manualCompactions.setCanceled(false);
    }

    long blockCacheBytes() {
        return options.blockCacheBytes();
    }

    public long blockCacheUsageBytes() {
        return options.blockCacheUsageBytes();
    }

    /** Includes the memtables, which hold all data of a small store. An empty one has a size too, and is left out. */
    public long liveDataBytes() throws RocksDBException {
        var data = family(Family.DATA);
        long unflushed = database.getLongProperty(data, "rocksdb.num-entries-active-mem-table")
                + database.getLongProperty(data, "rocksdb.num-entries-imm-mem-tables");
        return database.getLongProperty(data, LIVE_DATA)
                + (unflushed == 0 ? 0 : database.getLongProperty(data, "rocksdb.cur-size-all-mem-tables"));
    }

    /** The size of the table files in use, without those that a compaction is still writing. */
    public long tableBytes() throws RocksDBException {
        return database.getAggregatedLongProperty(LIVE_TABLES);
    }

    @Override
    public void close() {
        freeDatabase();
        handles.close();
    }
}
