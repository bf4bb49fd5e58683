package dev.kvorum.core.leader;

import dev.kvorum.core.lane.Journal;
import dev.kvorum.core.lane.PartialRound;
import dev.kvorum.core.lane.Patch;
import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.version.Hlc;
import dev.kvorum.core.version.KvObject;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The journal and the time of one leader, and the rounds in which it gets them decided (rules 5, 9 and 19). */
final class Rounds {

    private static final int MAX_IN_FLIGHT = 2;

    /** Replicas drop published objects with the next round. If no write causes one for so long, it is empty. */
    private static final int TRIM_AFTER_MS = 500;

    /** A larger journal is emptied at once, because the replicas keep it in memory. */
    private static final int TRIM_AT_ONCE_BYTES = 64 << 10;

    /** A shard that is further behind another goes on from that one's time. */
    private static final int MAX_BEHIND_MS = 100;

    final JournalRoom room;

    private final Leader leader;
    private final LaneState here;
    private final Followers followers;
    private final Map<Key, StoredObject> unpublished = new LinkedHashMap<>();
    private final ArrayDeque<Round> inFlight = new ArrayDeque<>(MAX_IN_FLIGHT);

    /** The decided rounds from the first that is not fully published. */
    private final ArrayDeque<Round> retained = new ArrayDeque<>(MAX_IN_FLIGHT);

    private Round next = new Round(1);
    private long sentMs;
    private long sentBytes;
    private long sentRecordBytes;
    private boolean hasSentRecords;
    private long decided;
    private long decidedTime;
    private long time;

    /** The time without what {@link #follow} has added. */
    private long ownTime;

    private long timedMs;
    private boolean isWanted;

    Rounds(Leader leader) {
        this.leader = leader;
        this.here = leader.here;
        this.timedMs = here.nowMs();
        this.room = new JournalRoom(here, leader.shared.room);
        this.followers = leader.followers;
    }

    /** The number of the last round that was proposed. */
    long sent() {
        return next.number - 1;
    }

    long decided() {
        return decided;
    }

    /** All changes up to this round are published. */
    long published() {
        return retained.isEmpty() ? decided : retained.element().number - 1;
    }

    long decidedTime() {
        return decidedTime;
    }

    void reach(long timestamp) {
        if (timestamp > time) {
            time = timestamp;
            ownTime = timestamp;
            timedMs = here.nowMs();
        }
    }

    /**
     * Rule T17: reaches another shard's time. After a small step it waits there for its own. If it ran on at once, two
     * shards would drive each other ahead by the rounding of their clocks.
     */
    void follow(long timestamp) {
        nextTime();
        if (timestamp > Hlc.plus(ownTime, MAX_BEHIND_MS)) {
            reach(timestamp);
        }
        time = Math.max(time, timestamp);
    }

    /**
     * Rule 9: advances the shard's time, and returns it. If a wrong clock has left it ahead, it runs on a little slower
     * than the clock. Were it to stand still, no lock would expire until the clock had caught up.
     */
    long nextTime() {
        ownTime += Hlc.plus(0, here.nowMs() - timedMs) / 16 * 15;
        timedMs = here.nowMs();
        ownTime = Hlc.next(here.wallMs(), Math.max(ownTime, here.horizons.leastHlc(leader.shard)));
        time = Math.max(ownTime, time + 1);
        return time;
    }

    /** Asks for another round, and returns its number. */
    long want() {
        isWanted = true;
        leader.becomeDue();
        return next.number;
    }

    /** Puts the object, which replaces {@code former}, into the next round, and returns its number. */
    long add(StoredObject stored, KvObject former) {
        Round.Change earlier = next.changes.putIfAbsent(stored.key(), new Round.Change(stored, former));
        long more = sizeOf(stored) - (earlier == null ? 0 : sizeOf(earlier.stored));
        if (earlier != null) {
            earlier.stored = stored;
        }
        next.bytes += more;
        room.count(0, more);
        hold(stored);
        return want();
    }

    /** The next round commits a staged change with these objects. */
    void addStaged(List<StoredObject> objects) {
        next.staged = Stream.concat(next.staged.stream(), Stream.of(objects)).toList();
    }

    /** Notes the key's newest unpublished object. */
    void hold(StoredObject stored) {
        StoredObject former = unpublished.put(stored.key(), stored);
        room.count(sizeOf(stored) - (former == null ? 0 : sizeOf(former)), 0);
    }

    boolean holds(Key key) {
        return unpublished.containsKey(key);
    }

    /** Forgets a published object. Returns false if its key has a newer one. */
    boolean release(StoredObject stored) {
        boolean isNewest = unpublished.remove(stored.key(), stored);
        room.count(isNewest ? -sizeOf(stored) : 0, 0);
        return isNewest;
    }

