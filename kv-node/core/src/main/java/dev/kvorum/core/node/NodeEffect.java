package dev.kvorum.core.node;

import dev.kvorum.core.lane.Standing;

/** The actions that {@link NodeMachine} asks of the server or the simulator when the node's state changes. */
public sealed interface NodeEffect {

    /** Report this state of the node to clients and administrators from now on. */
    record Shows(NodeStanding standing) implements NodeEffect {}

    /**
     * Tell the replication state machines on all event loops what they may now do with the node's data, such as
     * answering reads or accepting writes.
     */
    record TellLanes(Standing standing) implements NodeEffect {}

    /**
     * Record on disk that this node has recovered from other replicas the unsynced writes that it may have lost. Then
     * answer with {@link NodeInput.MergeKept}.
     */
    record KeepMerge() implements NodeEffect {}

    /**
     * Tell the cluster's Raft group that this node uses the ring of this epoch for all shards, and has ended every
     * operation begun under an earlier ring.
     */
    record Settled(long epoch) implements NodeEffect {}
}
