package dev.kvorum.core.replication;

import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.version.KvObject;
import java.util.ArrayList;
import java.util.List;

/** A client read that this node coordinates. */
final class ReadOperation extends ClientOperation {

    /** How far the read has got. */
    enum Phase {
        GATHERING,
        WAITING_FOR_REPAIR,
        REPAIRING
    }

    Phase phase = Phase.GATHERING;
    KvObject merged = KvObject.ABSENT;

    /** Whether it has its object, and waits for time to run its command on it. */
    boolean isDeferred;

    /**
     * Whether the client's context is so old that the writes in it may have been deleted, and their tombstones removed.
     * Possibly no replica knows those writes any more, so the read does not insist on finding them.
     */
    boolean isContextOld;

    /** Replicas that are known to hold {@link #merged}, the merge of all answers to this read. */
    final List<NodeId> holders = new ArrayList<>(3);

    /** Replicas that are to store {@link #merged} as read repair, and have not acknowledged it yet. */
    final List<NodeId> repairing = new ArrayList<>(3);

    ReadOperation(long id, Origin origin, ClientRequest request, int shard, long deadlineMs) {
        super(id, origin, request, shard, deadlineMs);
    }

    /** A deferred read needs nothing more of other replicas. */
    @Override
    boolean isAnswered() {
        return isDeferred || super.isAnswered();
    }
}
