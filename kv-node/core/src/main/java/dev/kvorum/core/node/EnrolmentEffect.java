package dev.kvorum.core.node;

import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.Ring;

/** The effects of {@link Enrolment}. */
public sealed interface EnrolmentEffect {

    /**
     * Start to serve requests with this ring and this state of the authority. Emitted once, before any {@link Adopt}.
     */
    record Join(Ring ring, AuthorityState state) implements EnrolmentEffect {}

    /** Switch to this ring and this state of the authority, in place of the former ones. */
    record Adopt(Ring ring, AuthorityState state) implements EnrolmentEffect {}

    /**
     * The shell must pass this event on to the {@link NodeMachine}. The event suspends the use of the node's data,
     * resumes it, or ends it for good.
     */
    record ToNode(NodeInput input) implements EnrolmentEffect {}

    /**
     * The authority has registered this node's volume, so later starts need not announce it as a new one. For a volume
     * that replaces a lost one, this is emitted only when a state with the registration is on the local disk. Otherwise
     * the next process could start from an older state, which says that the empty node is complete in its shards.
     */
    record Known() implements EnrolmentEffect {}

    /** The node is retired: stop gossiping, and close the links once the requests in flight have had time to end. */
    record FallSilent() implements EnrolmentEffect {}

    /** Propose the command that records the new generation after a recovery by force. */
    record ProposeRecovery(long generation) implements EnrolmentEffect {}

    /** The node's data fit the ring of the new generation, so the records of the earlier ones can be deleted. */
    record ForgetPast() implements EnrolmentEffect {}

    /**
     * The node's data do not fit the ring of the new generation. The process records how, and exits. The next one
     * begins with those records.
     */
    record KeepLeftovers(Leftovers leftovers, String why) implements End {}

    /**
     * The process no longer takes part in the authority. Except after {@link Stay} and {@link KeepRetirement}, it exits
     * once the reason is written to disk.
     */
    sealed interface End extends EnrolmentEffect {}

    /**
     * The node's data cannot be trusted. The process exits, and the next one starts with an empty store under a new
     * volume id.
     */
    record Forsake(String why) implements End {}

    /** A recovery by force has begun this generation. The process exits, and the next one joins it. */
    record Supersede(long generation) implements End {}

    /** The authority knows this node under another id. The process exits, and the next one uses that id. */
    record Rename(NodeId id) implements End {}

    /**
     * The cluster does not accept this process, and a restart would not change that; an administrator must act. The
     * process keeps running, so that its API can report the reason.
     */
    record Stay() implements End {}

    /** Record the retirement, so that the next process begins as a new node. This one runs until it is stopped. */
    record KeepRetirement() implements End {}

    /** The node was retired before this process registered. Record that and exit, to begin as a new node. */
    record StartOver() implements End {}
}
