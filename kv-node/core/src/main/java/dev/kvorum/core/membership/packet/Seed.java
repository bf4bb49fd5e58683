package dev.kvorum.core.membership.packet;

import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.RingNode;

/**
 * A node's id and the address of its membership port. A starting node gets a list of these as its seed nodes. It
 * contacts them to join the cluster, and again from time to time while they are unknown or dead.
 */
public record Seed(NodeId id, Contact contact) {

    public static Seed of(RingNode node) {
        return new Seed(node.id(), Profile.of(node).contact());
    }
}
