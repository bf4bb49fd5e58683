package dev.kvorum.server.door;

import dev.kvorum.core.authority.Answer;
import dev.kvorum.core.authority.AuthorityEffect.Trouble;
import dev.kvorum.core.authority.Command;
import dev.kvorum.core.request.Outcome;
import io.vertx.core.Future;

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

    /** What became of a command. */
    sealed interface Decision {

        /** The authority has decided; the answer may be a refusal. */
        record Answered(long index, Answer answer) implements Decision {}

        /** No answer came in time. The outcome says whether the command may still have been applied. */
        record Unanswered(Trouble trouble, Outcome outcome) implements Decision {}
    }
}
