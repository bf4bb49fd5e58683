package dev.kvorum.core.node;

import dev.kvorum.core.lane.Standing;

/** What a node's shell (the server or the simulator) must do because of a {@link NodeInput}. */
public sealed interface NodeEffect {

    /** Report this state of the node to clients and administrators from now on. */
    record Shows(NodeStanding standing) implements NodeEffect {}

    /** Tell the replication machines of all lanes (groups of shards) what they may do with their data from now on. */
    record TellLanes(Standing standing) implements NodeEffect {}

    /** Write to disk that the data are complete again, then answer {@link NodeInput.MergeKept}. */
    record KeepMerge() implements NodeEffect {}

    /**
     * Tell the authority (the cluster's Raft group) that all lanes use the ring of this epoch and have ended what they
     * began before.
     */
    record Settled(long epoch) implements NodeEffect {}
}
