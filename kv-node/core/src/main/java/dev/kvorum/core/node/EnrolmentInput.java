package dev.kvorum.core.node;

import dev.kvorum.core.authority.GreetingVerdict;
import dev.kvorum.core.authority.command.Answer;
import dev.kvorum.core.authority.command.RefusalCode;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.ring.Ring;

/**
 * The events from which {@link Enrolment} decides whether this process may act as a member of the cluster. They come
 * from the cluster's Raft group, from other nodes, and from the local disk.
 */
public sealed interface EnrolmentInput {

    /**
     * The cluster's Raft group has committed this ring and this state of the cluster, which includes its nodes and
     * buckets. Both are durable on this node.
     */
    record Decided(Ring ring, AuthorityState state) implements EnrolmentInput {}

    /** The disk holds this from before a recovery by force. Comes before any {@link Decided}. */
    record Found(Leftovers.Past past) implements EnrolmentInput {}

    /**
     * This node is the leader of the cluster's Raft group.
     *
     * @param durable the group's state as it is on this node's disk, where a restart would find it
     */
    record Leads(AuthorityState durable) implements EnrolmentInput {}

    /** The cluster's Raft group has registered this process, as the node named in the answer. */
    record Registered(Answer.Registered answer) implements EnrolmentInput {}

    /** The cluster's Raft group does not register this process yet, but may do so later. */
    record Waits(RefusalCode code, String reason) implements EnrolmentInput {}

    /** The cluster's Raft group refuses to register this process, and asking again does not help. */
    record Refused(RefusalCode code, String detail) implements EnrolmentInput {}

    /** This node's disk may have lost a Raft vote, or a log entry that the node had acknowledged. */
    record Forgotten(String what) implements EnrolmentInput {}

    /**
     * This node has checked the handshake of another node, which may reveal a problem with this node itself. The peer
     * may remember a later disk write of this node than its disk now holds, so synced data were lost. Or the peer may
     * belong to a newer Raft group, which an administrator created after most voters of this node's group were lost.
     */
    record WordOfOthers(GreetingVerdict verdict) implements EnrolmentInput {}

    /**
     * An administrator has rebuilt the cluster's Raft group with this node as its only voter, and the result is on
     * disk.
     *
     * @param generation the number that tells the rebuilt group from earlier ones
     */
    record Recovered(long generation) implements EnrolmentInput {}
}
