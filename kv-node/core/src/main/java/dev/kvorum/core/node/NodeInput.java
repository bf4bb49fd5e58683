package dev.kvorum.core.node;

import dev.kvorum.core.lane.Standing;
import dev.kvorum.core.ring.NodeId;

/**
 * The events from which {@link NodeMachine} derives the node's state, and with it whether the node may use its data.
 */
public sealed interface NodeInput {

    /** The node has not joined its cluster yet; {@code what} says what it waits for. */
    record Waits(NodeStanding.State state, String what) implements NodeInput {}

    /**
     * The store on this node's disk is open.
     *
     * @param found whether the data in it can be used as they are, or must first be recovered from other replicas
     */
    record Opened(Standing found) implements NodeInput {}

    /** The node belongs to a cluster, and the lanes on all its event loops are ready for requests. */
    record Joined() implements NodeInput {}

    /**
     * One lane has merged from other replicas the unsynced writes that this node may have lost in a crash of its host.
     * Sent once for each lane.
     */
    record LaneMerged() implements NodeInput {}

    /** The end of the merge after a crash of the host is recorded on the disk, so the next start need not repeat it. */
    record MergeKept() implements NodeInput {}

    /** Whether this node, after losing its volume, still has shards to rebuild. */
    record Rebuilds(boolean lacksData) implements NodeInput {}

    /** The lane has adopted this epoch and finished all earlier work. */
    record LaneSettled(int lane, long epoch) implements NodeInput {}

    /**
     * The node must not use its data until {@link Resumed} arrives, for example because another process runs under its
     * identity.
     */
    record Suspended(String why) implements NodeInput {}

    /** The reason for {@link Suspended} has ended, so the node may use its data again. */
    record Resumed() implements NodeInput {}

    /** The node must not use its data any more, as long as this process runs. */
    record Fenced(String why) implements NodeInput {}

    /**
     * The node has come back on an empty volume, and the cluster knows it under this id. It uses its data no more, like
     * a fenced node, but nothing is wrong: it starts again under that id.
     */
    record Renamed(NodeId id) implements NodeInput {}

    /** The node was asked to stop: it finishes what it has begun. */
    record Draining() implements NodeInput {}

    /** The node was retired. */
    record Retired() implements NodeInput {}
}
