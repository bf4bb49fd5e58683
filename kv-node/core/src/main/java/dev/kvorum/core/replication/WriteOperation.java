package dev.kvorum.core.replication;

import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.Levels;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.ShardEntry;
import dev.kvorum.core.shard.Claim;
import dev.kvorum.core.shard.LocalObjects;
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
     * Queued writes of one key are applied as a group, and only the final result is stored and replicated. This is the
     * group's first write, whose id those messages carry; it may be this write itself.
     */
    WriteOperation lead = this;

    /** When queued writes of one key are applied as a group: the write that was applied to the result of this one. */
    @Nullable
    WriteOperation next;

    /** The object that the key had on this node just before this write was applied. */
    KvObject local = KvObject.ABSENT;

    /** The object to which the write is applied: {@link #local}, merged with what other replicas returned. */
    KvObject base = KvObject.ABSENT;

    /** The time at which the values of {@link #base} were judged live or expired. */
    long judgedByMs;

    ClientReply.@Nullable Written reply;
    long takeOver;

    /**
     * A timestamp taken just before this node reads the key from other replicas; an increment gets at least this
     * timestamp. It is 0 if the node already knows the key's newest value.
     */
    long askedHlc;

    /**
     * The period as the shard's write coordinator in which this node accepted the write. If that period ends before the
     * write is applied, the write starts over.
     */
    @Nullable
    Claim tenure;

    /**
     * Whether {@link #base} contains all writes of the key that earlier coordinators of the shard acknowledged. If so,
     * this node need not read other replicas before later writes of the key.
     */
    boolean hasTakenOver;

    /**
     * Whether this write goes ahead under a sloppy quorum, although too few replicas could be read first. Values that
     * it has not seen are not replaced, and stay as concurrent values.
     */
    boolean readsTooFew;

    // ---- state of the whole group, kept in its first write

    /**
     * The object to store and replicate: the result of this write, or of the last one that was applied in a group with
     * it.
     */
    KvObject written = KvObject.ABSENT;

    final List<NodeId> acked = new ArrayList<>(3);
    List<Fallbacks.StandIn> standIns = List.of();

    /**
     * Whether this node's own copy of the result is durable. It still counts after the shard's replica set has changed.
     */
    boolean isHeldHere;

    /**
     * The newest epoch of the shard that a replica reported in an acknowledgement. The client is not answered until
     * this node has that ring too, because the quorum must be counted in the newer replica set.
     */
    long countsFromEpoch;

    /** Of the writes that were applied as a group with this one, itself included: how many are not answered yet. */
    int open = 1;

    /**
     * Whether this write, or one applied in a group with it, depends on the value that it replaced, as an increment
     * does. If so, only replicas that accept this node as the write coordinator count towards W.
     */
    boolean isDependent;

    /** The latest deadline among this write and those that were applied in a group with it. */
    long lastDeadlineMs;

    WriteOperation(
            long id, Origin origin, ClientRequest request, Operation.Write operation, int shard, long deadlineMs) {
        super(id, origin, request, shard, deadlineMs);
        this.operation = operation;
        this.lastDeadlineMs = deadlineMs;
    }

    /**
     * Adds this write to the group of writes of its key that are stored and replicated under the id of {@code first}.
     * This write's result, {@code object}, replaces the group's result so far.
     */
    void follow(WriteOperation first, KvObject object) {
        lead = first;
        first.written = object;
        first.open++;
        first.lastDeadlineMs = Math.max(first.lastDeadlineMs, deadlineMs);
    }

    /**
     * Whether an acknowledgement of this replica counts towards W. For a write such as an increment, the replica must
     * accept this node as the write coordinator. Otherwise a new coordinator may have read the replica before the write
     * arrived, and computed the same number.
     */
    boolean isFoundOn(NodeId replica) {
        return !isDependent || tenure == null || tenure.isBackedBy(replica);
    }

    /**
     * Whether this write was applied and sent to the replicas under its own id. Of writes that are applied as a group,
     * only the first is.
     */
    boolean isSent() {
        return phase == Phase.ACKING && lead == this;
    }

    @Override
    public Key key() {
        return request.key();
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
