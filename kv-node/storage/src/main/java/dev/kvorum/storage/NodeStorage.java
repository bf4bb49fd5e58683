package dev.kvorum.storage;

import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.storage.commit.Change;
import dev.kvorum.storage.commit.CommitStats;
import dev.kvorum.storage.commit.Committer;
import dev.kvorum.storage.commit.Family;
import dev.kvorum.storage.commit.Gate;
import dev.kvorum.storage.commit.Submitted;
import dev.kvorum.storage.commit.WriteOp;
import dev.kvorum.storage.files.CommitMark;
import dev.kvorum.storage.files.Completeness;
import dev.kvorum.storage.files.Identity;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.rocksdb.RocksDBException;

/**
 * Everything that a node keeps on its disk. {@link #submit} and {@link #get} are for event loops and never wait for the
 * disk. Everything named blocking, the scans, and the values kept by name ({@link #putMeta}) are for worker threads.
 * Every method may be called from any thread at any time, also during and after {@link #close}.
 *
 * <p>A node must neither vote nor acknowledge anything once {@link #broken} or {@link #damage} reports something.
 */
public final class NodeStorage implements AutoCloseable {

    private static final byte META_PREFIX = 'm';

    private final OpenStore open;
    private final VolumeStarted start;
    private final Committer committer;
    private final Gate reading = new Gate();
    private final StoreReader reader;
    private final AtomicBoolean closed = new AtomicBoolean();
    private volatile Arrival arrival;

