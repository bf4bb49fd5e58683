package dev.kvorum.core.leader;

import dev.kvorum.core.command.Effort;
import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.KvObject;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The keys that one leader has in memory, and the slots in which its own store is known to lack nothing. */
final class HeldKeys {
    private static final int FIRST_LOADS = 16;

    private final Leader leader;
    private final Map<Key, Held> held = new LinkedHashMap<>();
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
        leader.precedence.onShown(job, key);
        Held one = held.get(key);
        if (one == null) {
            return null;
        }
        job.round = Math.max(job.round, one.round);
        return one.object;
    }

    /** Keeps the key in memory for the request, and loads it if need be. */
    void hold(LeaderRequest job, Key key) {
        Held one = held.computeIfAbsent(key, Held::new);
        one.users++;
        job.keys.add(one);
        if (one.object == null) {
            if (one.load == null) {
                one.load = new KeyLoad(leader, one);
                one.load.begin();
            }
            one.load.join(job);
        } else {
            job.loadedBytes += one.object.heapBytes();
            job.recorder.onOwn(one.object);
        }
    }

    /**
     * Loads further keys that the request lacks: a few at first, and twice as many with each round. So little is loaded
     * in vain if the values prove too large for the memory that is free.
     */
    void holdMore(LeaderRequest job) {
        while (job.asked < job.lacking.size() && 2 * job.missing < FIRST_LOADS + job.keys.size() && !job.isAnswered()) {
            hold(job, job.lacking.get(job.asked++));
        }
    }

    /** Charges the request's keys. Without memory it lets them go, sends the request to wait, and returns false. */
    boolean charge(LeaderRequest job, long lastBytes) {
        boolean fits = job.holdKeys(lastBytes);
        if (!fits) {
            crowdOut(job);
        }
        return fits;
    }

    void crowdOut(LeaderRequest job) {
        release(job);
        job.call.answer(Effort.CROWDED);
    }

    void release(LeaderRequest job) {
        for (Held one : job.keys) {
            one.users--;
            dropIfUnused(one);
        }
        job.keys.clear();
        leader.precedence.onReleased(job);
    }

    void releaseExcept(LeaderRequest job, Set<Key> needed) {
        for (Held one : job.keys) {
            if (!needed.contains(one.key)) {
                job.loadedBytes -= one.object == null ? 0 : one.object.heapBytes();
                one.users--;
                dropIfUnused(one);
            }
        }
        job.keys.removeIf(one -> !needed.contains(one.key));
    }

    /** Gives the key a new object in the next round, and returns that round. */
    long change(StoredObject stored) {
        Held one = held.computeIfAbsent(stored.key(), Held::new);
        if (one.round > leader.rounds.sent() && one.object != null) {
            leader.here.emit(new ReplicationEffect.Overwritten(one.key, one.object));
        }
        one.object = stored.object();
        one.round = leader.rounds.add(stored);
        return one.round;
    }

    void onPublished(StoredObject stored) {
        if (leader.rounds.trim(stored)) {
            Held one = Objects.requireNonNull(held.get(stored.key()));
            one.round = 0;
            dropIfUnused(one);
        }
    }

    private void dropIfUnused(Held one) {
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
    }

    void onTick() {
        if (!held.isEmpty()) {
            loads().forEach(KeyLoad::onTick);
        }
    }

    void end() {
        for (KeyLoad load : loads()) {
            load.end();
            load.waiting.forEach(job -> job.call.routeAnew());
        }
    }

    private List<KeyLoad> loads() {
        List<KeyLoad> loads = new ArrayList<>();
        for (Held one : held.values()) {
            if (one.load != null) {
                loads.add(one.load);
            }
        }
        return loads;
    }
}
