package dev.kvorum.storage;

import dev.kvorum.core.lane.ReplicationInput.Room;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.storage.commit.AwaitedCommit;
import dev.kvorum.storage.commit.Change;
import dev.kvorum.storage.commit.CommitStats;
import dev.kvorum.storage.commit.Committer;
import dev.kvorum.storage.commit.Family;
import dev.kvorum.storage.commit.Gate;
import dev.kvorum.storage.commit.Submitted;
import dev.kvorum.storage.commit.WriteOp;
import dev.kvorum.storage.files.CommitMark;
import dev.kvorum.storage.files.Completeness;
import dev.kvorum.storage.files.Damage;
import dev.kvorum.storage.files.DirectRead;
import dev.kvorum.storage.files.Identity;
import dev.kvorum.storage.files.StoreFiles;
import dev.kvorum.storage.files.VolumeFiles;
import dev.kvorum.storage.recovery.Arrival;
import dev.kvorum.storage.recovery.ArrivalRecord;
import dev.kvorum.storage.recovery.Passage;
import dev.kvorum.storage.rocks.RocksErrors;
import dev.kvorum.storage.rocks.RocksStore;
import dev.kvorum.storage.rocks.SlotSample;
import dev.kvorum.storage.rocks.StorageConfig;
import dev.kvorum.storage.rocks.StoredKey;
import dev.kvorum.storage.transfer.StoreParts;
import dev.kvorum.storage.transfer.Transfers;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiPredicate;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import org.rocksdb.RocksDBException;

/**
 * Everything that a node keeps on its disk. {@link #submit} and {@link #get} are for event loops and never wait for the
 * disk. The methods named blocking, the scans, and {@link #putMeta} and {@link #getMeta} are for worker threads. Every
 * method may be called from any thread at any time, also during and after {@link #close}.
 *
 * <p>Once {@link #broken} or {@link #damage} reports a fault, the node must not take part in reads or writes.
 */
public final class NodeStorage implements AutoCloseable {

    private static final String META_PREFIX = "m";
    private static final long STALL_NANOS = 500_000_000;

    private final OpenStore open;
    private final VolumeStarted start;
    private final Committer committer;
    private final Gate reading = new Gate();
    private final Garbage garbage = new Garbage();
    private final StoreReader reader;
    private final Transfers transfers;
    private final Upkeep upkeep;
    private final AtomicBoolean closed = new AtomicBoolean();
    private final Map<Thread, Long> readingSinceNanos = new ConcurrentHashMap<>();
    private volatile Arrival arrival;
    private volatile long cacheBytes;
    private volatile long liveBytes;
    private volatile long tableBytes;

    NodeStorage(StorageConfig config, OpenStore open, Arrival arrival, Passage passage) {
        this.open = open;
        this.arrival = arrival;
        this.reader = new StoreReader(open.store(), open.damages(), reading);
        VolumeFiles volume = open.volume();
        CommitMark mark = volume.commit().mark();
        String volumeId = volume.identity().volumeId();
        this.start = new VolumeStarted(volumeId, volume.boot(), new SecureRandom().nextLong(), mark.synced());
        var reopening = new Reopening(config, open, reading, () -> transfers().closeExports(), passage);
        this.committer = new Committer(
                open.sink(),
                open.space(),
                reopening,
                mark.committed(),
                config.memory().queueBytes());
        this.transfers = new Transfers(
                new StoreParts(open.store(), volume, open.sink(), open.damages(), open.space(), committer, passage),
                reading);
        this.upkeep = new Upkeep(open, reading, committer, garbage);
        committer.start();
    }

    /**
     * Opens a data directory, or fills an empty one. Blocks while the logs are replayed, which happens twice: first to
     * check them, then to open the database for writing.
     *
     * @throws IOException when the lock of the directory cannot be released after a failed open
     */
    public static Recovery open(StorageConfig config) throws IOException {
        return new Opening(config).open();
    }

    /**
     * Replaces a store that has lost or damaged data by an empty one. The old store is moved to {@code store.former}
     * inside the data directory; an earlier one there is deleted. Only its count of starts changes, because this open
     * counts as one more. The new store gets a new volume id, and keeps the node id if any file still has it.
     *
     * <p>Later opens return {@link Recovery.Clean}. But the cluster must still learn that the old data are gone, so
     * {@link #arrival} reports the replacement until {@link #forgetArrival} is called.
     *
     * @param verdict what {@link #open} has just returned for this directory
     * @return {@link Recovery.Fresh}, or the reason for a failure; refused if the directory changed after the verdict
     * @throws IOException when the lock of the directory cannot be released after a failed open
     */
    public static Recovery openAnew(StorageConfig config, Recovery.Amnesia verdict) throws IOException {
        return new Opening(config).openAnew(verdict);
    }