    NodeStorage(OpenStore open, Arrival arrival, long queueLimitBytes) {
        this.open = open;
        this.arrival = arrival;
        this.reader = new StoreReader(open.store(), open.damages(), reading);
        VolumeFiles volume = open.volume();
        CommitMark mark = volume.commit().mark();
        String volumeId = volume.identity().volumeId();
        this.start = new VolumeStarted(volumeId, volume.boot(), new SecureRandom().nextLong(), mark.synced());
        this.committer = new Committer(open.sink(), open.space(), mark.committed(), queueLimitBytes);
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
     * inside the data directory; an earlier one there is deleted. Nothing in the old store changes but its count of
     * starts. The new store is another volume of the same node, as far as any file still tells the node's id. It
     * remembers which volume it replaced ({@link #arrival}) until {@link #forgetArrival}, also over restarts, which
     * find it {@link Recovery.Clean}.
     *
     * @param verdict what {@link #open} has just returned for this directory
     * @return {@link Recovery.Fresh}, or why not; refused when the directory has changed since
     * @throws IOException when the lock of the directory cannot be released after a failed open
     */
    public static Recovery openAnew(StorageConfig config, Recovery.Amnesia verdict) throws IOException {
        return new Opening(config).openAnew(verdict);
    }

    public Identity identity() {
        return open.volume().identity();
    }

    /** The ids by which other nodes recognise this start of the volume. */
    public VolumeStarted start() {
        return start;
    }

    /** Whether the cluster still has to be told that this volume has replaced another one. */
    public Arrival arrival() {
        return arrival;
    }

    /**
     * Records that the cluster knows of the replacement: {@link #arrival} is {@link Arrival.Kept} from now on. Blocks
     * until that is durable.
     *
     * @throws IOException when it may or may not be durable
     */
    public void forgetArrival() throws IOException {
        commitBlocking("the arrival of the volume", new Change.Delete(Family.META, RocksStore.ARRIVAL_KEY));
        arrival = new Arrival.Kept();
    }

    /**
     * Changes the id of this node to the one by which the cluster knows it. {@link #identity} returns it from now on,
     * also after restarts, and even if one of the volume's files is damaged later. Blocks until that is durable.
     *
     * <p>The node had another volume before, so {@link #arrival} is {@link Arrival.Anew} until {@link #forgetArrival}.
     *
     * @throws IOException when it may or may not be durable
     */
    public void becomeNode(NodeId nodeId) throws IOException {
        arriveAnew();
        changeFiles(() -> open.volume().become(nodeId));
    }

    /** Makes {@link #arrival} an {@link Arrival.Anew} until {@link #forgetArrival}. Blocks until that is durable. */
    public void arriveAnew() throws IOException {
        if (arrival instanceof Arrival.Kept) {
            byte[] unknown = ArrivalRecord.anew(Optional.empty());
            commitBlocking("the arrival of the volume", new Change.Put(Family.META, RocksStore.ARRIVAL_KEY, unknown));
            arrival = new Arrival.Anew(Optional.empty());
        }
    }

    /**
     * Records that, by what other nodes know, this volume has lost data or is an old copy. {@link #damage} reports it
     * at once, and the next open returns {@link Recovery.Amnesia} with this reason. Blocks until that is durable.
     *
     * @throws IOException when it may or may not be durable
     */
    public void forsake(String why) throws IOException {
        changeFiles(() -> open.damages().heard(new Damage(StoreFiles.STORE, why)));
    }

    /**
     * Notes the number of the last synced batch that another node's volume has shown. If that volume later shows a
     * lower number, it is an old copy. The highest number is stored with the next batch that is written anyway. Takes
     * nanoseconds, so it can be called for every frame.
     *
     * @param volumeId 32 hex digits, of a volume that belongs to the cluster
     */
    public void witness(String volumeId, long syncedCommit) {
        open.sink().witnesses().saw(volumeId, syncedCommit);
    }

    /**
     * The highest number of a synced batch that another node's volume has ever shown, also before restarts; 0 for none.
     */
    public long witnessed(String volumeId) {
        return open.sink().witnesses().highest(volumeId);
    }

    /**
     * Forgets the number that {@link #witness} noted for a volume, because the cluster has given that volume up. The
     * number is deleted with the next batch.
     */
    public void forgetWitnessed(String volumeId) {
        open.sink().witnesses().forget(volumeId);
    }

    /** Queues an operation for the committer and returns at once. The result says whether it was accepted. */
    public Submitted submit(WriteOp op) {
        return committer.submit(op);
    }

    /** Queues an operation as {@link #submit} does, to be written together with others at the next {@link #wake}. */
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

    /** Visits the entries of a column family in a range; blocks. */
    void each(Family family, byte[] from, byte[] to, RocksStore.Visitor visitor) throws IOException {
        reader.each(family, from, to, visitor);
    }

    /** Makes the committer's thread write what was queued. */
    public void wake() {
        committer.wake();
    }

    /**
     * Number of the last batch known to be synced. Other nodes are told of it, so that they can recognise an old copy.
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
     * One page of the objects in a slot range; blocks.
     *
     * @param fromSlot first slot
     * @param toSlot first slot behind the range, at most {@link StoredKey#SLOTS}
     * @param cursor of the page before; empty for the first page
     * @param limits at least one entry is returned, however small they are
     */
    public Scan scan(int fromSlot, int toSlot, Optional<byte[]> cursor, PageLimits limits) {
        return reader.scan(fromSlot, toSlot, cursor, limits);
    }

    public StoreHashes tree() {
        return new StoreHashes(this, reader, open.sink().tree());
    }

    /** How many objects a slot range holds, tombstones included; blocks, and takes as long as reading them. */
    public Count count(int fromSlot, int toSlot) {
        return reader.count(fromSlot, toSlot);
    }

    /**
     * Keeps a value of the server's own, such as the bootstrap document, under a name. Blocks until it is synced.
     *
     * @throws IOException when it was not written, or when nobody knows whether it was
     */
    public void putMeta(String name, byte[] value) throws IOException {
        commitBlocking("meta \"" + name + '"', new Change.Put(Family.META, metaKey(name), value.clone()));
    }

    /** A value that {@link #putMeta} kept; blocks. Never returns {@link Read.NeedsIo}. */
    public Read getMeta(String name) {
        return reader.get(Family.META, metaKey(name));
    }

    /**
     * Records that this node has merged from other replicas what it may have lost to a kernel restart. The next open
     * can be {@link Recovery.Clean} again. Durable on return.
     */
    public void merged() {
        if (reading.enter()) {
            try {
                open.volume().commit().stand(Completeness.COMPLETE);
            } finally {
                reading.exit();
            }
        }
    }

    /** Whether the volume has less free space than its reserve. Writes are refused until space was freed. */
    public boolean full() {
        return open.space().full();
    }

    /**
     * The failure after which only a restart helps: a write failed, and this storage accepts no more of them, or the
     * disk did not answer a read. Neither proves that the volume is damaged; the next open checks it.
     */
    public Optional<Throwable> broken() {
        return committer.broken().or(open.damages()::failure);
    }

    /**
     * The first damage that a read, a flush or a compaction has found: bytes that are not what was written. It is
     * recorded, so the next open returns {@link Recovery.Amnesia}.
     */
    public Optional<Damage> damage() {
        return open.damages().damage();
    }

    /** Records damage that RocksDB did not notice: an object that does not match its own checksum. */
    public Damage damaged(int slot, int bucket, byte[] key) {
        String place = "%d/%d/%s".formatted(slot, bucket, HexFormat.of().formatHex(key));
        Damage damage = new Damage(StoreFiles.ROCKSDB, "the object " + place + " does not match its checksum");
        if (reading.enter()) {
            try {
                open.damages().meet(damage);
            } finally {
                reading.exit();
            }
        }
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
        return new Upkeep(open, reading);
    }

    /** What the committer has done so far; never waits for anything. */
    public CommitStats commits() {
        return committer.stats();
    }

    /** How many bytes of operations wait for the committer. */
    public long queuedBytes() {
        return committer.queuedBytes();
    }

    public StorageMetrics metrics() {
        long cacheBytes = 0;
        long liveBytes = 0;
        if (reading.enter()) {
            try {
                cacheBytes = open.store().blockCacheUsageBytes();
                liveBytes = open.store().liveDataBytes();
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
                liveBytes);
    }

    /** Commits and answers all accepted operations, waits for the reads under way, and releases the data directory. */
    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            committer.close();
            // Freeing the space of moved shards can take minutes, and Kubernetes would kill a node that waited for it.
            open.store().cancelCompactions();
            reading.close();
            if (broken().isEmpty()) {
                open.sink().catchUp();
            }
            open.close();
        }
    }

    private interface FileChange {
        void make() throws IOException;
    }

    private void changeFiles(FileChange change) throws IOException {
        if (!reading.enter()) {
            throw new IOException("the storage is closed");
        }
        try {
            change.make();
        } finally {
            reading.exit();
        }
    }

    private void commitBlocking(String what, Change change) throws IOException {
        AwaitedCommit awaited = new AwaitedCommit(what);
        awaited.await(committer.submitAnyway(new WriteOp(change, Durability.FSYNC, 0, awaited)));
    }

    private static byte[] metaKey(String name) {
        byte[] text = name.getBytes(StandardCharsets.UTF_8);
        byte[] key = new byte[text.length + 1];
        key[0] = META_PREFIX;
        System.arraycopy(text, 0, key, 1, text.length);
        return key;
    }
}
