package dev.kvorum.core.authority;

import dev.kvorum.core.authority.command.CommandResult;
import dev.kvorum.core.authority.command.RefusalCode;
import dev.kvorum.core.authority.command.Submission;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.authority.state.StoreBatch;
import dev.kvorum.core.request.Outcome;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.Ports;
import dev.kvorum.core.ring.Ring;

/** The effects of {@link Authority}: what the shell must do, and events that it is told. */
public sealed interface AuthorityEffect {

    /** Send the message to another node. If that fails, drop it; a command is sent again after a timeout. */
    record Send(NodeId to, AuthorityMessage message) implements AuthorityEffect {}

    /**
     * Send the message to a network address instead of a node id. The leader uses this to find out which process is
     * listening at a node's address.
     */
    record Call(String host, Ports ports, AuthorityMessage message) implements AuthorityEffect {}

    // ---- to the log

    /**
     * Propose the command to the Raft log, encoded with {@link Submission#encode}. Emitted only while this node
     * believes that it is the leader.
     */
    record Propose(long opId, Submission submission) implements AuthorityEffect {}

    /**
     * Change Raft's voters and learners, one at a time, until they equal {@link Authority#wantedMembers}. Call that
     * method again before each change, since a node's volume may have been declared lost meanwhile. This effect is
     * repeated until Raft has the wanted members.
     */
    record ChangeMembers() implements AuthorityEffect {}

    /**
     * The snapshot that came with {@link AuthorityInput.Install} is on disk, so Raft may deliver the entries after it.
     */
    record Installed(long index, long term) implements AuthorityEffect {}

    // ---- to this node

    /**
     * Make the batch durable in one atomic write, then answer {@link AuthorityInput.Stored}. Only one write is under
     * way at a time.
     */
    record Store(long opId, StoreBatch batch) implements AuthorityEffect {}

    /** The lanes must use this ring and this state from now on. Both are already on this node's disk. */
    record RingChanged(Ring ring, AuthorityState state) implements AuthorityEffect {}

    /** The cluster has accepted this process's registration, so it may act as the node that the answer names. */
    record Registered(CommandResult.Registered answer) implements AuthorityEffect {}

    /**
     * The cluster has refused for good to accept this process as a node. After {@link RefusalCode#OLD_COPY} or
     * {@link RefusalCode#VOLUME_LOST} the node can start over on a new volume and register that, see
     * {@link Arrival.Anew}.
     */
    record RegistrationRefused(RefusalCode code, String detail) implements AuthorityEffect {}

    /**
     * The cluster has refused this process's registration for now, and the process will ask again. The reason is shown
     * to people who want to know why the node is not ready.
     */
    record RegistrationWaits(RefusalCode code, String reason) implements AuthorityEffect {}

    // ---- to clients

    /**
     * The answer to a client's command.
     *
     * @param index of the command's log entry; commands took effect in the order of these indexes
     */
    record Answered(long ticket, long index, CommandResult answer) implements AuthorityEffect {}

    /** No answer came to a client's command. The outcome says whether the command may still take effect. */
    record Unanswered(long ticket, Trouble trouble, Outcome outcome) implements AuthorityEffect {}

    /** Why a client's command gets no answer. */
    enum Trouble {
        /** No leader answered in time. */
        TIMEOUT,
        /** Too many commands wait at this node. */
        OVERLOADED
    }

    /** An event for logs, counters and the simulator's checks. It requires no action. */
    record Trace(AuthorityTrace event) implements AuthorityEffect {}
}
