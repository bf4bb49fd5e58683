package dev.kvorum.core.membership.packet;

import dev.kvorum.core.ring.NodeId;

/**
 * One statement about the state of a member. Nodes send rumours as gossip, in exchanges of their whole member lists,
 * and about themselves in each packet header.
 *
 * @param accuser the node that suspects the subject or declared it dead; the subject itself when it is alive or has
 *     left, since only it can say so
 */
public record Rumour(NodeId subject, Profile profile, MemberState state, Vitals vitals, NodeId accuser) {

    public Rumour {
        if (state == MemberState.ALIVE || state == MemberState.LEFT) {
            accuser = subject;
        }
    }

    public long incarnation() {
        return vitals.incarnation();
    }
}
