package dev.kvorum.core.node;

import dev.kvorum.core.lane.Standing;

/** The effects of {@link NodeMachine}. */
public sealed interface NodeEffect {

    /** Report this state of the node to clients and administrators from now on. */
    record Shows(NodeStanding standing) implements NodeEffect {}

    /** Tell the lanes on all event loops the node's new standing. */
    record TellLanes(Standing standing) implements NodeEffect {}

    /**
     * Record on disk that this node has merged from other replicas the unsynced writes that it may have lost. Then
     * answer with {@link NodeInput.MergeKept}.
     */
    record KeepMerge() implements NodeEffect {}

    /** Tell the authority that all lanes of this node have settled in this epoch. */
    record Settled(long epoch) implements NodeEffect {}
}
