package dev.kvorum.core.membership.packet;

import dev.kvorum.core.ring.NodeId;
import java.util.List;

/**
 * A message of the membership protocol, as it crosses the network.
 *
 * @param to the node that the packet is meant for. Another node that has taken over the address must not answer, or a
 *     dead node would be taken for alive
 * @param sender the sender's own id, name, address, incarnation, heartbeat counter and score
 * @param gossip rumours about other members, piggybacked on the message
 */
public record MembershipPacket(
        String clusterId, NodeId to, Rumour sender, MembershipMessage message, List<Rumour> gossip) {

    public MembershipPacket {
        Names.require("cluster id", clusterId, Names.MAX_CLUSTER_ID_CHARACTERS);
        gossip = List.copyOf(gossip);
        if (sender.state() != MemberState.ALIVE && sender.state() != MemberState.LEFT) {
            throw new IllegalArgumentException("nobody says of itself that it is " + sender.state());
        }
    }

    public NodeId from() {
        return sender.subject();
    }
}