    /** One change of the round is published, or will be with an earlier change of its key. */
    void onSettled(Round round) {
        round.unpublished--;
        trim();
    }

    private void trim() {
        while (!retained.isEmpty() && retained.element().unpublished == 0) {
            uncount(retained.remove());
        }
    }

    private void uncount(Round round) {
        room.count(0, -round.bytes);
    }

    static long sizeOf(StoredObject stored) {
        return (long) stored.key().bytes().length + stored.object().aboutBytes();
    }

    void proposeIfWanted() {
        if (isWanted && inFlight.size() < MAX_IN_FLIGHT) {
            propose();
        }
    }

    void propose() {
        Round round = next;
        next = new Round(round.number + 1);
        isWanted = false;
        round.time = time;
        round.senders = leader.completions.forRound();
        round.unpublished = round.changes.size();
        boolean mayBePartial = round.number > 1 && here.table().has(Feature.PARTIAL_ROUNDS);
        List<Patch> patches = mayBePartial ? patches(round) : leader.adopted.patchesFor(round);
        if (mayBePartial && (!patches.isEmpty() || !isWorthRepeating(round))) {
            proposePart(round, patches);
        } else {
            proposeWhole(round, patches);
        }
        inFlight.add(round);
        sentMs = here.nowMs();
        sentBytes = room.journalBytes();
        sentRecordBytes = leader.completions.bytes();
        hasSentRecords = !round.senders.isEmpty();
    }

    private List<Patch> patches(Round round) {
        List<Patch> patches = new ArrayList<>(0);
        round.changes.forEach((key, change) -> {
            Patch patch = Patch.between(key, change.former, change.stored.object());
            if (patch != null) {
                patches.add(patch);
                change.isPatch = true;
                leader.keys.onPatched(key);
            }
            change.former = KvObject.ABSENT;
        });
        return patches;
    }

    private boolean isWorthRepeating(Round round) {
        return room.heldBytes() - round.bytes <= room.repeatedBytes() && leader.adopted.isEmpty();
    }

    private void proposePart(Round round, List<Patch> patches) {
        List<StoredObject> objects = new ArrayList<>(round.changes.size() - patches.size());
        for (Round.Change change : round.changes.values()) {
            if (!change.isPatch) {
                objects.add(change.stored);
            }
        }
        var changes = new Journal(leader.term, round.number, time, objects, List.of(), round.senders, patches);
        PartialRound part = PartialRound.of(changes, published());
        resize(round, part.changes().length);
        followers.propose(part);
    }

    private void proposeWhole(Round round, List<Patch> patches) {
        List<Journal.Ancestor> ancestors = round.number == 1 ? leader.election.ancestors() : List.of();
        List<StoredObject> objects = new ArrayList<>(unpublished.values());
        retained.forEach(earlier -> resize(earlier, 0));
        inFlight.forEach(earlier -> resize(earlier, 0));
        resize(round, room.heldBytes() + (patches.isEmpty() ? 0 : leader.adopted.sizeBytes()));
        followers.propose(new Journal(leader.term, round.number, time, objects, ancestors, round.senders, patches));
    }

    private void resize(Round round, long bytes) {
        room.count(0, bytes - round.bytes);
        round.bytes = bytes;
    }

    void onAccepted(NodeId from, long number) {
        int holders = followers.onAccepted(from, number);
        while (!inFlight.isEmpty() && inFlight.element().number <= number && leader.majority.isEnough(holders)) {
            Round round = inFlight.remove();
            Collection<Round.Change> changes = round.changes.values();
            round.changes = Collections.emptyMap();
            decided = round.number;
            decidedTime = round.time;
            retained.add(round);
            trim();
            leader.completions.onDecided(round.senders, leader.majority.achieved(holders));
            round.senders = List.of();
            leader.onDecided(round, changes, leader.majority.achieved(holders));
            if (isWanted) {
                leader.becomeDue();
            }
        }
    }

    void onTick() {
        boolean hasShrunk = sentBytes > 0 || (hasSentRecords && leader.completions.isEmpty());
        long freedBytes = sentBytes + (leader.completions.isEmpty() ? sentRecordBytes : 0);
        boolean isEmpty = unpublished.isEmpty() && leader.adopted.isEmpty() && published() == sent();
        if (hasShrunk && isEmpty && (freedBytes > TRIM_AT_ONCE_BYTES || here.nowMs() - sentMs >= TRIM_AFTER_MS)) {
            want();
        }
        followers.onTick();
    }

    void end() {
        room.count(-room.heldBytes(), 0);
        room.countRecords(-room.recordBytes());
        room.countReplies(-room.replyBytes());
        retained.forEach(this::uncount);
        inFlight.forEach(this::uncount);
        uncount(next);
    }
}
