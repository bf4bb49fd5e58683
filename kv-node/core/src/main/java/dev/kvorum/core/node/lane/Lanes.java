package dev.kvorum.core.node.lane;

/**
 * How the shards of a cluster are distributed over the event loops of one node. Each shard belongs to a lane, which is
 * the same on all nodes. Each lane belongs to an event loop, and nodes can have different numbers of loops.
 *
 * @param count how many lanes the cluster has
 * @param loops how many event loops this node has; loops beyond the number of lanes only serve connections
 */
public record Lanes(int count, int loops) {

    /**
     * The number of lanes in every cluster. It is enough for all loops that a node has by default, and small enough to
     * cost nothing on a node with one loop. Nodes with different numbers refuse each other's connections, so a change
     * needs a new protocol version.
     */
    public static final int OF_CLUSTERS = 8;

    public Lanes {
        if (count < 1 || loops < 1) {
            throw new IllegalArgumentException(count + " lanes on " + loops + " loops");
        }
    }

    /** The number of the lane to which this shard belongs. */
    public int of(int shard) {
        return shard % count;
    }

    /** The event loop that serves the shards of this lane. */
    public int loopOf(int lane) {
        return lane % loops;
    }
}
