package dev.kvorum.core.lane.state;

import dev.kvorum.core.lane.HashTree;
import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationEffect.Store;
import dev.kvorum.core.lane.ReplicationMessage.Detail;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Renewal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Gives one lane access to this node's current objects. Looks first at objects that are still being written to the
 * disk, then at the store.
 *
 * <p>Modifications of a key run one at a time, in the order in which they arrive. While two objects of a key are being
 * written, the next client write waits until the older one is stored or {@link #release} is called. Writes that come
 * meanwhile can then be applied together and stored once. A read that finds an object still being written waits until
 * it is durable; otherwise a client could see a value that a crash then takes back.
 */
public final class LocalObjects {

    /** A task in the queue of a key. The tasks of one key run one after the other. */
    sealed interface Turn permits Modification, Reach {
        Key key();
    }

    /** A task that reads the object of a key, changes it and stores the result. */
    public sealed interface Modification extends Turn permits ClientWrite, Merge, Sweeper, Task {}

    /** A modification that carries itself out, and ends with that call. */
    public non-sealed interface Task extends Modification {
        void onTurn(KvObject object);

        void onTurnFailed();
    }

    /**
     * Confirms that the tombstone of a dead key is durable, or removes it. Does nothing if the key's object no longer
     * has this digest.
     */
    public record Sweeper(Key key, long digest, long stepId) implements Modification {}

    /** A write of a client that this node coordinates. */
    public non-sealed interface ClientWrite extends Modification {}

    /**
     * A marker in a key's task queue that changes nothing. When it reaches the front, all earlier tasks of the key have
     * run.
     */
    record Reach(Key key, Settling.Milestone milestone) implements Turn {}

    /** Merges an object that came from another replica into the local one, then continues with {@code after}. */
    public record Merge(Key key, KvObject incoming, Durability durability, long deadlineMs, AfterStore after)
            implements Modification {}

    /** A read-only look-up of a key's local object. Each subtype says who waits for the result. */
    public sealed interface Look {
        Key key();

        record ForGather(long gatherId, Key key) implements Look {}

        record ForPeer(NodeId from, long id, Key key, Detail detail, long deadlineMs) implements Look {}

        /** A look-up for hinted handoff: the object found is sent to a replica that has missed a write of this key. */
        record ForHint(NodeId replica, long id, Key key) implements Look {}

        /**
         * A look-up of the key's existing object, for the answer to a conditional write that failed. The client is
         * shown that object, so the look-up waits until it is durable and a crash cannot take it back.
         */
        record ForCondition(long operationId, Key key) implements Look {}
    }

    /** Receives the objects that were read, and hears when an object is durable or could not be written. */
    public interface Listener {
        void onTurn(Modification modification, KvObject object);

        void onTurnFailed(Modification modification);

        void onSeen(Look look, KvObject object);

        void onLookFailed(Look look);

        /** The former object is null if it was not looked up. */
        void onStoring(Key key, @Nullable KvObject former, KvObject object);

        void onDurable(AfterStore after);

        void onNotDurable(AfterStore after);
    }

    private static final class Submitted {
        final Key key;
        final KvObject object;
        final List<AfterStore> afters = new ArrayList<>(1);

        @Nullable
        List<Look> looks;

        /** The previous object of this key, if it was still being written to the disk when this one was submitted. */
        @Nullable
        Submitted former;

        /** The next client write of this key. It waits until this object has reached the disk. */
        @Nullable
        ClientWrite next;

        boolean ended;
        int keptBytes;
        boolean isDeferred;

        Submitted(Key key, KvObject object) {
            this.key = key;
            this.object = object;
        }
    }

    /**
     * So many writes, and as many reads, may wait for a disk that is behind. Nothing else bounds small ones, because
     * they stay here when their requests have timed out, or have been answered by the other replicas.
     */
    public static final int MAX_WAITING = 4_096;

    /**
     * Renewals are written whole while their values take this much memory. The disk's queue sees only their heads, so
     * it would not refuse them before a hung disk has filled the heap.
     */
    private static final int MAX_KEPT_BYTES = 16 << 20;

    /** A disk is behind if it has not finished its work within one or two such intervals. */
    private static final int PROGRESS_INTERVAL_MS = 1_000;

    private final LaneState here;
    private final Listener listener;
    private final LongMap<Submitted> submitted = new LongMap<>();
    private final Map<Key, Submitted> pending = new HashMap<>();
    private final Map<Key, ArrayDeque<Turn>> turns = new LinkedHashMap<>();
    private final ArrayDeque<Turn> ready = new ArrayDeque<>();
    private final LongMap<Modification> loadingTurns = new LongMap<>();
    private final LongMap<Look> loadingLooks = new LongMap<>();
    private final ArrayDeque<Look> refusedLooks = new ArrayDeque<>();
    private long newestUnsynced;
    private long keptBytes;
    private int openTurns;
    private int openAfters;
    private int parkedLooks;
    private long nextCheckMs = Long.MIN_VALUE;
    private long lastIdAtCheck;
    private long lastOverdueId;
    private boolean isDiskBehind;

    public LocalObjects(LaneState here, Listener listener) {
        this.here = here;
        this.listener = listener;
    }

    public int pendingStores() {
        return submitted.size();
    }

    /** Whether further writes of peers must be refused, because too many wait for a slow disk. */
    public boolean isBackedUp() {
        return isTooMany(openTurns + openAfters);
    }

    /** The same for this node's writes as a home. They can succeed without its sync, so they get more room. */
    public boolean isBackedUpForClients() {
        return isTooMany(openTurns + openAfters / 4);
    }

    private boolean isTooMany(int waiting) {
        return isDiskBehind && waiting >= MAX_WAITING;
    }

    /** Whether an object of this key is on its way to the disk. */
    public boolean isStoring(Key key) {
        return pending.containsKey(key);
    }

    /** Whether a store with at most this id has not ended yet. */
    public boolean isStoringUpTo(long lastId) {
        return submitted.anyUpTo(lastId, _ -> true);
    }

    /** Shows the newest object of each key that has one on its way to the disk. */
    public void forEachStoring(BiConsumer<Key, KvObject> visitor) {
        pending.forEach((key, newest) -> visitor.accept(key, newest.object));
    }

    /** Whether a modification of this key is in progress or queued. */
    public boolean isModifying(Key key) {
        return turns.containsKey(key);
    }

    /** The same for any key of this shard. Takes time for each key of the lane that is being modified. */
    public boolean isModifying(int shard) {
        return turns.keySet().stream().anyMatch(key -> here.shardOf(key) == shard);
    }

    public void onTick() {
        here.hashes.readMissing(pending.keySet());
        if (here.nowMs() >= nextCheckMs) {
            nextCheckMs = here.nowMs() + PROGRESS_INTERVAL_MS;
            lastOverdueId = lastIdAtCheck;
            lastIdAtCheck = here.lastId();
        } else if (!isDiskBehind) {
            return;
        }
        isDiskBehind = submitted.anyUpTo(lastOverdueId, _ -> true)
                || loadingTurns.anyUpTo(lastOverdueId, _ -> true)
                || loadingLooks.anyUpTo(lastOverdueId, _ -> true);
    }

    /** Puts the modification into the queue of its key. If the queue is idle, the next {@link #runReady} starts it. */
    public void modify(Modification modification) {
        openTurns++;
        ArrayDeque<Turn> queue = turns.get(modification.key());
        if (queue == null) {
            turns.put(modification.key(), new ArrayDeque<>(0));
            ready.add(modification);
        } else {
            queue.add(modification);
        }
    }

    /**
     * The next task that waits to modify this key, if it is a client write. Null if no task waits, or if the next is of
     * another kind, such as a merge from another replica.
     */
    public @Nullable ClientWrite nextWrite(Key key) {
        return Objects.requireNonNull(turns.get(key)).peek() instanceof ClientWrite next ? next : null;
    }

    /**
     * Removes the client write that {@link #nextWrite} returned from the tasks that wait for this key. The caller
     * applies it together with the key's current write, so that both are stored and replicated only once.
     */
    public void takeNextWrite(Key key) {
        Objects.requireNonNull(turns.get(key)).remove();
        openTurns--;
    }

    /**
     * Lets the next client write of this key start, although earlier ones have not reached this node's disk. Called
     * when the client of the newest write has its answer: an error, or a success based on other replicas'
     * acknowledgements. A slow local disk then does not delay further writes.
     */
    public void release(Key key) {
        Submitted newest = pending.get(key);
        if (newest != null && newest.former != null) {
            end(newest.former);
        }
    }

    /**
     * Starts the client write, if any, that was waiting for the disk write {@code store} of the same key. Called when
     * that disk write has finished or failed, or when {@link #release} ends the wait early.
     */
    private void end(Submitted store) {
        store.ended = true;
        store.former = null;
        if (store.next != null) {
            ready.add(store.next);
            store.next = null;
        }
    }

    /** Begins the modification in progress again, with the object that its key has then. */
    public void restart(Modification modification) {
        ready.add(modification);
    }

    /** Ends the modification in progress on this key, so that the next one in its queue can start. */
    public void finish(Key key) {
        openTurns--;
        ArrayDeque<Turn> queue = Objects.requireNonNull(turns.get(key));
        Turn next = queue.poll();
        if (next == null) {
            turns.remove(key);
        } else {
            ready.add(next);
        }
    }

    /**
     * Starts every modification that has reached the front of its key's queue. Called after each input to the lane.
     * Uses a loop instead of recursion, so that a long queue cannot overflow the stack.
     */
    public void runReady() {
        for (Look refused = refusedLooks.poll(); refused != null; refused = refusedLooks.poll()) {
            listener.onLookFailed(refused);
        }
        for (Turn next = ready.poll(); next != null; next = ready.poll()) {
            switch (next) {
                case Modification modification -> begin(modification);
                case Reach(Key key, Settling.Milestone milestone) -> {
                    milestone.reach();
                    finish(key);
                }
            }
        }
    }

    private void begin(Modification modification) {
        Submitted newest = newest(modification.key());
        Submitted former = newest == null ? null : newest.former;
        if (former != null && !former.ended && modification instanceof ClientWrite write) {
            former.next = write;
        } else if (newest != null) {
            listener.onTurn(modification, newest.object);
        } else {
            long loadId = here.nextId();
            loadingTurns.put(loadId, modification);
            here.emit(new ReplicationEffect.Load(loadId, modification.key()));
        }
    }

    // ---- work begun before the replicas of a shard changed

    /**
     * Queues a marker behind the pending modifications of each key in the shards that {@code round} watches. Once all
     * markers are reached, those modifications have run. That is how a ring change or a sweep learns that earlier
     * writes are over.
     */
    void mark(Settling.Round round) {
        turns.forEach((key, queue) -> {
            if (round.concerns(here.shardOf(key))) {
                queue.add(new Reach(key, round.milestone()));
                openTurns++;
            }
        });
    }

    boolean hasLooks(Settling.Round round, long lastId) {
        return loadingLooks.anyUpTo(lastId, look -> round.concerns(here.shardOf(look.key())));
    }

    boolean hasStores(Settling.Round round, long lastId) {
        return submitted.anyUpTo(lastId, store -> round.concerns(here.shardOf(store.key)));
    }

    public void look(Look look) {
        Submitted newest = newest(look.key());
        if (isTooMany(newest == null ? loadingLooks.size() : parkedLooks)) {
            refusedLooks.add(look);
        } else if (newest == null) {
            long loadId = here.nextId();
            loadingLooks.put(loadId, look);
            here.emit(new ReplicationEffect.Load(loadId, look.key()));
        } else {
            if (newest.looks == null) {
                newest.looks = new ArrayList<>(2);
            }
            newest.looks.add(look);
            parkedLooks++;
            hurry(newest);
        }
    }

    private void hurry(Submitted awaited) {
        if (awaited.isDeferred) {
            awaited.isDeferred = false;
            here.emit(new ReplicationEffect.SyncDeferred());
        }
    }

    /** Hands the object to the disk in place of {@code former}, the key's current one. Returns that effect. */
    public Store store(Key key, KvObject former, KvObject object, Durability durability, AfterStore after) {
        long hashChange = HashTree.change(key, former, object);
        boolean keepsValue = Renewal.holds(former, object)
                && keptBytes < MAX_KEPT_BYTES
                && here.table().has(Feature.RENEWALS);
        var store =
                new Store(here.nextId(), key, object, durability, hashChange, deletedBytes(former, object), keepsValue);
        store(store, former, after);
        return store;
    }

    /** Hands an object to the disk whose change of the hash the caller knows without the former object. */
    public void store(Store store, AfterStore after) {
        store(store, null, after);
    }

    private void store(Store store, @Nullable KvObject former, AfterStore after) {
        Submitted entry = new Submitted(store.key(), store.object());
        entry.keptBytes = store.keepsValue() ? store.object().valueBytes() : 0;
        keptBytes += entry.keptBytes;
        entry.isDeferred = store.durability() == Durability.DEFERRED;
        entry.afters.add(after);
        openAfters++;
        submitted.put(store.storeId(), entry);
        entry.former = pending.put(store.key(), entry);
        if (store.durability() == Durability.OS) {
            newestUnsynced = store.storeId();
        }
        here.hashes.onStoring(store.key().slot(), store.hashChange());
        listener.onStoring(store.key(), former, store.object());
        here.emit(store);
    }

    /** Tells whoever waits for an object that it is not stored. */
    void refuse(AfterStore after) {
        listener.onNotDurable(after);
    }

    /** While the disk has room, further writes make the store compact the values that have only become smaller. */
    private int deletedBytes(KvObject former, KvObject object) {
        if (object.isAbsent()) {
            return former.sizeBytes();
        }
        if (former.aboutBytes() >= Renewal.MIN_BYTES && object.valueBytes() < Renewal.MIN_BYTES) {
            return Math.max(Renewal.MIN_BYTES, former.valueBytes() - object.valueBytes());
        }
        return object.valueBytes() == 0 || here.isDiskFull()
                ? Math.max(0, former.valueBytes() - object.valueBytes())
                : 0;
    }

    /**
     * Makes sure that the key's present object has the given durability, then runs the follow-up action {@code after},
     * such as an acknowledgement. Used when a replica receives a write that it already has: its copy may not be synced
     * yet. The object is written again only if an earlier write to the disk was not synced or failed.
     */
    public void whenDurable(Key key, KvObject object, Durability durability, AfterStore after) {
        if (durability != Durability.OS && newestUnsynced != 0) {
            store(key, object, object, durability, after);
            return;
        }
        Submitted newest = newest(key);
        if (newest == null) {
            here.recorder.onDurable(key, object, after);
            listener.onDurable(after);
        } else {
            newest.afters.add(after);
            openAfters++;
            hurry(newest);
        }
    }

    public void onStored(long storeId) {
        Submitted entry = takeSubmitted(storeId);
        if (entry == null) {
            return;
        }
        if (storeId > newestUnsynced) {
            newestUnsynced = 0;
        }
        pending.remove(entry.key, entry);
        end(entry);
        for (AfterStore after : entry.afters) {
            here.recorder.onDurable(entry.key, entry.object, after);
            listener.onDurable(after);
        }
        if (entry.looks != null) {
            entry.looks.forEach(look -> listener.onSeen(look, entry.object));
        }
    }

    public void onStoreFailed(long storeId) {
        Submitted entry = takeSubmitted(storeId);
        if (entry == null) {
            return;
        }
        if (pending.remove(entry.key, entry)) {
            uncover(entry.key);
        }
        end(entry);
        // The failed write may be readable, yet a crash can remove it. So objects are written again before they are
        // acknowledged as synced, until a later synced write succeeds, which also syncs all earlier ones.
        newestUnsynced = here.nextId();
        here.renewActor();
        here.hashes.onStoreFailed(entry.key.slot());
        entry.afters.forEach(listener::onNotDurable);
        if (entry.looks != null) {
            entry.looks.forEach(this::look);
        }
    }

    private @Nullable Submitted takeSubmitted(long storeId) {
        Submitted entry = submitted.remove(storeId);
        if (entry != null) {
            openAfters -= entry.afters.size();
            keptBytes -= entry.keptBytes;
            parkedLooks -= entry.looks == null ? 0 : entry.looks.size();
        }
        return entry;
    }

    /**
     * Called when the newest object of a key could not be written. If an older object of the key is still being
     * written, it becomes the current one, on which the next modification builds.
     */
    private void uncover(Key key) {
        for (Submitted older : submitted.inOrder()) {
            if (older.key.equals(key)) {
                pending.put(key, older);
            }
        }
    }

    public void onLoaded(long loadId, KvObject object) {
        Look look = loadingLooks.remove(loadId);
        if (look != null) {
            showLoaded(look, object);
            return;
        }
        Modification modification = loadingTurns.remove(loadId);
        if (modification != null) {
            listener.onTurn(modification, object);
        }
    }

    /**
     * Passes an object that was loaded from the store to the read that asked for it. If a write of the key began
     * meanwhile, the store may have returned data that are not synced yet. The read then waits until that write is
     * durable, and gets its object instead.
     */
    private void showLoaded(Look look, KvObject object) {
        if (newest(look.key()) == null) {
            listener.onSeen(look, object);
        } else {
            look(look);
        }
    }

    public void onLoadFailed(long loadId) {
        Look look = loadingLooks.remove(loadId);
        if (look != null) {
            listener.onLookFailed(look);
            return;
        }
        Modification modification = loadingTurns.remove(loadId);
        if (modification != null) {
            listener.onTurnFailed(modification);
        }
    }

    private @Nullable Submitted newest(Key key) {
        return pending.get(key);
    }
}
