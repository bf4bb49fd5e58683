package dev.kvorum.core.leader.journal;

import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.KvObject;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** What one leader's journal holds: the unpublished objects, and the rounds that brought them (rules 5 and 19). */
final class Rounds {

    private static final int MAX_IN_FLIGHT = 2;

    final JournalRoom room;
    final AdoptedPatches adopted;

    private final Leadership leadership;
    private final Map<Key, StoredObject> unpublished = new LinkedHashMap<>();
    private final ArrayDeque<Round> inFlight = new ArrayDeque<>(MAX_IN_FLIGHT);

    /** The decided rounds from the first that is not fully published. */
    private final ArrayDeque<Round> retained = new ArrayDeque<>(MAX_IN_FLIGHT);

    private Round next = new Round(1);
    private long decided;
    private long decidedTime;

    private boolean isWanted;

    /** Whether a client may be waiting for the next round. */
    private boolean isUrgent;

    Rounds(Leadership leadership) {
        this.leadership = leadership;
        this.adopted = new AdoptedPatches(leadership.lane);
        this.room = new JournalRoom(leadership.here, leadership.lane.room);
    }

    /** The number of the last round that was proposed. */
    long sent() {
        return next.number - 1;
    }

    Round next() {
        return next;
    }

    /** Rule 3. */
    boolean hasDecided() {
        return decided > 0;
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

    /** Asks for another round, and returns its number. */
    long want() {
        isWanted = true;
        isUrgent = true;
        leadership.becomeDue();
        return next.number;
    }

    /** Lets the code ask for a round whose sync may be deferred, unless anything else wants that round too. */
    void withoutHurry(Runnable changes) {
        boolean wasUrgent = isUrgent;
        changes.run();
        isUrgent = wasUrgent || !leadership.here.table().has(Feature.DEFERRED_SYNCS);
    }

    /** A client waits for this round, which was asked for earlier. */
    void hurry(long round) {
        if (round == next.number) {
            want();
        } else if (round > decided) {
            leadership.hurry();
        }
    }

    /** Puts the object, which replaces {@code former}, into the next round, and returns its number. */
    long add(StoredObject stored, KvObject former) {
        Round.Change earlier = next.changes.putIfAbsent(stored.key(), new Round.Change(stored, former));
        long more = sizeOf(stored) - (earlier == null ? 0 : sizeOf(earlier.stored));
        if (earlier != null) {
            earlier.stored = stored;
            earlier.isInIntent = false;
        }
        next.bytes += more;
        room.count(0, more);
        hold(stored);
        return want();
    }

    /** The key's change in the next round comes from an intent. */
    void onCommitted(Key key) {
        Objects.requireNonNull(next.changes.get(key)).isInIntent = true;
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

    boolean isNewest(StoredObject stored) {
        return stored.equals(unpublished.get(stored.key()));
    }

    boolean holdsAtMost(int objects) {
        return unpublished.size() <= objects;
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

    boolean isEmpty() {
        return unpublished.isEmpty() && adopted.isEmpty() && published() == sent();
    }

    boolean isWanted() {
        return isWanted;
    }

    boolean isNextUrgent() {
        return isUrgent;
    }

    /** A deferred round leaves the last place to an urgent one, which takes it along. */
    boolean isNextDue() {
        return isWanted && inFlight.size() < (isUrgent ? MAX_IN_FLIGHT : 1);
    }

    /** Returns the next round for its proposal. Further changes go into the one after it. */
    Round closeNext() {
        Round round = next;
        next = new Round(round.number + 1);
        isWanted = false;
        isUrgent = false;
        round.time = leadership.clock.time();
        round.unpublished = round.changes.size();
        return round;
    }

    /** Returns the objects for a whole round, which replaces all earlier ones at the replicas. */
    List<StoredObject> repeatAll() {
        retained.forEach(earlier -> resize(earlier, 0));
        inFlight.forEach(earlier -> resize(earlier, 0));
        return new ArrayList<>(unpublished.values());
    }

    void resize(Round round, long bytes) {
        room.count(0, bytes - round.bytes);
        round.bytes = bytes;
    }

    void onSent(Round round) {
        inFlight.add(round);
    }

    boolean hasInFlightUpTo(long number) {
        return !inFlight.isEmpty() && inFlight.element().number <= number;
    }

    /** Returns the oldest round in flight, which a majority has synced. */
    Round decideOldest() {
        Round round = inFlight.remove();
        decided = round.number;
        decidedTime = round.time;
        retained.add(round);
        trim();
        return round;
    }

    void end() {
        adopted.end();
        room.count(-room.heldBytes(), 0);
        room.countRecords(-room.recordBytes());
        room.countReplies(-room.replyBytes());
        retained.forEach(this::uncount);
        inFlight.forEach(this::uncount);
        uncount(next);
    }
}
