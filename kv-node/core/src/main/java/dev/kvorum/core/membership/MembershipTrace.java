package dev.kvorum.core.membership;

import dev.kvorum.core.membership.packet.Contact;
import dev.kvorum.core.membership.packet.Transport;
import dev.kvorum.core.ring.NodeId;

/** Events in the membership protocol, for logs and tests. The protocol does not depend on them. */
public sealed interface MembershipTrace {

    /** A packet of another cluster was dropped. */
    record ForeignCluster(NodeId from, String clusterId) implements MembershipTrace {}

    /** A packet meant for another node was dropped: that node has moved, or this node took over its address. */
    record Misdirected(NodeId from, NodeId to) implements MembershipTrace {}

    /**
     * A packet arrived that carries this node's own id: a second process runs on a copy of its volume, or the network
     * sent a packet back.
     */
    record OwnIdSeen(Contact source) implements MembershipTrace {}

    /**
     * A rumour about an unknown node was dropped, because the member list has reached its limit, {@code maxMembers}.
     */
    record RosterFull(NodeId subject) implements MembershipTrace {}

    /** This node began to probe a member. */
    record ProbeStarted(NodeId target, long sequence) implements MembershipTrace {}

    /** The target did not answer the direct ping, so {@code relays} other members were asked to ping it. */
    record AskedOthers(NodeId target, int relays) implements MembershipTrace {}

    /** The probe was answered by the node {@code by}: the target itself, or a member that had reached the target. */
    record ProbeAcked(NodeId target, NodeId by, Transport transport) implements MembershipTrace {}

    /**
     * A probe stayed unanswered. Of the members asked to ping the target indirectly, {@code missingNacks} did not reply
     * at all, which suggests that this node itself has a problem.
     */
    record ProbeFailed(NodeId target, int missingNacks) implements MembershipTrace {}

    /** An answer arrived that belongs to no ping, or to a ping that is over. */
    record StrayAck(NodeId from, long sequence) implements MembershipTrace {}

    /**
     * One more node reports that it suspects a member. That brings forward the deadline at which the member is declared
     * dead.
     */
    record Confirmed(NodeId subject, NodeId accuser, int confirmations, long deadlineMs) implements MembershipTrace {}

    /**
     * Other members still remembered this node from before its restart. The node has raised its incarnation above the
     * remembered one, so that they do not ignore its messages as outdated.
     */
    record EarlierLifeFound(long incarnation) implements MembershipTrace {}

    /** The factor by which this node lengthens its probe interval and timeouts has changed; 1 is healthy. */
    record StretchChanged(int multiplier) implements MembershipTrace {}

    /** A request to ping another member was dropped, because too many such pings are under way. */
    record RelaysFull(NodeId from) implements MembershipTrace {}
}
