package dev.kvorum.client.route;

import dev.kvorum.client.wire.Address;
import org.jspecify.annotations.Nullable;

/** Where a request should go. */
public sealed interface Target {

    /** The target of a request that any node can answer. It is routed like a key of slot 0. */
    Target ANY = new HomeOf(0);

    /**
     * The slot's home, or another node while that one is unhealthy.
     *
     * @param bucket if it has one slot, that counts instead. Empty for the connection's bucket, null for none
     */
    record HomeOf(int slot, @Nullable String bucket) implements Target {
        public HomeOf(int slot) {
            this(slot, null);
        }
    }

    /** Sends the request to exactly this node, without failing over to another. */
    record Only(Address node) implements Target {}
}
