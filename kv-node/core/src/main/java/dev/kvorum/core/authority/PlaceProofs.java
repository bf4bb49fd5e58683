package dev.kvorum.core.authority;

import dev.kvorum.core.authority.AuthorityMessage.IAm;
import dev.kvorum.core.authority.AuthorityMessage.WhoAreYou;
import dev.kvorum.core.authority.Command.NewVolume;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Verifies a process that starts with an empty disk and claims to be an existing node. The Raft leader asks who listens
 * at the node's registered address. If the new process answers, the former one is gone, because two processes cannot
 * hold one address. Without this check, any process that uses the node's name could push out the running node.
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
     * Whether the leader must hold this command back until it knows which process listens at a node's registered
     * address. That is so when a process with an empty disk claims to be that node. Sends the question, unless it is
     * already open.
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
     * The node whose registered data directory this command would replace with an empty one, without evidence that the
     * old one is out of use. Null for any other command.
     */
    private static @Nullable NodeEntry doubted(AuthorityState state, Command command) {
        if (!(command instanceof NewVolume(Start start, Proof proof)) || proof instanceof Proof.Place) {
            return null;
        }
        NodeEntry byId = state.node(start.node().id());
        NodeEntry node =
                byId != null ? byId : new Draft(state).named(start.node().name());
        VolumeStart last = node == null || !node.isCurrent() ? null : node.registered();
        return last == null || last.isSameProcess(start.volume()) || counts(proof, last) ? null : node;
    }

    /**
     * Whether a node that registers an empty data directory has shown that its former directory is out of use. The
     * proof must name that former directory, with a higher count of process starts than the cluster has recorded for
     * it. The start count of any other directory proves nothing.
     */
    private static boolean counts(Proof proof, VolumeStart last) {
        return proof instanceof Proof.Counter(VolumeId former, long boot)
                && last.volume().equals(former)
                && boot > last.boot();
    }

    /**
     * Handles the reply from a node's registered address, and returns the held-back registration command for the leader
     * to propose. The command carries a proof if the registering process itself replied. Null if no question awaits
     * this reply.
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
     * Removes and returns the held-back registration commands for which nobody replied in time at the node's address.
     * The leader proposes them without proof of identity, so they are refused.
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
