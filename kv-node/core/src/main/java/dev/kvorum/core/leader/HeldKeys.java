package dev.kvorum.core.leader;

import dev.kvorum.core.command.Effort;
import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.KvObject;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The keys that one leader has in memory, and the slots in which its own store is known to lack nothing. */
final class HeldKeys {
    private static final int FIRST_LOADS = 16;

    /** What a run takes from the object cache is charged only afterwards. */
    private static final int MAX_CACHED_BYTES = 1 << 20;

    /** A request whose keys take more heap reads them on a worker thread, one at a time. */
    private static final int MAX_BRIEF_BYTES = 12 << 20;

    private final Leader leader;
    private final Map<Key, Held> held = new LinkedHashMap<>();
    /** The loads under way. Most keys in {@link #held} may be patched pages, which a tick must not visit. */
    final Set<KeyLoad> loads = new LinkedHashSet<>(0);

    private final BitSet caughtUp = new BitSet();

    /** Loads with lower ids may have seen an object that the disk then refused. */
    private long doubtedUpToId;

    HeldKeys(Leader leader) {
        this.leader = leader;
    }

    @Nullable
    Held get(Key key) {
        return held.get(key);
    }

    /** The key's object, which the request has then seen; null if it is not loaded. */
    @Nullable
    KvObject show(LeaderRequest job, Key key) {

        Held one = held.get(key);
        if (one == null) {
            return holdCached(job, key);
        }
        job.round = Math.max(job.round, one.round);
        return one.object;
    }

    /** Spares the request a load and another run. Without this, each page on a path through a tree would cost both. */
    private @Nullable KvObject holdCached(LeaderRequest job, Key key) {
        boolean mayRead = isCaughtUp(key.slot())
                && job.loadedBytes < MAX_CACHED_BYTES
                && !leader.adopted.has(key)
                && !leader.shared.objects.isModifying(key);
        KvObject object = mayRead ? leader.here.charges.memory().cached(key) : null;
        // After a loss, an object may be ahead of the revision that this run has drawn.
        if (object == null || object.highestHlc() > leader.rounds.decidedTime()) {
            return null;
        }
        Held one = new Held(key);
        one.object = object;
        one.users = 1;
        held.put(key, one);
        job.keys.add(one);
        job.loadedBytes += object.heapBytes();
        return object;
    }

    /** The loaded objects of the request's slot, which it has then seen. */
    Map<Key, KvObject> showSlot(LeaderRequest job) {
        Map<Key, KvObject> objects = new HashMap<>();
        int slot = job.call.request().key().slot();
        for (Held one : held.values()) {
            if (one.key.slot() == slot && one.object != null) {
                objects.put(one.key, one.object);
                job.round = Math.max(job.round, one.round);
            }
        }
        return objects;
    }

    /** Loads the keys that a run has lacked. */
    void load(LeaderRequest job, List<Key> missing) {
        job.lacking = missing;
        job.asked = 0;
        holdMore(job);
    }

    /** Keeps the key in memory for the request, and loads it if need be. */
    void hold(LeaderRequest job, Key key) {
        Held one = held.computeIfAbsent(key, Held::new);
        one.users++;
        job.keys.add(one);
        if (one.object == null) {
            load(one).join(job);
        } else {
            job.loadedBytes += one.object.heapBytes();
            job.recorder.onOwn(one.object);
        }
    }

    /** Loads a page for its adopted patches, unless that is done. */
    void loadForJournal(Key key) {
        Held one = held.computeIfAbsent(key, Held::new);
        if (one.object == null) {
            one.round = 1;
            load(one);
        }
    }

    /** Keeps a key in memory for the leader itself, and loads it unless that is done or under way. */
    Held pin(Key key, @Nullable Held pinned) {
        Held one = pinned != null ? pinned : held.computeIfAbsent(key, Held::new);
        one.users += pinned == null ? 1 : 0;
        if (one.object == null) {
            load(one);
        }
        return one;
    }

    void unpin(Held one) {
        one.users--;
        dropIfUnused(one);
    }

    /** Takes an object that the journal has held since this round in another form. */
    void adopt(StoredObject stored, long round) {
        Held one = held.computeIfAbsent(stored.key(), Held::new);
        one.object = stored.object();
        one.round = round;
        leader.rounds.hold(stored);
    }

