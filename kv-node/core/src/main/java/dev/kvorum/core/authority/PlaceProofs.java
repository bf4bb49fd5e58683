package dev.kvorum.core.authority;

import dev.kvorum.core.authority.AuthorityMessage.IAm;
import dev.kvorum.core.authority.AuthorityMessage.WhoAreYou;
import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.authority.command.Command.NewVolume;
import dev.kvorum.core.authority.command.CommandId;
import dev.kvorum.core.authority.command.Proof;
import dev.kvorum.core.authority.command.Start;
import dev.kvorum.core.authority.command.Submission;
import dev.kvorum.core.authority.command.VolumeStart;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.authority.state.NodeEntry;
import dev.kvorum.core.authority.state.StateDraft;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Verifies a process that starts on a new volume and claims to be an existing node. The Raft leader asks who listens at
 * the node's registered address. If the new process answers, the former one is gone, because two processes cannot hold
 * one address. Without this check, any process that uses the node's name could push out the running node.
 */
final class PlaceProofs {

    private static final int ANSWER_MS = 1_000;

    private final RandomGenerator random;
    private final Map<CommandId, Question> open = new LinkedHashMap<>();

    private record Question(long number, Submission submission, NodeEntry node, long deadlineMs) {}

    PlaceProofs(RandomGenerator random) {
        this.random = random;
    }

    /**
     * Whether the Raft leader must hold this command back for an identity check, because in it a process on a new
     * volume claims to be an existing node. If so, sends {@link WhoAreYou} to that node's registered address, unless a
     * reply for this command is awaited already.
     */
    boolean asks(long nowMs, AuthorityState state, Submission submission, Consumer<? super AuthorityEffect> out) {
        if (open.containsKey(submission.id())) {
            return true;
        }
        NodeEntry node = doubted(state, submission.command());
        if (node == null) {
            return false;
        }
        Question question = new Question(random.nextLong(), submission, node, nowMs + ANSWER_MS);
        open.put(submission.id(), question);
        out.accept(new AuthorityEffect.Call(node.node().host(), node.node().ports(), new WhoAreYou(question.number())));
        if (node.registered() != null) {
            out.accept(new AuthorityEffect.Trace(new AuthorityTrace.PlaceAsked(node.id(), node.registered())));
        }
        return true;
    }

    /**
     * The node whose identity must be checked before this command is proposed; null if no check is needed. It is needed
     * when a process on a new volume asks to join as an existing node ({@link NewVolume}), while that node's former
     * process may still run.
     */
    private static @Nullable NodeEntry doubted(AuthorityState state, Command command) {
        if (!(command instanceof NewVolume(Start start, Proof ignored))) {
            return null;
        }
        NodeEntry byId = state.node(start.node().id());
        NodeEntry node =
                byId != null ? byId : new StateDraft(state).named(start.node().name());
        VolumeStart last = node == null || !node.isCurrent() ? null : node.registered();
        return last == null || last.isSameProcess(start.volume()) ? null : node;
    }

    /**
     * The command without any proof that its sender has put in. Only the leader's own question shows that a node's
     * former process is gone: anybody with a copy of the node's volume could make up the rest.
     */
    static Submission withoutProof(Submission asked) {
        return asked.command() instanceof NewVolume(Start start, Proof ignored)
                ? new Submission(asked.id(), asked.basis(), asked.session(), new NewVolume(start, new Proof.None()))
                : asked;
    }

    /**
     * Completes the identity check of a command that was held back; {@code answer} is the reply from the node's
     * registered address.
     *
     * <p>Returns the command, to be proposed now. If the joining process itself replied, the command now carries proof
     * that the node's former process is gone. Null if the reply is late or a duplicate.
     */
    @Nullable
    Submission onAnswer(IAm answer, Consumer<? super AuthorityEffect> out) {
        for (Question question : open.values()) {
            if (question.number() == answer.question()) {
                open.remove(question.submission().id());
                return proven(question, answer, out);
            }
        }
        return null;
    }

    /**
     * Removes and returns the commands whose identity check has timed out. Nobody answered at the node's address. The
     * leader proposes them without proof of identity, so that the sender gets a refusal and can try again.
     */
    List<Submission> expired(long nowMs) {
        List<Submission> late = new ArrayList<>();
        open.values().removeIf(question -> question.deadlineMs() <= nowMs && late.add(question.submission()));
        return late;
    }

    void clear() {
        open.clear();
    }

    private static Submission proven(Question question, IAm answer, Consumer<? super AuthorityEffect> out) {
        Submission asked = question.submission();
        VolumeStart last = question.node().registered();
        Proof proof = new Proof.None();
        Command command = asked.command();
        if (command instanceof NewVolume(Start start, Proof ignored)
                && last != null
                && start.volume().isSameProcess(answer.volume())) {
            proof = new Proof.Place(last);
            command = new NewVolume(start, proof);
        }
        out.accept(new AuthorityEffect.Trace(
                new AuthorityTrace.PlaceAnswered(question.node().id(), proof)));
        return new Submission(asked.id(), asked.basis(), asked.session(), command);
    }
}
