package dev.kvorum.core.membership;

import dev.kvorum.core.membership.MembershipEffect.Send;
import dev.kvorum.core.membership.packet.MembershipCodec;
import dev.kvorum.core.membership.packet.MembershipMessage;
import dev.kvorum.core.membership.packet.MembershipMessage.Gossip;
import dev.kvorum.core.membership.packet.MembershipPacket;
import dev.kvorum.core.membership.packet.Rumour;
import dev.kvorum.core.membership.packet.Seed;
import dev.kvorum.core.membership.packet.Transport;
import dev.kvorum.core.ring.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Builds the packets of the membership protocol. Each begins with this node's own id, address and state. If this node
 * has recorded the receiver as suspect, dead or left, the packet says so, which lets the receiver refute it. Queued
 * rumours about other members fill the remaining space.
 */
final class Courier {

    private final MembershipConfig config;
    private final Own own;
    private final Roster roster;
    private final GossipQueue gossip;

    Courier(MembershipConfig config, Own own, Roster roster, GossipQueue gossip) {
        this.config = config;
        this.own = own;
        this.roster = roster;
        this.gossip = gossip;
    }

    /** Sends this member a datagram that carries only gossip, unless there is nothing to tell it. */
    void gossip(Peer peer, Consumer<? super MembershipEffect> out) {
        Gossip message = new Gossip();
        List<Rumour> riding = withGossip(peer.id, message, forReceiver(peer.id));
        if (!riding.isEmpty()) {
            out.accept(new Send(peer.id, peer.profile.contact(), Transport.UDP, packet(peer.id, message, riding)));
        }
    }

    void send(Seed to, Transport transport, MembershipMessage message, Consumer<? super MembershipEffect> out) {
        List<Rumour> first = forReceiver(to.id());
        List<Rumour> riding = isExchange(message) ? first : withGossip(to.id(), message, first);
        out.accept(new Send(to.id(), to.contact(), transport, packet(to.id(), message, riding)));
    }

    /** Everything that this node knows about the other members. */
    List<Rumour> everything() {
        return roster.all().stream().map(Peer::rumour).toList();
    }

    private List<Rumour> forReceiver(NodeId to) {
        Peer peer = roster.find(to);
        return peer != null && peer.mustBeTold() ? List.of(peer.rumour()) : List.of();
    }

    private List<Rumour> withGossip(NodeId to, MembershipMessage message, List<Rumour> first) {
        if (gossip.isEmpty()) {
            return first;
        }
        MembershipPacket bare = packet(to, message, first);
        // keep one byte free: the packet's count of rumours is a varint, which may grow to two bytes
        int budgetBytes = config.gossiping().packetBytes() - MembershipCodec.sizeBytes(bare) - 1;
        List<Rumour> riding = new ArrayList<>(first);
        riding.addAll(gossip.take(budgetBytes, timesToTell(), to));
        return riding;
    }

    private MembershipPacket packet(NodeId to, MembershipMessage message, List<Rumour> riding) {
        return new MembershipPacket(own.clusterId, to, own.rumour(), message, riding);
    }

    private int timesToTell() {
        int bits = Integer.SIZE - Integer.numberOfLeadingZeros(roster.clusterSize());
        return config.gossiping().retransmitFactor() * bits;
    }

    private static boolean isExchange(MembershipMessage message) {
        return message instanceof MembershipMessage.ExchangeRequest
                || message instanceof MembershipMessage.ExchangeReply;
    }
}
