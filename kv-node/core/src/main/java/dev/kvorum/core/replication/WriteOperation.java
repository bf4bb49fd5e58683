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

/** A client write that this node coordinates, from the queue of its key to the last acknowledgement. */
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
     * The first write of the group that was applied together with this one; this write itself if it is the first or
     * alone. The result of the group is stored, sent and acknowledged under the id of its lead.
     */
    WriteOperation lead = this;

    /** The next write of the group, which was applied to the result of this one. */
    @Nullable
    WriteOperation next;

    /** The object that the key had on this node when the write's turn came. */
    KvObject local = KvObject.ABSENT;

    /** The object to which the write is applied: {@link #local}, merged with what other replicas returned. */
    KvObject base = KvObject.ABSENT;

    /** The time at which the values of {@link #base} were judged live or expired. */
    long judgedByMs;

    ClientReply.@Nullable Written reply;
    long takeOver;

    /**
     * A timestamp from before the home (write coordinator) asked other replicas for the key; 0 if it knows the key
     * without asking.
     */
    long askedHlc;

    /** The claim under which this node accepted the write as the home. */
    @Nullable
    Claim tenure;

    /**
     * Whether {@link #base} contains everything that was acknowledged before this node took over as home. If so, this
     * node need not ask other replicas before later writes of the key.
     */
    boolean hasTakenOver;

    /**
     * Whether this write to a sloppy bucket proceeds although too few replicas could be read first. Values that it has
     * not seen stay as siblings.
     */
    boolean readsTooFew;

    // ---- state of the whole group, kept in its first write

    /** The object that the last write of the group produced. */
    KvObject written = KvObject.ABSENT;

    final List<NodeId> acked = new ArrayList<>(3);
    List<Fallbacks.StandIn> standIns = List.of();

    /**
     * Whether this node's own copy of the result is durable. It still counts after the shard's replica set has changed.
     */
    boolean isHeldHere;

    /**
     * The newest epoch of the shard in any acknowledgement. No client is answered before this node has reached that
     * epoch.
     */
    long countsFromEpoch;

    /** How many writes of the group are not answered yet. */
    int open = 1;

    /**
     * Whether the result of these writes depends on the value that they replaced. If so, an acknowledgement counts only
     * if its replica accepts this node as the home.
     */
    boolean isDependent;

    /** The latest deadline in the group. */
    long lastDeadlineMs;

    WriteOperation(
            long id, Origin origin, ClientRequest request, Operation.Write operation, int shard, long deadlineMs) {
        super(id, origin, request, shard, deadlineMs);
        this.operation = operation;
        this.lastDeadlineMs = deadlineMs;
    }

    /** Joins the group of {@code first}. As the last write so far, this one determines the result of the group. */
    void follow(WriteOperation first, KvObject object) {
        lead = first;
        first.written = object;
        first.open++;
        first.lastDeadlineMs = Math.max(first.lastDeadlineMs, deadlineMs);
    }

    /**
     * Whether an acknowledgement of this replica proves that the next home will read the write. A replica that does not
     * back this home may have been read by another one before the write reached it.
     */
    boolean isFoundOn(NodeId replica) {
        return !isDependent || tenure == null || tenure.isBackedBy(replica);
    }

    /** Whether replicas are sent and acknowledge this write: it is the first of its group, and has been applied. */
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
