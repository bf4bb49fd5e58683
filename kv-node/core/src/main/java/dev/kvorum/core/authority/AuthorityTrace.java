package dev.kvorum.core.authority;

import dev.kvorum.core.ring.NodeId;

/**
 * Events in a node's part of the authority (the cluster's Raft group), for logs, counters and the simulator's checks.
 */
public sealed interface AuthorityTrace {

    /** A log entry was applied; {@code state} is the state after it. */
    record Applied(long index, Submission entry, Answer answer, AuthorityState state) implements AuthorityTrace {}

    /** This node received a whole state instead of log entries. */
    record InstalledState(long index, AuthorityState state) implements AuthorityTrace {}

    /** This node sends a command on its own behalf, such as its registration. */
    record Asked(Command command) implements AuthorityTrace {}

    /** This leader asks at the registered address of a node which process answers there. */
    record PlaceAsked(NodeId node, VolumeStart registered) implements AuthorityTrace {}

    /**
     * A process answered at a registered address. The proof is {@link Proof.None} when it was not the process that
     * wants to take over the node.
     */
    record PlaceAnswered(NodeId node, Proof proof) implements AuthorityTrace {}
}