    public Identity identity() {
        return open.volume().identity();
    }

    /** Identifies this start of the node on this volume, so that other nodes can detect an old copy. */
    public VolumeStarted start() {
        return start;
    }

    /** Whether the cluster has yet to learn that this node began anew on an empty store. */
    public Arrival arrival() {
        return arrival;
    }

    /**
     * Records that the cluster has registered this node's new, initially empty store, so that later starts do not
     * announce it as new again. Blocks until that is durable.
     *
     * @throws IOException when it may or may not be durable
     */
    public void forgetArrival() throws IOException {
        commitBlocking("the arrival of the volume", new Change.Delete(Family.META, RocksStore.arrivalKey()));
        arrival = new Arrival.Kept();
    }

    /**
     * Gives this node its old id back, after it lost its disk, made up a new id, and the cluster recognised it by name.
     * {@link #identity} returns that id from now on, also after restarts, and even if one of the files that hold it is
     * damaged later. Blocks until that is durable.
     *
     * <p>Also calls {@link #arriveAnew}, so that the cluster does not assume that the node still has its old data.
     *
     * @throws IOException when it may or may not be durable
     */
    public void becomeNode(NodeId nodeId) throws IOException {
        arriveAnew();
        changeFiles(() -> open.volume().become(nodeId));
    }

    /**
     * Sets a flag that makes the node announce its store as new and empty when it registers with the cluster. Otherwise
     * the cluster could count it as a replica that holds its shards' data. {@link #arrival} reads the flag, and {@link
     * #forgetArrival} clears it. Blocks until it is durable.
     */
    public void arriveAnew() throws IOException {
        if (arrival instanceof Arrival.Kept) {
            byte[] unknown = ArrivalRecord.anew(Optional.empty());
            commitBlocking("the arrival of the volume", new Change.Put(Family.META, RocksStore.arrivalKey(), unknown));
            arrival = new Arrival.Anew(Optional.empty());
        }
    }

    /**
     * Marks this node's data as unusable, because other nodes have found them incomplete or an old copy.
     * {@link #damage} reports that at once, and the next open fails with this reason. Blocks until that is durable.
     *
     * @throws IOException when it may or may not be durable
     */
    public void forsake(String why) throws IOException {
        changeFiles(() -> open.damages().heard(new Damage(StoreFiles.STORE, why)));
    }

    /**
     * Remembers the commit number that another node reports as synced. If that node later reports a lower number, it
     * runs on an old copy of its data. The highest number is stored with the next batch that is written anyway. Takes
     * nanoseconds, so it can be called for every network frame.
     *
     * @param volumeId the id of that node's volume, 32 hex digits; the node must belong to the cluster
     */
    public void witness(String volumeId, long syncedCommit) {
        open.sink().witnesses().saw(volumeId, syncedCommit);
    }

    /**
     * The highest synced commit number that another node has reported for its volume; 0 for none. Kept across restarts.
     * If that node now reports a lower number, it runs on an old copy of its data.
     */
    public long witnessed(String volumeId) {
        return open.sink().witnesses().highest(volumeId);
    }

    /**
     * Forgets the commit number that another node has reported for a volume that the cluster no longer uses. It is
     * deleted from the disk with this node's next write batch.
     */
    public void forgetWitnessed(String volumeId) {
        open.sink().witnesses().forget(volumeId);
    }

    /** Queues a write for the committer and returns at once. The result says if it was accepted. */
    public Submitted submit(WriteOp op) {
        return committer.submit(op);
    }

    /** Queues a write without waking the committer, so that writes before {@link #wake} can share a batch. */
    public Submitted queue(WriteOp op) {
        return committer.queue(op);
    }

    /** The records of one Raft group. Call {@link GroupRecords#read} before any other of its methods. */
    public GroupRecords group(int number) {
        return new GroupRecords(this, number);
    }

    /**
     * Queues an operation that must be accepted even when the disk is nearly full; see {@link Committer#submitAnyway}.
     */
    public Submitted submitAnyway(WriteOp op) {
        return committer.submitAnyway(op);
    }

    /** Like {@link #submitAnyway}, but the caller calls {@link #wake}. */
    public Submitted queueAnyway(WriteOp op) {
        return committer.queueAnyway(op);
    }

    /** Visits the entries of a column family in a range; blocks. */
    void each(Family family, byte[] from, byte[] to, RocksStore.Visitor visitor) throws IOException {
        reader.each(family, from, to, visitor);
    }

    /** See {@link Committer#hurry}. */
    public void hurry() {
        committer.hurry();
    }

