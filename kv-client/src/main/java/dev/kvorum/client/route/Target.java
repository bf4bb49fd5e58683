package dev.kvorum.client.route;

import dev.kvorum.client.wire.Address;

/** Where a request should go. */
public sealed interface Target {

    /** The target of a request that any node can answer. It is routed like a key of slot 0. */
    Target ANY = new HomeOf(0);

    /** The slot's home, or another node while that one is unhealthy. */
    record HomeOf(int slot) implements Target {}

    /** Sends the request to exactly this node, without failing over to another. */
    record Only(Address node) implements Target {}
}
