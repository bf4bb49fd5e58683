package dev.kvorum.core.replication;

import dev.kvorum.core.command.WriteRules;
import dev.kvorum.core.lane.state.Claim;
import dev.kvorum.core.lane.state.LocalObjects;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.Levels;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.ShardEntry;
import dev.kvorum.core.ring.change.Move;
import dev.kvorum.core.ring.change.Row;
import dev.kvorum.core.version.KvObject;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A client write that this node coordinates, from when it is queued behind other writes of its key until it is
 * answered.
 */
final class WriteOperation extends ClientOperation implements LocalObjects.ClientWrite {

    /** How far the write has got. Only in {@link #ACKING} can any part of it have been stored or sent. */
    enum Phase {
        WAITING,
        TAKING_OVER,
        CONDITION_FAILED,
        ACKING
    }

    final Operation.Write operation;
    Phase phase = Phase.WAITING;

    /**
     * The write under whose id this write's result is stored and replicated; it may be this write itself. Queued writes
     * of one key are applied as a group. Only their final result is stored and sent, under the id of the first.
     */
    WriteOperation lead = this;

    /**
     * The next write of the same key, if it was applied in one batch with this write, directly after it; otherwise
     * null.
     */
    @Nullable
    WriteOperation next;

    /** The object that the key had on this node just before this write was applied. */
    KvObject local = KvObject.ABSENT;

    /** The object to which the write is applied: {@link #local}, merged with what other replicas returned. */
    KvObject base = KvObject.ABSENT;

    /**
     * The time against which this write checked whether the key's previous values had expired. The reply carries it, so
     * that the node which answers the client regards the same values as live.
     */
    long judgedByMs;

    /** The answer, which waits until the object that it rests on is stored. */
    @Nullable
    ClientReply reply;

    long takeOver;

    /**
     * A timestamp taken just before this node reads the key, or agrees on its slot, with other replicas; else 0. An
     * increment gets at least this timestamp, so that it wins over unacknowledged writes of an earlier home that the
     * read missed.
     */
    long askedHlc;

    /**
     * This node's claim to be the shard's home, as of when it accepted this write. If the claim ends before the write
     * is applied, the write starts over.
     */
    @Nullable
    Claim tenure;

    /**
     * Whether {@link #base} contains all writes of the key that earlier homes of the shard acknowledged. If so, this
     * node need not read other replicas before later writes of the key.
     */
    boolean hasTakenOver;

    /**
     * Whether this write goes ahead under a sloppy quorum without having seen all earlier writes of the key. A new home
     * normally reads them from other replicas first, but too few were reachable. Values that the write has not seen are
     * not replaced, and stay as siblings.
     */
    boolean readsTooFew;

    // ---- state of the whole group, kept in its first write

    /**
     * The object to store and replicate. Queued writes of one key are applied as a group; the group's first write keeps
     * here the result of the last.
     */
    KvObject written = KvObject.ABSENT;

    final List<NodeId> acked = new ArrayList<>(3);
    List<Fallbacks.StandIn> standIns = List.of();

    /**
     * Whether this write is durable on this node's own disk. When the shard's replica set changes, other replicas must
     * acknowledge the write again, but this copy still counts towards W.
     */
    boolean isHeldHere;

    /** Whether a timer will send the write again, because a replica had no memory for it. */
    boolean awaitsRetry;

    /** Whether this is a retry that has found its receipt. */
    boolean isRepeated;

    /**
     * The newest epoch of the shard that a replica reported in an acknowledgement. The client is not answered until
     * this node has that ring too, because the quorum must be counted in the newer replica set.
     */
    long countsFromEpoch;

    /** The shard's row when this write was last sent to all replicas. */
    @Nullable
    Row sentUnder;

    /**
     * How many clients still wait for this write to be replicated. It can be more than one, because later writes of the
     * key may be folded into this one and replicated with it.
     */
    int open = 1;

    /**
     * Whether this write, or one applied in a group with it, is a dependent write. If so, only backers count towards W.
     */
    boolean isDependent;

    /**
     * The deadline that replicas are told for this write. If later writes of the key are replicated together with it,
     * this is the latest of all their deadlines.
     */
    long lastDeadlineMs;

    /** The interval of the change log in which the write was sent. */
    long recordedIn;

    WriteOperation(
            long id, Origin origin, ClientRequest request, Operation.Write operation, int shard, long deadlineMs) {
        super(id, origin, request, shard, deadlineMs);
        this.operation = operation;
        this.lastDeadlineMs = deadlineMs;
    }

    /**
     * Lets this write share one disk write and one message per replica with {@code first}, an earlier write of the same
     * key. From now on {@code first} carries the result of both, and the replicas' acknowledgements of it count for
     * this write too.
     *
     * @param object the key's object after this write; it includes the effects of the earlier writes
     */
    void follow(WriteOperation first, KvObject object) {
        lead = first;
        first.written = object;
        first.open++;
        first.lastDeadlineMs = Math.max(first.lastDeadlineMs, deadlineMs);
    }

    /**
     * Whether an acknowledgement from this replica counts towards W. For a dependent write, the replica must have
     * backed this node since the key was read. Otherwise another home may have read the old value there before this
     * write arrived, and two increments would return the same number.
     */
    boolean isFoundOn(NodeId replica) {
        return !isDependent || tenure == null || tenure.isBackedSince(replica, takeOver);
    }

    /**
     * False for a dependent write once this node has resigned as the home. The next home relies on all such writes
     * having arrived before the resignation, and may have given the same number to another increment by now.
     */
    boolean mayBeSentAgain() {
        return !lead.isDependent || lead.tenure == null || !lead.tenure.hasStopped;
    }

    /**
     * Whether this write of a home that has resigned may be sent again to the replicas that have acknowledged it, so
     * that they confirm it in the new epoch. The last barrier of a move awaits only source and target. So it can
     * overtake such a write, which would then fail although nothing else has.
     */
    boolean mayBeConfirmed(Row row) {
        Row former = lead.sentUnder;
        Move move = former == null ? null : former.move();
        return !mayBeSentAgain()
                && former != null
                && move != null
                && move.stage() == Move.Stage.SWITCHING
                && row.isWhole()
                && row.replicas().equals(former.readSet());
    }

    /** Forgets the acknowledgements of other nodes, and returns these nodes. */
    List<NodeId> forgetAcks(NodeId self) {
        List<NodeId> others = acked.stream().filter(node -> !node.equals(self)).toList();
        acked.clear();
        if (isHeldHere) {
            acked.add(self);
        }
        return others;
    }

    /**
     * Whether this write was applied and sent to the replicas under its own id. False for a write that was folded into
     * an earlier write of the same key, and is replicated under that write's id.
     */
    boolean isSent() {
        return phase == Phase.ACKING && lead == this;
    }

    @Override
    public Key key() {
        return request.key();
    }

    /** False for a dependent write. One with an id depends on the key's receipts. */
    boolean isUnconditional() {
        return request.id() == null && WriteRules.isUnconditional(operation);
    }

    Levels levels() {
        return request.levels();
    }

    /** The replicas that hold the write and still belong to the shard. */
    List<NodeId> holders(ShardEntry entry) {
        List<NodeId> holders = new ArrayList<>(3);
        for (NodeId node : acked) {
            if (entry.isReplica(node)) {
                holders.add(node);
            }
        }
        return holders;
    }
}
