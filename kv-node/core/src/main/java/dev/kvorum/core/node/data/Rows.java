package dev.kvorum.core.node.data;

import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.lane.ReplicationInput.RingChanged;
import dev.kvorum.core.ring.Ring;

/**
 * Converts the state of the cluster's Raft group, which decides nodes, shards and buckets, into the input that data
 * replication on this node needs.
 */
public final class Rows {

    private Rows() {}

    /**
     * Builds the input that tells data replication the ring, the settings of the buckets, and which replicas of each
     * shard hold all its data.
     *
     * @param ring the ring of {@code state}; passed in so that the caller builds it only once per epoch
     */
    public static RingChanged of(Ring ring, AuthorityState state) {
        return new RingChanged(ring, state.buckets(), state.rows(), state.unsettled(), state.features());
    }
}
