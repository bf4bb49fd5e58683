package dev.kvorum.core.node;

import dev.kvorum.core.authority.GreetingVerdict;
import dev.kvorum.core.authority.command.CommandResult;
import dev.kvorum.core.authority.command.RefusalCode;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.Ring;

/** The inputs of {@link Enrolment}. They come from the authority, from other nodes, and from the local disk. */
public sealed interface EnrolmentInput {

    /** The authority has committed this ring and this state. Both are durable on this node. */
    record Decided(Ring ring, AuthorityState state) implements EnrolmentInput {}

    /** The disk holds this from before a recovery by force. Comes before any {@link Decided}. */
    record Found(Leftovers.Past past) implements EnrolmentInput {}

    /**
     * This node is the authority's leader.
     *
     * @param durable the state as it is on this node's disk, where a restart would find it
     */
    record Leads(AuthorityState durable) implements EnrolmentInput {}

    /** The authority has registered this process, as the node named in the answer. */
    record Registered(CommandResult.Registered answer) implements EnrolmentInput {}

    /** The authority does not register this process yet, but may do so later. */
    record Waits(RefusalCode code, String reason) implements EnrolmentInput {}

    /** The authority refuses to register this process, and asking again does not help. */
    record Refused(RefusalCode code, String detail) implements EnrolmentInput {}

    /** This node's disk may have lost a Raft vote, or a log entry that the node had acknowledged. */
    record Forgotten(String what) implements EnrolmentInput {}

    /**
     * This node has checked the greeting of another node, which may reveal a problem with this node itself. The peer
     * may remember a higher commit number of this node than its volume has now, so synced data were lost. Or the peer
     * may belong to a later generation.
     */
    record WordOfOthers(GreetingVerdict verdict) implements EnrolmentInput {}

    /**
     * A recovery by force has made this node the only voter, and the result is on disk.
     *
     * @param generation the one that the recovery has begun
     */
    record Recovered(long generation) implements EnrolmentInput {}

    /** An accepted peer says that this node is retired. It may mean a former node at this address. */
    record Retired(NodeId node) implements EnrolmentInput {}
}
