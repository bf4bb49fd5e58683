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

    /**
     * Whether the client's context is so old that its writes may have been deleted and their tombstones removed.
     * Possibly no replica covers it any more, so the read does not wait for one that does.
     */
    boolean isContextOld;

    /** Replicas that hold the object {@link #merged}. */
    final List<NodeId> holders = new ArrayList<>(3);

    /** Replicas that were sent the object {@link #merged} and have not answered. */
    final List<NodeId> repairing = new ArrayList<>(3);

    ReadOperation(long id, Origin origin, ClientRequest request, int shard, long deadlineMs) {
        super(id, origin, request, shard, deadlineMs);
    }
}
