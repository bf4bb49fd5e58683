package dev.kvorum.server.data;

import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationInput;
import dev.kvorum.core.lane.ReplicationInput.HashesRead;
import dev.kvorum.core.lane.ReplicationInput.LoadFailed;
import dev.kvorum.core.lane.ReplicationInput.Loaded;
import dev.kvorum.core.lane.ReplicationInput.Rehashed;
import dev.kvorum.core.lane.ReplicationInput.Room;
import dev.kvorum.core.lane.ReplicationInput.ScanFailed;
import dev.kvorum.core.lane.ReplicationInput.Scanned;
import dev.kvorum.core.lane.ReplicationInput.StoreFailed;
import dev.kvorum.core.lane.ReplicationMessage.End;
import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.lane.state.memory.NodeMemory;
import dev.kvorum.core.request.Explanation.Source;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.BucketTraits;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Renewal;
import dev.kvorum.core.wire.MalformedException;
import dev.kvorum.server.data.LookUps.Miss;
import dev.kvorum.server.thread.Contexts;
import dev.kvorum.server.thread.Workers;
import dev.kvorum.storage.NodeStorage;
import dev.kvorum.storage.PageLimits;
import dev.kvorum.storage.Read;
import dev.kvorum.storage.Scan;
import dev.kvorum.storage.cache.ObjectCache;
import dev.kvorum.storage.commit.Change;
import dev.kvorum.storage.commit.Submitted;
import dev.kvorum.storage.commit.WriteOp;
import dev.kvorum.storage.rocks.StoredKey;
import io.vertx.core.Vertx;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads and writes objects for the lanes of one event loop, through the loop's object cache and {@link NodeStorage}.
 */
final class StoreAccess {
    private static final Logger LOG = LoggerFactory.getLogger(StoreAccess.class);

    /**
     * Limits a page of a shard's objects to 256 objects and 1 MiB, because it is sent to another node in one frame of
     * at most 16 MiB. A single object may be larger than 1 MiB.
     */
    private static final PageLimits PAGE = new PageLimits(256, 1 << 20);

    /** A cache may hold many tombstones for each value, and they are not passed on. */
    private static final PageLimits PAGE_OF_VALUES = new PageLimits(2_048, 1 << 20);

    /** A lane charges an object only after the step that asked for it, and one step can ask for thousands. */
    private static final int MAX_BURST_BYTES = 1 << 20;

    private static final int SMALL_BYTES = 16 << 10;
    private static final int SMALL_DISCOUNT = 16;

    private final Vertx vertx;
    private final NodeStorage storage;
    private final ObjectCache cache;
    private final Loop loop;

    private final LookUpThreads lookUpThreads;
    private final LookUps lookUps;
    final NoteAccess notes;
    final Pins pins;
    private final ArrayDeque<ReplicationEffect.Load> deferred = new ArrayDeque<>();

    /** The numbers of the buckets that allow values of megabytes. */
    private final BitSet largeBuckets = new BitSet();

    private final ScanTurns scans;
    private long burstBytes;
    private boolean isBurstDue;
    private boolean waking;

    /** What is found within {@link #load} was in memory, because the event loop never waits for the disk. */
    private Source source = Source.DISK;

    /**
     * Whether a write was refused in this turn of the event loop. Its lane hears of that within the turn, but may first
     * build another object on the refused one. Storing that would leave a wrong hash in the tree.
     */
    private boolean refusing;

    StoreAccess(Vertx vertx, NodeStorage storage, ObjectCache cache, Loop loop) {
        this.vertx = vertx;
        this.storage = storage;
        this.cache = cache;
        this.loop = loop;
        this.lookUpThreads = new LookUpThreads(loop.context(), storage);
        this.lookUps = new LookUps(lookUpThreads, this::onRead);
        this.notes = new NoteAccess(vertx, storage, loop, this::wakeSoon);
        this.pins = new Pins(vertx, storage, loop);
        this.scans = new ScanTurns(loop::areLinksBusy, task -> vertx.setTimer(ScanTurns.REST_MS, rested -> task.run()));
    }

    void adopt(List<BucketSettings> buckets) {
        for (int number = 0; number < buckets.size(); number++) {
            largeBuckets.set(number, buckets.get(number).maxPairBytes() > BucketTraits.MAX_PAIR_BYTES);
        }
    }

    void close() {
        lookUpThreads.close();
    }

