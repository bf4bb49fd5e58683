package dev.kvorum.server.door;

import dev.kvorum.core.authority.AuthorityEffect.Trouble;
import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.authority.command.CommandResult;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.node.Invitation;
import dev.kvorum.core.request.Outcome;
import io.vertx.core.Future;
import org.jspecify.annotations.Nullable;

/** The admin door's access to the authority. Called on the door's thread; futures may complete on any thread. */
public interface AuthorityControl {

    /**
     * Submits a command to the authority's leader, which may be another node. The answer comes within some seconds.
     *
     * @param session that of the operator that sends the command; 0 for a human administrator
     */
    Future<Decision> decide(long session, Command command);

    /** This node's current view of the authority: leader, voters, log positions and the replicated state. */
    AuthorityView authority();

    /**
     * The invitation that an empty node needs to join this cluster. Null while this node itself is not a registered
     * member.
     */
    @Nullable
    Invitation invitation();

    /**
     * Makes this node join a running cluster: stores the invitation on disk, and begins to register with the authority.
     * Fails if the store cannot be written now.
     */
    Future<Joining> join(Invitation invitation);

    /** Null unless this node's store is open, and belongs to no cluster. */
    default @Nullable RestoreControl restoring() {
        return null;
    }

    /** Estimates the bytes of a move by sampling this node's shards, and its time from the moves that it has seen. */
    Future<MoveCost> moveCost();

    /** The recent requests of all nodes that answer within a second, by shard. Needs feature level 12. */
    Future<long[]> requestsByShard(AuthorityState state);

    /** A node's answer when it is invited to join a cluster. */
    sealed interface Joining {
        /**
         * This node is part of the cluster that an administrator or the operator has asked it to join: it has just
         * joined, or had done so before.
         */
        record Accepted() implements Joining {}

        /** The node belongs to another cluster, or is retired. */
        record Conflict(String detail) implements Joining {}
    }

    /** The result of submitting a command to the authority. */
    sealed interface Decision {

        /** The authority has processed the command, and has either carried it out or rejected it. */
        record Answered(long index, CommandResult answer) implements Decision {}

        /** No answer came in time. The outcome says whether the command may still have been applied. */
        record Unanswered(Trouble trouble, Outcome outcome) implements Decision {}
    }
}
