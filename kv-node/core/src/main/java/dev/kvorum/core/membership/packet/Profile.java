package dev.kvorum.core.membership.packet;

import dev.kvorum.core.ring.Ports;
import dev.kvorum.core.ring.RingNode;

/**
 * The name of a node, and where it is reached. A node whose profile changes also raises its incarnation, so that all
 * members replace the old profile by the new one.
 *
 * @param name the configured name, at most 63 visible ASCII characters
 * @param zone the failure zone for which its replicas count, at most 63 characters
 * @param host the name or address under which all its ports are reached, at most 253 characters
 */
public record Profile(String name, String zone, String host, Ports ports) {

    public Profile {
        Names.require("name", name, Names.MAX_NAME_CHARACTERS);
        Names.require("zone", zone, Names.MAX_NAME_CHARACTERS);
        Names.require("host", host, Names.MAX_HOST_CHARACTERS);
    }

    /** The name, zone and address of a node, taken from its description in the ring. */
    public static Profile of(RingNode node) {
        return new Profile(node.name(), node.zone(), node.host(), node.ports());
    }

    /** Where the membership protocol reaches the node. */
    public Contact contact() {
        return new Contact(host, ports.membership());
    }
}