    private KeyLoad load(Held one) {
        KeyLoad load = one.load;
        if (load == null) {
            load = new KeyLoad(leader, one);
            one.load = load;
            loads.add(load);
            load.begin();
        }
        return load;
    }

    /**
     * Loads further keys that the request lacks: a few at first, and twice as many with each round. So little is loaded
     * in vain if the values prove too large for the memory that is free.
     */
    void holdMore(LeaderRequest job) {
        while (job.asked < job.lacking.size()
                && 2 * job.missing < FIRST_LOADS + job.keys.size()
                && !job.isAnswered()
                && !job.hasLoadedEnough()) {
            hold(job, job.lacking.get(job.asked++));
        }
    }

    /** Charges the request's keys. Without memory it lets them go, sends the request to wait, and returns false. */
    boolean charge(LeaderRequest job, long lastBytes) {
        if (job.isLong && !job.isAnswered() && leader.longRuns.restartsToSpill(job)) {
            return false;
        }
        if (!job.isAnswered()
                && job.keys.size() > 1
                && job.branch == null
                && job.loadedBytes > (job.isLong ? leader.longRuns.maxMemoryBytes() : MAX_BRIEF_BYTES)) {
            onTooLarge(job);
            return false;
        }
        boolean fits = job.holdKeys(lastBytes);
        if (!fits) {
            crowdOut(job);
        }
        return fits;
    }

    private void onTooLarge(LeaderRequest job) {
        if (job.isLong) {
            release(job);
            job.call.answer(leader.longRuns.tooLargeForNow());
        } else {
            leader.longRuns.add(job);
        }
    }

    void crowdOut(LeaderRequest job) {
        release(job);
        if (job.isLong) {
            LongRuns.allowWaitForMemory(job);
        }
        job.call.answer(Effort.CROWDED);
    }

    void release(LeaderRequest job) {
        for (Held one : job.keys) {
            one.users--;
            dropIfUnused(one);
        }
        job.keys.clear();
    }

    /** Gives the key a new object in the next round, and returns that round. */
    long change(StoredObject stored, KvObject former) {
        Held one = held.computeIfAbsent(stored.key(), Held::new);
        if (one.round > leader.rounds.sent() && one.object != null) {
            leader.here.emit(new ReplicationEffect.Overwritten(one.key, one.object));
        }
        KvObject replaced = one.object == null ? former : one.object;
        if (!one.key.isHidden() && replaced.hasExpired(leader.here.wallMs())) {
            leader.here.trace(ReplicationEffect.Event.KEY_EXPIRED, leader.shard);
        }
        one.round = leader.rounds.add(stored, replaced);
        one.object = stored.object();
        return one.round;
    }

    /** The page stays for long, and the note of its stored version would double its memory. */
    void onPatched(Key key) {
        Objects.requireNonNull(held.get(key)).forgetStored();
    }

    void onPublished(StoredObject stored) {
        if (leader.rounds.release(stored)) {
            Held one = Objects.requireNonNull(held.get(stored.key()));
            one.round = 0;
            dropIfUnused(one);
        }
    }

    void dropIfUnused(Held one) {
        if (one.users == 0 && one.round == 0) {
            held.remove(one.key);
            if (one.load != null) {
                one.load.end();
            }
        }
    }

    /** Whether rule 7 has ended for the slot. */
    boolean isCaughtUp(int slot) {
        return caughtUp.get(slot);
    }

    void onCaughtUp(long loadId, SlotRange slots) {
        if (loadId > doubtedUpToId) {
            caughtUp.set(slots.first(), slots.end());
        }
    }

    /** The hashes on which replicas agreed include writes that were on their way to the disk. */
    void onStoreFailed() {
        caughtUp.clear();
        doubtedUpToId = leader.here.nextId();
        leader.longRuns.onStoreFailed();
    }

    void onTick() {
        if (!loads.isEmpty()) {
            List.copyOf(loads).forEach(KeyLoad::onTick);
        }
    }

    void end() {
        for (KeyLoad load : List.copyOf(loads)) {
            load.end();
            load.waiting.stream().filter(job -> !job.isAnswered()).forEach(job -> job.call.routeAnew());
        }
    }
}
