package dev.kvorum.core.leader;

import dev.kvorum.core.command.Orphans;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.TransactionAnswer;
import dev.kvorum.core.request.TransactionAnswer.Locked;
import dev.kvorum.core.request.TransactionAnswer.Status;
import dev.kvorum.core.request.TransactionMessage.Lock;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.Ring;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.Hlc;
import dev.kvorum.core.version.KvObject;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** The objects that one attempt has locked and read, and the requests by which it gets more of them (rule T3). */
final class LockedKeys {

    private static final int MAX_KEYS_OF_REQUEST = 1_024;

    /** The size of an answer is not known beforehand, so only so many are awaited at once. */
    private static final int MAX_REQUESTS = 32;

    /** About the heap for the bookkeeping of a key and of a shard. */
    private static final int KEY_BYTES = 128;

    private static final int SHARD_BYTES = 512;

    private static final int LATE_MS = 250;

    /** The attempt's part in one shard. */
    static final class Part {
        final SlotRange slots;
        long stamp;
        boolean wasAsked;

        /** Whether it has keys in the coordinator's slot, and in any other. */
        boolean hasOwnSlot;

        boolean hasOtherSlots;
        private long horizonMs;
        private final List<Key> wanted = new ArrayList<>(2);

        Part(SlotRange slots) {
            this.slots = slots;
        }
    }

    /** The shards as they were at the start. A leader with other slots refuses the attempt. */
    final Ring ring;

    final Map<Integer, Part> parts = new LinkedHashMap<>();
    final Map<Key, KvObject> objects = new HashMap<>();
    final Set<Integer> slots = new HashSet<>();
    long bytes;

    private final Leader leader;
    private final Convoy convoy;
    private final Attempt attempt;
    private final ArrayDeque<Part> toAsk = new ArrayDeque<>();

    /** By their slots, the pages that were read ahead. They may belong to a key that is not locked. */
    private final Map<Integer, List<Key>> readAhead = new HashMap<>(0);

    private int awaited;
    private long begunMs;
    private long begunTime;
    private long latestTime;

    LockedKeys(Leader leader, Convoy convoy, Attempt attempt) {
        this.leader = leader;
        this.convoy = convoy;
        this.attempt = attempt;
        this.ring = leader.here.ring();
    }

    long horizonMs(Key key) {
        return Objects.requireNonNull(parts.get(ring.shardOf(key.slot()))).horizonMs;
    }

    /**
     * Rule T17: whether the last keys came after a wait, or from a shard whose time is ahead. A time to live that the
     * run before has given them may then be over already.
     */
    boolean cameLate() {
        return latestTime > Hlc.plus(begunTime, LATE_MS);
    }

    /** Gets the named keys, and after them those of the likely pages that lie in their slots. */
    void begin(Set<Key> named, List<Key> likely) {
        named.forEach(key -> slots.add(key.slot()));
        List<Key> all = new ArrayList<>(named);
        for (Key page : likely) {
            if (slots.contains(page.slot())) {
                readAhead.computeIfAbsent(page.slot(), _ -> new ArrayList<>()).add(page);
                all.add(page);
            }
        }
        get(all);
    }

    /** Gets these further keys and pages, and then calls {@link Attempt#onLocked}. */
    void add(Set<Key> keys) {
        for (Key key : keys) {
            // Rule T3: its pages may have changed since they were read.
            List<Key> doubtful = Orphans.pageOf(key) == null ? readAhead.remove(key.slot()) : null;
            if (doubtful != null) {
                doubtful.forEach(objects::remove);
            }
        }
        get(keys);
    }

    private void get(Collection<Key> keys) {
        begunMs = leader.here.nowMs();
        begunTime = leader.rounds.nextTime();
        latestTime = begunTime;
        for (Key key : keys) {
            Part part = parts.computeIfAbsent(ring.shardOf(key.slot()), shard -> {
                bytes += SHARD_BYTES;
                return new Part(SlotRange.of(ring, shard));
            });
            if (part.wanted.isEmpty()) {
                toAsk.add(part);
            }
            part.wanted.add(key);
            part.hasOwnSlot |= key.slot() == attempt.id.slot();
            part.hasOtherSlots |= key.slot() != attempt.id.slot();
            slots.add(key.slot());
            bytes += KEY_BYTES + key.bytes().length;
        }
        goOn();
    }

    private void goOn() {
        if (!attempt.onGrown()) {
            return;
        }
        askMore();
        if (awaited == 0 && toAsk.isEmpty()) {
            convoy.members.forEach(job -> job.recorder.onLockWait(leader.here.nowMs() - begunMs));
            attempt.onLocked();
        }
    }

    private void askMore() {
        while (!toAsk.isEmpty() && awaited < MAX_REQUESTS) {
            Part part = toAsk.remove();
            List<Key> keys = List.copyOf(part.wanted.subList(0, Math.min(part.wanted.size(), MAX_KEYS_OF_REQUEST)));
            var lock = new Lock(attempt.id, part.slots, part.stamp, convoy.ageMs, convoy.sharesLocks, keys);
            awaited++;
            part.wasAsked = true;
            attempt.ask(part, lock, reply -> onReply(part, reply));
        }
    }

    private void onReply(Part part, ClientReply reply) {
        awaited--;
        TransactionAnswer answer = reply instanceof ClientReply.Participated it ? it.answer() : null;
        if (answer instanceof Locked locked) {
            take(part, locked);
            goOn();
            return;
        }
        if (answer == Status.PENDING_LONG) {
            convoy.onBehindLong();
        } else if (answer != Status.PENDING) {
            attempt.onRefused(reply);
            return;
        }
        convoy.obstacle = KeyLocks.LOCKED;
        toAsk.add(part);
        askMore();
    }

    private void take(Part part, Locked locked) {
        part.stamp = locked.stamp();
        part.horizonMs = locked.horizonMs();
        leader.rounds.follow(locked.time());
        latestTime = Math.max(latestTime, locked.time());
        for (int at = 0; at < locked.objects().size(); at++) {
            objects.put(part.wanted.get(at), locked.objects().get(at));
            bytes += locked.objects().get(at).aboutBytes();
        }
        part.wanted.subList(0, locked.objects().size()).clear();
        if (!part.wanted.isEmpty()) {
            toAsk.add(part);
        }
    }
}
