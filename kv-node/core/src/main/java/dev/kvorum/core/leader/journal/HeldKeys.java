package dev.kvorum.core.leader.journal;

import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationEffect.Event;
import dev.kvorum.core.lane.ReplicationMessage;
import dev.kvorum.core.lane.ReplicationMessage.Detail;
import dev.kvorum.core.lane.ReplicationMessage.HashedRead;
import dev.kvorum.core.lane.ReplicationMessage.RangeHash;
import dev.kvorum.core.lane.ReplicationMessage.ReadReplica;
import dev.kvorum.core.lane.ReplicationMessage.Scope;
import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.lane.Standing;
import dev.kvorum.core.lane.state.AfterStore;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.lane.state.LocalObjects;
import dev.kvorum.core.lane.state.LongMap;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.KvObject;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The keys that one leader has in memory, and the slots in which its own store is known to lack nothing. */
public final class HeldKeys {

    /** Has pinned a key that is being loaded. */
    public interface Waiter {

        /** This node's copy is read. The messages that ask for the others have this id. */
        void onOwnCopy(Key key, KvObject own, long loadId);

        /** The newest object has grown to this size. Returns whether to keep it in its compact form. */
        boolean onGrown(int moreBytes, int bytes);

        void onLoaded(KvObject own);

        /** The disk could not be read. */
        void onFailed();

        /** Called at each tick. Returns true if it waits no longer, and has unpinned the key. */
        boolean leaves();
    }

    /** No hidden key has this name. A client's key might be in memory all the time, and so never be loaded. */
    private static final byte[] PROBE = "probe".getBytes(StandardCharsets.US_ASCII);

    private final Leadership leadership;
    private final Rounds rounds;
    private final LongMap<Load> loadsOfLane;
    private final Consumer<Held> onLoaded;
    private final LaneState here;
    private final Map<Key, Held> held = new LinkedHashMap<>();
    /** The loads under way. Most keys in {@link #held} may be patched pages, which a tick must not visit. */
    private final Map<Held, Load> loads = new LinkedHashMap<>(0);

    private final BitSet caughtUp = new BitSet();

    /** Loads with lower ids may have seen an object that the disk then refused. */
    private long doubtedUpToId;

    /** The hashes that have ended rule 7 may include the stores up to this id. */
    private long agreedUpToId;

    private @Nullable Held probe;

    /** @param onLoaded gets each loaded key before its waiters do */
    HeldKeys(Leadership leadership, Rounds rounds, LongMap<Load> loadsOfLane, Consumer<Held> onLoaded) {
        this.leadership = leadership;
        this.rounds = rounds;
        this.loadsOfLane = loadsOfLane;
        this.onLoaded = onLoaded;
        this.here = leadership.here;
    }

    public @Nullable Held get(Key key) {
        return held.get(key);
    }

    /** Pins a key that is not held, if the object cache has its newest object. Otherwise returns null. */
    public @Nullable Held pinCached(Key key) {
        boolean mayRead =
                isCaughtUp(key.slot()) && !rounds.adopted.has(key) && !leadership.lane.objects.isModifying(key);
        KvObject object = mayRead ? here.charges.memory().cached(key) : null;
        // After a loss, an object may be ahead of the revision that this run has drawn.
        if (object == null || object.highestHlc() > rounds.decidedTime()) {
            return null;
        }
        Held one = new Held(key);
        one.object = object;
        one.users = 1;
        held.put(key, one);
        return one;
    }

    public List<Held> loaded(Predicate<Key> which) {
        return held.values().stream()
                .filter(one -> which.test(one.key) && one.object != null)
                .toList();
    }

    /** Whether the store may lack the newest object of such a key. */
    public boolean hasUnpublished(Predicate<Key> which) {
        return held.values().stream().anyMatch(one -> one.round != 0 && which.test(one.key));
    }

    /** Waits for a pinned key that has no object yet. Returns the size of the newest object that was found so far. */
    public int await(Held one, Waiter waiter) {
        Load load = load(one);
        load.waiting.add(waiter);
        return load.chargedBytes;
    }

    public boolean isLoading(Held one) {
        return loads.containsKey(one);
    }

    /** Loads a page for its adopted patches, unless that is done. */
    void loadForJournal(Key key) {
        Held one = held.computeIfAbsent(key, Held::new);
        if (one.object == null) {
            one.round = 1;
            load(one);
        }
    }

    /** Keeps a key in memory until {@link #unpin}, and loads it unless that is done or under way. */
    public Held pin(Key key) {
        Held one = held.computeIfAbsent(key, Held::new);
        one.users++;
        return loadIfMissing(one);
    }

