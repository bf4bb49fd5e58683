package dev.kvorum.client.route;

import dev.kvorum.client.wire.Address;

/** Where a request should go. */
public sealed interface Target {

    /** For a request that every node answers alike. */
    Target ANY = new HomeOf(0);

    /** The home (write coordinator) of this slot, or another node while the home does not serve. */
    record HomeOf(int slot) implements Target {}

    /** This node and no other. */
    record Only(Address node) implements Target {}
}
