package dev.kvorum.core.membership;

import dev.kvorum.core.membership.packet.Contact;
import dev.kvorum.core.membership.packet.MemberState;
import dev.kvorum.core.membership.packet.MembershipPacket;
import dev.kvorum.core.membership.packet.Transport;
import dev.kvorum.core.ring.NodeId;

/** The effects of {@link Membership}: packets that the shell must send, and events that it reports. */
public sealed interface MembershipEffect {

    /**
     * Send the packet, encoded by {@code MembershipCodec}. A failed send is not reported back, because the protocol
     * treats it like a lost packet.
     */
    record Send(NodeId to, Contact contact, Transport transport, MembershipPacket packet) implements MembershipEffect {}

    /**
     * This node has learned of a new member, or a member's state, incarnation, name, address or score has changed. The
     * member may be this node itself.
     */
    record MemberChanged(Member member) implements MembershipEffect {}

    /**
     * Other nodes considered this node suspect, dead or departed, and it has refuted that by raising its incarnation.
     *
     * @param heldState the state that the other nodes had recorded for this node
     * @param incarnation this node's incarnation from now on
     */
    record SelfRefuted(MemberState heldState, long incarnation) implements MembershipEffect {}

    /**
     * More than one probe interval passed between two ticks: this node was paused, and others may have suspected it.
     */
    record LoopGap(long gapMs) implements MembershipEffect {}

    /** Enough members were told that this node is leaving, so the process may stop. */
    record Left() implements MembershipEffect {}

    /** Reports an event for logs, metrics and the simulator's checks. The receiver may ignore it. */
    record Trace(MembershipTrace event) implements MembershipEffect {}
}
