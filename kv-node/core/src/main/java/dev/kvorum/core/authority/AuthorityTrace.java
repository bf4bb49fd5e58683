package dev.kvorum.core.authority;

import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.authority.command.CommandResult;
import dev.kvorum.core.authority.command.Proof;
import dev.kvorum.core.authority.command.Submission;
import dev.kvorum.core.authority.command.VolumeStart;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.ring.NodeId;

/** Events that {@link Authority} reports, for logs, counters and the simulator's checks. */
public sealed interface AuthorityTrace {

    /** A log entry was applied; {@code state} is the state after it. */
    record Applied(long index, Submission entry, CommandResult answer, AuthorityState state)
            implements AuthorityTrace {}

    /** This node has received a Raft snapshot instead of log entries. */
    record InstalledState(long index, AuthorityState state) implements AuthorityTrace {}

    /** This node sends a command on its own behalf, such as its registration. */
    record Asked(Command command) implements AuthorityTrace {}

    /**
     * A process on a new volume claims to be {@code node}. To verify that, the leader has asked which process listens
     * at the node's registered address.
     */
    record PlaceAsked(NodeId node, VolumeStart registered) implements AuthorityTrace {}

    /**
     * A process on a new volume claims to be {@code node}, and the leader's question at that node's registered address
     * is answered.
     *
     * @param proof the evidence that the node's former process is gone: {@link Proof.Place} if the claiming process
     *     itself answered, otherwise {@link Proof.None}
     */
    record PlaceAnswered(NodeId node, Proof proof) implements AuthorityTrace {}
}