    /**
     * Queues a write, and puts the object into the cache. The committer is woken only once per iteration of the event
     * loop, so that all writes of that iteration share one sync.
     */
    void submit(ReplicationEffect.Store write) {
        byte[] key = stored(write.key());
        byte[] value = write.object().encode();
        Change change = changeOf(write, key, value);
        if (refusing
                || storage.queue(new WriteOp(change, write.durability(), write.storeId(), loop))
                        != Submitted.ACCEPTED) {
            refusing = true;
            wakeSoon();
            loop.take(new StoreFailed(write.storeId()));
            return;
        }
        cache.put(key, value);
        if (write.deletedBytes() > 0) {
            storage.upkeep().onDeleted(write.deletedBytes());
        }
        wakeSoon();
    }

    private static Change changeOf(ReplicationEffect.Store write, byte[] key, byte[] value) {
        if (write.keepsValue()) {
            return new Change.PutHead(key, Renewal.head(value, write.object().valueBytes()), write.hashChange());
        }
        Change change = write.object().isAbsent()
                ? new Change.DeleteObject(key, write.hashChange())
                : new Change.PutObject(key, value, write.hashChange());
        return write.deletedBytes() >= Renewal.MIN_BYTES && value.length < Renewal.MIN_BYTES
                ? new Change.Together(List.of(change, new Change.DeleteHead(key)))
                : change;
    }

    void syncDeferred() {
        storage.hurry();
        wakeSoon();
    }

    void drop(ReplicationEffect.Drop drop) {
        new SlotDeletion(drop, cache, loop).begin(storage);
    }

    private void wakeSoon() {
        if (!waking) {
            waking = true;
            loop.context().runOnContext(turnEnds -> wake());
        }
    }

    private void wake() {
        waking = false;
        refusing = false;
        storage.wake();
    }

    /**
     * Clears the object cache after a failed write. The cache already holds the new values, which may not have reached
     * the disk.
     */
    void onWritesFailed() {
        cache.clear();
    }

    void load(long loadId, Key key) {
        if (burstBytes < MAX_BURST_BYTES && deferred.isEmpty()) {
            lookUp(loadId, key);
            return;
        }
        deferred.add(new ReplicationEffect.Load(loadId, key));
        if (!isBurstDue) {
            loadDeferredSoon();
        }
    }

    /** See {@link NodeMemory#cached}. */
    @Nullable
    KvObject cached(Key key) {
        byte[] value = cache.getIfAtMost(stored(key), NodeMemory.SMALL_BYTES);
        try {
            return value == null ? null : KvObject.decode(value);
        } catch (MalformedException reportedByTheLoad) {
            return null;
        }
    }

    private void loadDeferredSoon() {
        isBurstDue = true;
        Contexts.afterSockets(loop.context(), this::loadDeferred);
    }

    /**
     * Here each object is charged before the next is loaded, so small ones count less. If they waited for further
     * turns, their reads would be hedged, and fetch the objects from other replicas.
     */
    private void loadDeferred() {
        burstBytes = 0;
        while (burstBytes < MAX_BURST_BYTES && !deferred.isEmpty()) {
            ReplicationEffect.Load load = deferred.remove();
            long beforeBytes = burstBytes;
            lookUp(load.loadId(), load.key());
            long bytes = burstBytes - beforeBytes;
            burstBytes = beforeBytes + (bytes <= SMALL_BYTES ? bytes / SMALL_DISCOUNT : bytes);
        }
        isBurstDue = false;
        if (!deferred.isEmpty()) {
            loadDeferredSoon();
        }
    }

    private void lookUp(long loadId, Key key) {
        byte[] stored = stored(key);
        byte[] cached = cache.get(stored);
        source = Source.MEMORY;
        if (cached == null) {
            lookUps.begin(new Miss(loadId, key, stored, cache.ticket(stored), largeBuckets.get(key.baseBucket())));
        } else {
            loaded(loadId, cached);
        }
        source = Source.DISK;
    }

    private void onRead(Miss miss, Read read) {
        switch (read) {
            case Read.Found(byte[] value) -> onFound(miss, value);
            case Read.Absent() -> loop.take(new Loaded(miss.loadId(), KvObject.ABSENT, source));
            case Read.Damaged _, Read.NeedsIo _, Read.Large _ -> loadFailed(miss.loadId());
            case Read.Closed() -> loop.take(new LoadFailed(miss.loadId()));
        }
    }

    /**
     * Verifies the checksum of an object that was read from the store, and caches the object. A mismatch is reported as
     * damage, even though RocksDB noticed nothing.
     */
    private void onFound(Miss miss, byte[] value) {
        if (KvObject.isIntact(value)) {
            cache.fill(miss.storedKey(), value, miss.ticket());
            loaded(miss.loadId(), value);
        } else {
            storage.damaged(miss.key().slot(), miss.key().bucket(), miss.key().bytes());
            loadFailed(miss.loadId());
        }
    }

