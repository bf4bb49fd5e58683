package dev.kvorum.core.node;

/**
 * How the shards of a cluster are distributed over the event loops of one node. Each shard belongs to a group, its
 * lane, which is the same on all nodes. Each lane belongs to an event loop, and nodes can have different numbers of
 * loops.
 *
 * @param count how many lanes the cluster has
 * @param loops how many event loops this node has; loops beyond the number of lanes only serve connections
 */
public record Lanes(int count, int loops) {

    /**
     * The number of lanes in every cluster: enough for all event loops that a node has by default, and few enough to
     * cost nothing on a node with one loop. Nodes with different numbers of lanes refuse each other, so a change needs
     * a new protocol version.
     */
    public static final int OF_CLUSTERS = 8;

    public Lanes {
        if (count < 1 || loops < 1) {
            throw new IllegalArgumentException(count + " lanes on " + loops + " loops");
        }
    }

    /** The lane of a shard. */
    public int of(int shard) {
        return shard % count;
    }

    /** The event loop that drives the machine of a lane. */
    public int loopOf(int lane) {
        return lane % loops;
    }
}
