package dev.kvorum.core.node;

import dev.kvorum.core.authority.AuthorityState;
import dev.kvorum.core.lane.ReplicationInput.RingChanged;
import dev.kvorum.core.ring.Ring;

/**
 * Turns the authority's state into the input that the replication machines of the same node need. The authority is the
 * Raft group that decides nodes, shards and buckets.
 */
public final class Rows {

    private Rows() {}

    /**
     * The ring, the settings of the buckets, and the state of each shard's replicas (its row), as input for the
     * replication machines.
     *
     * @param ring the ring of this state; the caller creates it only once for each epoch
     */
    public static RingChanged of(Ring ring, AuthorityState state) {
        return new RingChanged(ring, state.buckets(), state.rows(), state.unsettled(), state.features());
    }
}
