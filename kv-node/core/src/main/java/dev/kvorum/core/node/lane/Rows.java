package dev.kvorum.core.node.lane;

import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.lane.ReplicationInput.RingChanged;
import dev.kvorum.core.ring.Ring;

/** Turns the authority's state into a lane's {@code RingChanged}. */
public final class Rows {

    private Rows() {}

    /**
     * Builds the input that tells a lane the ring, the buckets and the rows.
     *
     * @param ring the ring of {@code state}; passed in so that the caller builds it only once per epoch
     */
    public static RingChanged of(Ring ring, AuthorityState state) {
        return new RingChanged(
                ring,
                state.buckets(),
                state.rows(),
                state.unsettled(),
                state.features(),
                state.history().target().busiest());
    }
}