    /** Wakes the committer, so that it writes the queued operations. */
    public void wake() {
        committer.wake();
    }

    /**
     * The highest commit number known to be synced. The node tells other nodes this number, so that they notice if it
     * later restarts on an old copy of its data.
     */
    public long syncedCommit() {
        return open.sink().syncedNumber();
    }

    /** Looks an object up in memory: memtables and cached blocks. Takes microseconds, and never waits for the disk. */
    public Read get(int slot, int bucket, byte[] key) {
        return reader.getFromMemory(Family.DATA, StoredKey.of(slot, bucket, key));
    }

    /** Looks an object up in memory and files; may wait for the disk. Never returns {@link Read.NeedsIo}. */
    public Read getBlocking(int slot, int bucket, byte[] key) {
        return reader.get(Family.DATA, StoredKey.of(slot, bucket, key));
    }

    /**
     * As {@link #getBlocking}, for several {@link StoredKey}s at once. The answers are in the order of the keys. Once
     * the values are large, the other keys get {@link Read.NeedsIo}, and must be asked for again.
     */
    public List<Read> getAllBlocking(List<byte[]> storedKeys) {
        return timed(() -> reader.getAll(Family.DATA, storedKeys));
    }

    /**
     * The same for keys whose values may have megabytes, which get {@link Read.Large}. It looks them up one by one,
     * because RocksDB reads the blocks of a whole batch before it applies any limit.
     */
    public List<Read> getEachBlocking(List<byte[]> storedKeys) {
        return timed(() -> reader.getEach(Family.DATA, storedKeys));
    }

    private <T> T timed(Supplier<T> reads) {
        readingSinceNanos.put(Thread.currentThread(), System.nanoTime());
        try {
            return reads.get();
        } finally {
            readingSinceNanos.remove(Thread.currentThread());
        }
    }

    /** How long the last sync took, or the age of a running batch of writes or look-ups if that is more. */
    public long latencyMs() {
        long nanos = committer.latencyNanos();
        for (long sinceNanos : readingSinceNanos.values()) {
            nanos = Math.max(nanos, System.nanoTime() - sinceNanos);
        }
        return nanos / 1_000_000;
    }

    /** Has an empty batch synced, so that {@link #latencyMs} is fresh. Returns at once. */
    public void testSync() {
        committer.testSync();
    }

    /** Reads a block from the device, for the same purpose, and returns whether it could. Blocks. */
    public boolean testRead() {
        return timed(() -> DirectRead.touch(open.volume().names().identity()));
    }

    /**
     * Reads one page of the objects in a range of slots; blocks.
     *
     * @param fromSlot start of the range, inclusive
     * @param toSlot end of the range, exclusive; at most {@link StoredKey#SLOTS}
     * @param cursor the cursor that the previous page returned; empty for the first page
     * @param limits the largest size of the page; however small the limits are, they let one entry through
     */
    public Scan scan(int fromSlot, int toSlot, Optional<byte[]> cursor, PageLimits limits) {
        return scan(fromSlot, toSlot, cursor, limits, bucket -> true);
    }

    /** The same for some bucket ids. Each other bucket costs one seek in each slot, however many objects it has. */
    public Scan scan(int fromSlot, int toSlot, Optional<byte[]> cursor, PageLimits limits, IntPredicate buckets) {
        return reader.scan(fromSlot, toSlot, cursor, limits, buckets);
    }

    /**
     * Shows the keys and objects of one bucket id in a slot, in order and from this key on, until the visitor returns
     * false; blocks. It holds one object at a time.
     */
    public void eachObject(int slot, int bucket, byte[] from, BiPredicate<byte[], byte[]> visitor) throws IOException {
        each(
                Family.DATA,
                StoredKey.of(slot, bucket, from),
                StoredKey.of(slot, bucket + 1, new byte[0]),
                at -> visitor.test(StoredKey.key(at.key()), at.value()));
    }

    public StoreHashes tree() {
        return new StoreHashes(this, reader, open.sink().tree());
    }

    /** How many objects a slot range holds, tombstones included; blocks, and takes as long as reading them. */
    public Count count(int fromSlot, int toSlot) {
        return reader.count(fromSlot, toSlot);
    }

    /** Estimates the buckets in the first of these slots that has objects ({@link SlotSample#take}); blocks. */
    public SlotSample.Found sample(SlotRange slots, IntPredicate buckets, int parts, long nowMs) throws IOException {
        return reader.sample(slots, buckets, parts, nowMs);
    }

