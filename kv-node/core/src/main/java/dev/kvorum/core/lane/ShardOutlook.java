package dev.kvorum.core.lane;

import dev.kvorum.core.ring.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * The homes (write coordinators) and live replicas of the shards of one {@link Lane} at present. Other threads may see
 * slightly outdated values.
 */
public interface ShardOutlook {

    /**
     * The node that coordinates writes of this shard. Null if no complete replica is live, if there is no ring yet, or
     * if the shard belongs to another lane (group of shards).
     */
    @Nullable
    NodeId home(int shard);

    /** How many complete replicas of this shard are live, this node included. */
    int liveReplicas(int shard);

    /**
     * Whether this node has run without long pauses for a while. Until then, other live replicas are preferred as
     * homes.
     */
    boolean isSteady();
}
