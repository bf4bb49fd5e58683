package dev.kvorum.core.authority;

import dev.kvorum.core.authority.command.CommandId;
import dev.kvorum.core.authority.command.CommandResult;
import dev.kvorum.core.authority.command.Submission;
import dev.kvorum.core.authority.command.VolumeStart;
import dev.kvorum.core.ring.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * Messages that the {@link Authority} instances of two nodes exchange, to forward commands to the Raft leader and to
 * check a node's identity. Raft's own packets are sent separately.
 */
public sealed interface AuthorityMessage {

    /** Asks the receiver to append this command to the log if it is the leader. */
    record Forward(Submission submission) implements AuthorityMessage {}

    /**
     * The Raft leader's answer to the node that sent it a command with {@link Forward}: the command's result, and the
     * index of its log entry.
     */
    record Reply(CommandId id, long index, CommandResult answer) implements AuthorityMessage {}

    /**
     * Answers {@link Forward}: the sender does not lead, or has no room for the command now.
     *
     * @param leader the leader, if the sender knows of another node that leads
     */
    record NotLeader(CommandId id, @Nullable NodeId leader) implements AuthorityMessage {}

    /**
     * Asks the process that listens at a network address which node it is. The reply repeats the number {@code
     * question}.
     */
    record WhoAreYou(long question) implements AuthorityMessage {}

    /** Answers {@link WhoAreYou} with the process's node id, its volume id and the volume's count of starts. */
    record IAm(long question, NodeId node, VolumeStart volume) implements AuthorityMessage {}
}
