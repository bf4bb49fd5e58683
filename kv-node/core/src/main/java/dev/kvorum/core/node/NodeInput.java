package dev.kvorum.core.node;

import dev.kvorum.core.lane.Standing;

/** Everything that changes what a node may do with its data. */
public sealed interface NodeInput {

    /** The node has not joined its cluster yet; {@code what} says what it waits for. */
    record Waits(NodeStanding.State state, String what) implements NodeInput {}

    /**
     * The store on this node's disk is open.
     *
     * @param found what the node may do with the data in it
     */
    record Opened(Standing found) implements NodeInput {}

    /** The node belongs to a cluster, and the replication machines of all lanes (groups of shards) take requests. */
    record Joined() implements NodeInput {}

    /** All shards of one lane were merged from enough other replicas. Sent once for each lane. */
    record LaneMerged() implements NodeInput {}

    /** The disk now says that the data are complete again, so the next start need not merge them. */
    record MergeKept() implements NodeInput {}

    /** Whether this node still has to copy data that its lost volume held. */
    record Rebuilds(boolean lacksData) implements NodeInput {}

    /** A lane uses the ring of this epoch and has ended everything that it began under an earlier one. */
    record LaneSettled(int lane, long epoch) implements NodeInput {}

    /** The node must not use its data until {@link Resumed} arrives. */
    record Suspended(String why) implements NodeInput {}

    /** The reason for {@link Suspended} has ended, so the node may use its data again. */
    record Resumed() implements NodeInput {}

    /** The node must not use its data any more, as long as this process runs. */
    record Fenced(String why) implements NodeInput {}

    /** The node was asked to stop: it finishes what it has begun. */
    record Draining() implements NodeInput {}

    /** The node was taken out of its cluster for good. */
    record Retired() implements NodeInput {}
}