    /** Also repeats a load that the disk has failed. */
    Held loadIfMissing(Held one) {
        if (one.object == null) {
            load(one);
        }
        return one;
    }

    public void unpin(Held one) {
        one.users--;
        dropIfUnused(one);
    }

    /** Takes an object that the journal has held since this round in another form. */
    void adopt(StoredObject stored, long round) {
        Held one = held.computeIfAbsent(stored.key(), Held::new);
        one.object = stored.object();
        one.round = round;
        rounds.hold(stored);
    }

    private Load load(Held one) {
        Load load = loads.get(one);
        if (load == null) {
            load = new Load(one);
            loads.put(one, load);
            load.begin();
        }
        return load;
    }

    /** Gives the key a new object in the next round, and returns that round. */
    long change(StoredObject stored, KvObject former) {
        Held one = held.computeIfAbsent(stored.key(), Held::new);
        if (one.round > rounds.sent() && one.object != null) {
            here.emit(new ReplicationEffect.Overwritten(one.key, one.object));
        }
        KvObject replaced = one.object == null ? former : one.object;
        if (!one.key.isHidden() && replaced.hasExpired(here.wallMs())) {
            here.trace(ReplicationEffect.Event.KEY_EXPIRED, leadership.shard);
        }
        one.round = rounds.add(stored, replaced);
        one.object = stored.object();
        return one.round;
    }

    /** The page stays for long, and the note of its stored version would double its memory. */
    void onPatched(Key key) {
        Objects.requireNonNull(held.get(key)).forgetStored();
    }

    void onPublished(StoredObject stored) {
        rounds.adopted.onPublished(stored.key());
        if (rounds.release(stored)) {
            Held one = Objects.requireNonNull(held.get(stored.key()));
            one.round = 0;
            dropIfUnused(one);
        }
    }

    void dropIfUnused(Held one) {
        if (one.users == 0 && one.round == 0) {
            held.remove(one.key);
            Load load = loads.isEmpty() ? null : loads.get(one);
            if (load != null) {
                load.end();
            }
        }
    }

    /** Whether rule 7 has ended for the slot. */
    public boolean isCaughtUp(int slot) {
        return caughtUp.get(slot);
    }

    /** The first slot from this one on for which rule 7 has not ended. It may lie beyond the shard. */
    public int nextBehind(int slot) {
        return caughtUp.nextClearBit(slot);
    }

    public boolean isCaughtUp(SlotRange slots) {
        return nextBehind(slots.first()) >= slots.end();
    }

    public boolean hasStoredAllAgreed() {
        return !leadership.lane.objects.isStoringUpTo(agreedUpToId);
    }

    /** Loads a key in the first of these slots for which rule 7 has not ended, because a load compares the hashes. */
    public void probe(int bucket, SlotRange slots) {
        if (probe == null && !isCaughtUp(slots)) {
            probe = pin(new Key(bucket, PROBE).hiddenIn(nextBehind(slots.first()), PROBE));
        }
    }

    private void onCaughtUp(long loadId, SlotRange slots) {
        if (loadId > doubtedUpToId) {
            caughtUp.set(slots.first(), slots.end());
            agreedUpToId = here.lastId();
        }
    }

    /** The hashes on which replicas agreed include writes that were on their way to the disk. */
    public void onStoreFailed() {
        caughtUp.clear();
        doubtedUpToId = here.nextId();
    }

    void onTick() {
        if (probe != null && !isLoading(probe)) {
            unpin(probe);
            probe = null;
        }
        if (!loads.isEmpty()) {
            List.copyOf(loads.values()).forEach(Load::onTick);
        }
    }

    void end() {
        List.copyOf(loads.values()).forEach(Load::end);
    }

    /**
     * Finds the newest object of a key that is not in the journal (rule 7). It looks up this node's copy and, unless
     * the leader has caught up in the slot, asks the other voters. Enough voters with the same hash of the slot or the
     * shard show that it has.
     */
    final class Load implements LocalObjects.Task {
        private static final int ANSWER_MS = 5_000;

        private final List<Waiter> waiting = new ArrayList<>(1);
        private final Held held;
        private final long id;
        private final Retry retry = new Retry();
        private KvObject own = KvObject.ABSENT;
        private KvObject newest = KvObject.ABSENT;
        private Scope agreed = Scope.SHARD;
        private int chargedBytes;
        private int needed;
        private int answered;
        private boolean hasEnded;
        private boolean isStoring;

