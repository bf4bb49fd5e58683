package dev.kvorum.core.leader;

import dev.kvorum.core.lane.ReplicationEffect.Event;
import dev.kvorum.core.lane.ReplicationMessage;
import dev.kvorum.core.lane.ReplicationMessage.Detail;
import dev.kvorum.core.lane.ReplicationMessage.HashedRead;
import dev.kvorum.core.lane.ReplicationMessage.RangeHash;
import dev.kvorum.core.lane.ReplicationMessage.ReadReplica;
import dev.kvorum.core.lane.ReplicationMessage.Scope;
import dev.kvorum.core.lane.Standing;
import dev.kvorum.core.lane.state.AfterStore;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.lane.state.LocalObjects;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.KvObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;

/**
 * Finds the newest object of a key that is not in the journal (rule 7). It looks up this node's copy and, unless the
 * leader has caught up in the slot, asks the other voters. Enough voters with the same hash of the slot or the shard
 * show that it has.
 */
final class KeyLoad implements LocalObjects.Task {
    private static final int ANSWER_MS = 5_000;

    /** A request that has loaded more keeps its further objects in their compact form. */
    private static final int COMPACT_FROM_BYTES = 2 << 20;

    final Leader leader;
    final List<LeaderRequest> waiting = new ArrayList<>(1);
    private final LaneState here;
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

    KeyLoad(Leader leader, Held held) {
        this.leader = leader;
        this.here = leader.here;
        this.held = held;
        this.id = here.nextId();
    }

    @Override
    public Key key() {
        return held.key;
    }

    void begin() {
        leader.shared.loads.put(id, this);
        leader.shared.objects.modify(this);
    }

    @Override
    public void onTurn(KvObject object) {
        if (hasEnded) {
            return;
        }
        record(object);
        own = object;
        newest = object;
        charge();
        if (hasEnded) {
            return;
        }
        held.noteStored(object, here.hashes);
        boolean isCaughtUp = leader.keys.isCaughtUp(key().slot());
        needed = isCaughtUp ? 0 : othersToRead();
        if (!isCaughtUp && needed == 0) {
            // Every majority includes this node, as on a standalone one.
            leader.keys.onCaughtUp(id, leader.slots);
        }
        if (needed == 0) {
            finish();
        } else {
            here.trace(Event.FIRST_READ, leader.shard);
            retry.begin(here.nowMs());
            ask(here.hashes.isKnown(key().slot()) ? hashedRead() : read());
        }
    }

    void join(LeaderRequest job) {
        waiting.add(job);
        job.missing++;
        job.loadedBytes += chargedBytes;
    }

    /** Charges the newest object to the requests that wait for it. If none of them has the memory, the load ends. */
    private void charge() {
        int moreBytes = Math.max(0, newest.heapBytes() - chargedBytes);
        chargedBytes += moreBytes;
        for (LeaderRequest job : waiting) {
            job.loadedBytes += moreBytes;
            if (leader.keys.charge(job, chargedBytes) && job.loadedBytes > COMPACT_FROM_BYTES) {
                newest.forgetEncoded();
            }
        }
    }

    /** A merging node does not count itself: after a recovery by force it may lack whole shards. */
    private int othersToRead() {
        int voters = leader.majority.toSeeAll();
        return here.standing() == Standing.MERGING
                ? Math.min(voters, leader.row.voters().size() - 1)
                : voters - 1;
    }

    /** An explanation shows the look-up of a request's first key. */
    private void record(KvObject object) {
        if (here.explanations.isIdle()) {
            return;
        }
        for (LeaderRequest job : waiting) {
            if (job.call.request().key().equals(key())) {
                job.recorder.onOwn(object);
                job.recorder.follow(id);
            }
        }
    }

    private ReadReplica read() {
        return new ReadReplica(id, leader.row.epoch(), key(), Detail.OBJECT, ANSWER_MS);
    }

    private HashedRead hashedRead() {
        OptionalLong hash = here.hashes.of(leader.slots);
        RangeHash shard = hash.isPresent() ? new RangeHash(leader.slots, hash.getAsLong()) : null;
        return new HashedRead(read(), here.hashes.of(key().slot()), shard);
    }

    private void ask(ReplicationMessage read) {
        for (NodeId voter : leader.row.voters()) {
            if (!voter.equals(here.self) && (answered & leader.majority.of(voter)) == 0) {
                here.send(voter, read);
            }
        }
    }

    @Override
    public void onTurnFailed() {
        if (!hasEnded) {
            end();
            for (LeaderRequest job : waiting) {
                if (!job.isAnswered()) {
                    job.call.answer(Failed.notApplied(
                            ErrorCode.QUORUM_UNAVAILABLE, "the shard's leader could not read the key from its disk"));
                }
                leader.keys.release(job);
            }
        }
    }

    /** Takes a voter's object, or {@link KvObject#ABSENT} if it has the same as this node within {@code scope}. */
    void onAnswer(NodeId from, long epoch, KvObject object, Scope scope) {
        if (hasEnded || epoch != leader.row.epoch()) {
            return;
        }
        answered |= leader.majority.of(from);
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
            leader.keys.onCaughtUp(id, agreed == Scope.SHARD ? leader.slots : SlotRange.ofSlot(key().slot()));
        } else if (!newest.equals(own) && !here.isDiskFull()) {
            leader.shared.objects.modify(new LocalObjects.Merge(
                    key(), newest, Durability.FSYNC, Long.MAX_VALUE, new AfterStore.CountLed(id)));
            isStoring = true;
        }
    }

    private void finish() {
        end();
        if (isStoring) {
            // A sweep must wait for this store too (rule 11).
            leader.shared.loads.put(id, this);
        }
        // A long run may have changed the key meanwhile.
        held.object = Objects.requireNonNullElse(held.object, newest);
        // After a loss, the adopted time may be too early, and a merge would drop the key's next object.
        leader.rounds.reach(newest.highestHlc());
        leader.adopted.onLoaded(held);
        leader.onProgress();
        for (LeaderRequest job : waiting) {
            job.recorder.onOwn(own);
            job.missing--;
            leader.keys.holdMore(job);
            if (job.missing == 0) {
                leader.run(job);
            }
        }
    }

    void onTick() {
        waiting.stream().filter(LeaderRequest::isAnswered).forEach(leader.keys::release);
        waiting.removeIf(LeaderRequest::isAnswered);
        if (!hasEnded && needed > 0 && retry.fires(here.nowMs())) {
            ask(read());
        }
    }

    void end() {
        hasEnded = true;
        held.load = null;
        leader.keys.loads.remove(this);
        leader.shared.loads.remove(id);
    }
}
