package dev.kvorum.server.door;

import dev.kvorum.core.authority.Answer;
import dev.kvorum.core.authority.AuthorityEffect.Trouble;
import dev.kvorum.core.authority.Command;
import dev.kvorum.core.node.Invitation;
import dev.kvorum.core.request.Outcome;
import io.vertx.core.Future;
import org.jspecify.annotations.Nullable;

/**
 * Access to the authority (the cluster's Raft group) for the admin door (network API). Called on the door's thread;
 * answers on any thread.
 */
public interface AuthorityControl {

    /**
     * Submits a command to the authority, whichever node leads it. The answer comes within some seconds.
     *
     * @param session of the operator that asks; 0 for a person
     */
    Future<Decision> decide(long session, Command command);

    /** What this node knows of the authority at present. */
    AuthorityView authority();

    /** What another node needs to join this cluster; null while this node is no registered member. */
    @Nullable
    Invitation invitation();

    /** Keeps the invitation, and begins to register with the authority. Fails if the store cannot keep it now. */
    Future<Joining> join(Invitation invitation);

    /** The estimated bytes of one replica of an average shard; 0 if this node has held none to judge by. */
    Future<Long> shardBytes();

    /** The answer to an invitation. */
    sealed interface Joining {
        /** The node belongs to the invitation's cluster. */
        record Accepted() implements Joining {}

        /** The node belongs to another cluster, or is retired. */
        record Conflict(String detail) implements Joining {}
    }

    /** What became of a command. */
    sealed interface Decision {

        /** The authority has decided; the answer may be a refusal. */
        record Answered(long index, Answer answer) implements Decision {}

        /** No answer came in time. The outcome says whether the command may still have been applied. */
        record Unanswered(Trouble trouble, Outcome outcome) implements Decision {}
    }
}