        Load(Held held) {
            this.held = held;
            this.id = here.nextId();
        }

        @Override
        public Key key() {
            return held.key;
        }

        void begin() {
            loadsOfLane.put(id, this);
            leadership.lane.objects.modify(this);
        }

        @Override
        public void onTurn(KvObject object) {
            if (hasEnded) {
                return;
            }
            waiting.forEach(waiter -> waiter.onOwnCopy(key(), object, id));
            own = object;
            newest = object;
            charge();
            if (hasEnded) {
                return;
            }
            held.noteStored(object, here.hashes);
            boolean isCaughtUp = isCaughtUp(key().slot());
            needed = isCaughtUp ? 0 : othersToRead();
            if (!isCaughtUp && needed == 0) {
                // Every majority includes this node, as on a standalone one.
                onCaughtUp(id, leadership.slots);
            }
            if (needed == 0) {
                finish();
            } else {
                here.trace(Event.FIRST_READ, leadership.shard);
                retry.begin(here.nowMs());
                ask(here.hashes.isKnown(key().slot()) ? hashedRead() : read());
            }
        }

        int shard() {
            return leadership.shard;
        }

        /** Charges the newest object to those who wait for it. If none of them has the memory, the load ends. */
        private void charge() {
            int moreBytes = Math.max(0, newest.heapBytes() - chargedBytes);
            chargedBytes += moreBytes;
            for (Waiter waiter : waiting) {
                if (waiter.onGrown(moreBytes, chargedBytes)) {
                    newest.forgetEncoded();
                }
            }
        }

        /** A merging node does not count itself: after a recovery by force it may lack whole shards. */
        private int othersToRead() {
            int voters = leadership.majority.toSeeAll();
            return here.standing() == Standing.MERGING
                    ? Math.min(voters, leadership.row.voters().size() - 1)
                    : voters - 1;
        }

        private ReadReplica read() {
            return new ReadReplica(id, leadership.row.epoch(), key(), Detail.OBJECT, ANSWER_MS);
        }

        private HashedRead hashedRead() {
            OptionalLong hash = here.hashes.of(leadership.slots);
            RangeHash shard = hash.isPresent() ? new RangeHash(leadership.slots, hash.getAsLong()) : null;
            return new HashedRead(read(), here.hashes.of(key().slot()), shard);
        }

        private void ask(ReplicationMessage read) {
            for (NodeId voter : leadership.row.voters()) {
                if (!voter.equals(here.self) && (answered & leadership.majority.of(voter)) == 0) {
                    here.send(voter, read);
                }
            }
        }

        @Override
        public void onTurnFailed() {
            if (!hasEnded) {
                end();
                waiting.forEach(Waiter::onFailed);
            }
        }

        /** Takes a voter's object, or {@link KvObject#ABSENT} if it has the same as this node within {@code scope}. */
        void onAnswer(NodeId from, long epoch, KvObject object, Scope scope) {
            if (hasEnded || epoch != leadership.row.epoch()) {
                return;
            }
            answered |= leadership.majority.of(from);
            newest = newest.merge(object);
            agreed = scope.compareTo(agreed) < 0 ? scope : agreed;
            charge();
            if (!hasEnded && Integer.bitCount(answered) == needed) {
                learn();
                finish();
            }
        }

        private void learn() {
            if (agreed != Scope.KEY) {
                onCaughtUp(id, agreed == Scope.SHARD ? leadership.slots : SlotRange.ofSlot(key().slot()));
            } else if (!newest.equals(own) && !here.isDiskFull()) {
                leadership.lane.objects.modify(new LocalObjects.Merge(
                        key(), newest, Durability.FSYNC, Long.MAX_VALUE, new AfterStore.CountLed(id)));
                isStoring = true;
            }
        }

        private void finish() {
            end();
            if (isStoring) {
                // A sweep must wait for this store too (rule 11).
                loadsOfLane.put(id, this);
            }
            // A long run may have changed the key meanwhile.
            held.object = Objects.requireNonNullElse(held.object, newest);
            // After a loss, the adopted time may be too early, and a merge would drop the key's next object.
            leadership.clock.reach(newest.highestHlc());
            onLoaded.accept(held);
            waiting.forEach(waiter -> waiter.onLoaded(own));
        }

        void onTick() {
            waiting.removeIf(Waiter::leaves);
            if (!hasEnded && needed > 0 && retry.fires(here.nowMs())) {
                ask(read());
            }
        }

        void end() {
            hasEnded = true;
            loads.remove(held);
            loadsOfLane.remove(id);
        }
    }
}