    /**
     * Decodes a stored object and hands it to its lane. A damaged object is reported as a failed read, because
     * reporting the key as absent would hide the loss.
     */
    private void loaded(long loadId, byte[] value) {
        burstBytes += value.length;
        KvObject object;
        try {
            object = KvObject.decode(value);
        } catch (MalformedException damaged) {
            LOG.error("a stored object is damaged: {}", damaged.getMessage());
            loadFailed(loadId);
            return;
        }
        loop.take(new Loaded(loadId, object, source));
    }

    private void loadFailed(long loadId) {
        loop.take(new LoadFailed(loadId));
        loop.onStoreTrouble();
    }

    private static byte[] stored(Key key) {
        return StoredKey.of(key.slot(), key.bucket(), key.bytes());
    }

    HashesRead hashes(ReplicationEffect.ReadHashes read) {
        return new HashesRead(read.id(), storage.tree().hashes(read.ranges()));
    }

    void rehash(ReplicationEffect.Rehash rehash, Consumer<ReplicationInput> out) {
        Workers.call(vertx, () -> storage.tree().rehash(rehash.slots()).orElseThrow())
                .onSuccess(bytes -> out.accept(new Rehashed(rehash.id(), bytes)))
                .onFailure(failed -> out.accept(new ScanFailed(rehash.id())));
    }

    void scan(ReplicationEffect.Scan scan, Consumer<ReplicationInput> out) {
        if (largeBuckets.isEmpty()) {
            readPage(scan, out);
            return;
        }
        scans.add(() -> readPage(scan, page -> {
            scans.onEnded(page instanceof Scanned read ? StoredObject.sizeBytes(read.objects()) : 0);
            out.accept(page);
        }));
    }

    private void readPage(ReplicationEffect.Scan scan, Consumer<ReplicationInput> out) {
        Workers.call(vertx, () -> page(scan))
                .onSuccess(out::accept)
                .onFailure(failed -> out.accept(new ScanFailed(scan.scanId())));
    }

    private ReplicationInput page(ReplicationEffect.Scan scan) {
        BitSet deleted = scan.deletedBuckets();
        Integer only = scan.onlyBucket();
        Scan page = storage.scan(
                scan.slots().first(),
                scan.slots().end(),
                cursor(scan.after()),
                scan.skipsTombstones() ? PAGE_OF_VALUES : PAGE,
                bucket -> (deleted == null || deleted.get(Key.baseOf(bucket)))
                        && (only == null || Key.covers(only, bucket)));
        if (deleted != null && page instanceof Scan.Page found) {
            found.entries().forEach(entry -> storage.upkeep().onPurged(entry.key().length + entry.value().length));
        }
        return switch (page) {
            case Scan.Page(List<Scan.Entry> entries, var cursor) ->
                areIntact(entries)
                        ? new Scanned(
                                scan.scanId(),
                                scan.skipsTombstones() ? values(entries) : objects(entries),
                                cursor == null ? End.LAST : End.MORE)
                        : new ScanFailed(scan.scanId());
            case Scan.Damaged ignored -> new ScanFailed(scan.scanId());
            case Scan.Closed() -> new ScanFailed(scan.scanId());
        };
    }

    private static Optional<byte[]> cursor(@Nullable Key after) {
        return after == null ? Optional.empty() : Optional.of(stored(after));
    }

    private boolean areIntact(List<Scan.Entry> entries) {
        for (Scan.Entry entry : entries) {
            if (!KvObject.isIntact(entry.value())) {
                storage.damaged(entry.slot(), entry.bucket(), entry.key());
                return false;
            }
        }
        return true;
    }

    /** Leaves out the tombstones, except a last one, behind which the next page begins. */
    private static List<StoredObject> values(List<Scan.Entry> entries) {
        List<StoredObject> objects = objects(entries);
        if (!objects.isEmpty()) {
            objects.subList(0, objects.size() - 1)
                    .removeIf(stored -> stored.object().live(0).isEmpty());
        }
        return objects;
    }

    private static List<StoredObject> objects(List<Scan.Entry> entries) {
        List<StoredObject> objects = new ArrayList<>(entries.size());
        for (Scan.Entry entry : entries) {
            objects.add(new StoredObject(new Key(entry.bucket(), entry.key()), KvObject.decode(entry.value())));
        }
        return objects;
    }

    ObjectCache cache() {
        return cache;
    }

    Room room() {
        return storage.room();
    }

    /** Whether any thread of this node has found damaged data in the store, or met a failure of the disk. */
    boolean isBroken() {
        return storage.damage().isPresent() || storage.broken().isPresent();
    }

    long syncedCommit() {
        return storage.syncedCommit();
    }
}
