package dev.kvorum.core.lane;

import dev.kvorum.core.ring.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * Tells, for the shards of one replication state machine, which node coordinates their writes and how many replicas are
 * reachable. Other threads may see slightly outdated values.
 */
public interface ShardOutlook {

    /**
     * The node that coordinates writes of this shard. Null if no replica with a full copy is reachable, if there is no
     * ring yet, or if another of the node's replication state machines serves the shard.
     */
    @Nullable
    NodeId home(int shard);

    /** How many replicas with a full copy of this shard are reachable and serving, this node included. */
    int liveReplicas(int shard);

    /**
     * Whether this node has run without long pauses for a while. Until it has, other replicas are preferred as write
     * coordinators.
     */
    boolean isSteady();
}