    /**
     * Stores a named metadata value, such as the bootstrap document. Blocks until it is synced.
     *
     * @throws IOException when it was not written, or when nobody knows whether it was
     */
    public void putMeta(String name, byte[] value) throws IOException {
        commitBlocking("meta \"" + name + '"', new Change.Put(Family.META, metaKey(name), value.clone()));
    }

    /**
     * Reads a named metadata value, such as the bootstrap document, that {@link #putMeta} has stored. Blocks, and never
     * returns {@link Read.NeedsIo}.
     */
    public Read getMeta(String name) {
        return reader.get(Family.META, metaKey(name));
    }

    /**
     * Records that this node has merged, and so has the unsynced writes that a kernel restart may have cost it. The
     * next open can return {@link Recovery.Clean} again. Durable on return.
     */
    public void merged() {
        stand(Completeness.COMPLETE);
    }

    /**
     * Records that acknowledged writes are missing, so that every open returns {@link Recovery.AfterKernelRestart}
     * until {@link #merged}. Durable on return, unless the storage is closed.
     */
    public void oweMerge() {
        stand(Completeness.OWES_MERGE);
    }

    private void stand(Completeness completeness) {
        reading.runIfOpen(() -> open.volume().commit().stand(completeness));
    }

    /** Whether free disk space is below the reserve. Client writes are refused until space is freed. */
    public boolean full() {
        return open.space().full();
    }

    public boolean nearlyFull() {
        return open.space().nearlyFull();
    }

    public Room room() {
        return open.space().room();
    }

    /**
     * The disk failure after which the node must restart, if any. Either a write failed, and no more are accepted, or a
     * read met an I/O error. Neither proves that the files are damaged; the next open checks them.
     */
    public Optional<Throwable> broken() {
        return committer.broken().or(open.damages()::failure);
    }

    /**
     * The first corruption that a read, a flush or a compaction has found. It is also recorded in a file, so the next
     * open reports lost data ({@link Recovery.Amnesia}).
     */
    public Optional<Damage> damage() {
        return open.damages().damage();
    }

    /** Records damage that RocksDB did not notice: an object that does not match its own checksum. */
    public Damage damaged(int slot, int bucket, byte[] key) {
        Damage damage = RocksErrors.damagedObject(StoredKey.of(slot, bucket, key));
        upkeep.giveUp(damage);
        return damage;
    }

    /** Reads every file whole and compares checksums; blocks for as long as that takes. */
    public Optional<Damage> verify() {
        if (reading.enter()) {
            try {
                open.store().verifyChecksums();
            } catch (RocksDBException failure) {
                open.damages().met(failure);
            } finally {
                reading.exit();
            }
        }
        return damage();
    }

    public Upkeep upkeep() {
        return upkeep;
    }

    public Transfers transfers() {
        return transfers;
    }

    /** Statistics of the write batches and syncs so far. Never blocks. */
    public CommitStats commits() {
        return committer.stats();
    }

    /** How many bytes of operations are queued and not yet written. */
    public long queuedBytes() {
        return committer.queuedBytes();
    }

    /** Never waits. While the database stalls, is reopened or is closed, its sizes are those of the last call. */
    public StorageMetrics metrics() {
        // RocksDB may hold its mutex while it waits for the disk.
        if (committer.busyNanos() < STALL_NANOS && reading.tryEnter()) {
            try {
                cacheBytes = open.store().blockCacheUsageBytes();
                liveBytes = open.store().liveDataBytes();
                tableBytes = open.store().tableBytes();
            } catch (RocksDBException unknown) {
                liveBytes = -1;
            } finally {
                reading.exit();
            }
        }
        return new StorageMetrics(
                committer.stats(),
                committer.queuedBytes(),
                open.space().freeBytes(),
                open.space().volumeBytes(),
                cacheBytes,
                liveBytes,
                tableBytes,
                open.space().reserveBytes());
    }

    /** Commits and answers all accepted operations, waits for the reads under way, and releases the data directory. */
    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            committer.close();
            // Closing waits for a running compaction, which can take minutes after shards were deleted. Cancel it, so
            // that the node stops before Kubernetes kills it for taking too long.
            open.store().cancelCompactions();
            reading.close();
            transfers.closeAll();
            if (broken().isEmpty()) {
                open.sink().catchUp();
            }
            open.close();
        }
    }

    private void changeFiles(Gate.Use<IOException> change) throws IOException {
        reading.enterOrThrow();
        try {
            change.run();
        } finally {
            reading.exit();
        }
    }

    void commitBlocking(String what, Change change) throws IOException {
        committer.commitBlocking(change, new AwaitedCommit(what));
    }

    private static byte[] metaKey(String name) {
        return (META_PREFIX + name).getBytes(StandardCharsets.UTF_8);
    }
}
