package dev.kvorum.core.authority;

import dev.kvorum.core.authority.AuthorityEffect.Answered;
import dev.kvorum.core.authority.AuthorityEffect.Send;
import dev.kvorum.core.authority.AuthorityEffect.Trouble;
import dev.kvorum.core.authority.AuthorityEffect.Unanswered;
import dev.kvorum.core.authority.AuthorityMessage.Forward;
import dev.kvorum.core.authority.AuthorityMessage.NotLeader;
import dev.kvorum.core.authority.AuthorityMessage.Reply;
import dev.kvorum.core.authority.Waiting.Asker;
import dev.kvorum.core.authority.Waiting.Purpose;
import dev.kvorum.core.authority.command.CommandId;
import dev.kvorum.core.authority.command.CommandResult;
import dev.kvorum.core.authority.command.RefusalCode;
import dev.kvorum.core.authority.command.Submission;
import dev.kvorum.core.request.Outcome;
import dev.kvorum.core.ring.NodeId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The commands that wait for an answer at this node. Each is sent towards the Raft leader again and again, until an
 * answer comes or its deadline passes. Their number is bounded.
 */
final class Submissions {

    private static final int MAX_HOPS = 4;
    private static final int PEER_PATIENCE_MS = 10_000;

    private final AuthorityConfig config;
    private final Map<CommandId, Waiting> waiting = new LinkedHashMap<>();
    private long nowMs;
    private Consumer<? super AuthorityEffect> out = effect -> {};

    Submissions(AuthorityConfig config) {
        this.config = config;
    }

    void beginStep(long stepNowMs, Consumer<? super AuthorityEffect> sink) {
        nowMs = stepNowMs;
        out = sink;
    }

    /** How many commands wait. */
    int size() {
        return waiting.size();
    }

    boolean isFull() {
        return waiting.size() >= config.mostWaiting();
    }

    boolean has(Purpose purpose) {
        Asker asker = new Asker.Own(purpose);
        return waiting.values().stream().anyMatch(each -> each.asker.equals(asker));
    }

    Waiting add(Submission submission, Asker asker) {
        long deadlineMs = switch (asker) {
            case Asker.Door ignored -> nowMs + config.answerWithinMs();
            case Asker.Peer ignored -> nowMs + PEER_PATIENCE_MS;
            case Asker.Own ignored -> Long.MAX_VALUE;
        };
        Waiting added = new Waiting(submission, asker, deadlineMs);
        added.nextTryMs = nowMs + config.retryMs();
        waiting.put(submission.id(), added);
        return added;
    }

    @Nullable
    Waiting find(CommandId id) {
        return waiting.get(id);
    }

    /**
     * Passes the result of a Raft command on to the client or other node that sent the command, and returns null. This
     * node also issues commands itself, such as its registration and progress reports. For those, returns which kind of
     * command was answered, so that the caller can act on the result.
     */
    @Nullable
    Purpose answer(CommandId id, long index, CommandResult answer) {
        Waiting answered = waiting.remove(id);
        if (answered == null) {
            return null;
        }
        return switch (answered.asker) {
            case Asker.Door(long ticket) -> {
                out.accept(new Answered(ticket, index, answer));
                yield null;
            }
            case Asker.Peer(NodeId node) -> {
                out.accept(new Send(node, new Reply(id, index, answer)));
                yield null;
            }
            case Asker.Own(Purpose purpose) -> purpose;
        };
    }

    /**
     * Sends a command to the leader, or to a node that may know the leader. If {@code to} is null, the command waits
     * for its next try.
     */
    void forward(Waiting each, @Nullable NodeId to) {
        each.nextTryMs = nowMs + config.retryMs();
        if (to != null) {
            each.sent = true;
            out.accept(new Send(to, new Forward(each.submission)));
        }
    }

    /**
     * Called when this node has forwarded a command for the Raft log to {@code from}, which answers that it is not the
     * leader. If it named the leader, returns the command, which should be sent there now. Returns null if the command
     * should wait for its next try, because no leader was named or too many nodes have been tried.
     */
    @Nullable
    Waiting onNotLeader(NodeId from, NotLeader answer) {
        Waiting each = waiting.get(answer.id());
        NodeId leader = answer.leader();
        if (each == null || leader == null || leader.equals(from) || each.hops >= MAX_HOPS) {
            return null;
        }
        each.hops++;
        each.hint = leader;
        return each;
    }

    /**
     * Called when this node no longer leads. Sends the commands of other nodes back to them; they look for the new
     * leader. Its own note of silent nodes is dropped: it would be outdated when the next leader gets it.
     */
    void turnPeersAway(@Nullable NodeId leader) {
        waiting.values().removeIf(each -> {
            if (each.asker instanceof Asker.Peer(NodeId node)) {
                out.accept(new Send(node, new NotLeader(each.submission.id(), leader)));
                return true;
            }
            return each.asker.equals(new Asker.Own(Purpose.SILENT_NODES));
        });
    }

    /** All commands that wait for an answer. */
    List<Waiting> all() {
        return new ArrayList<>(waiting.values());
    }

    /**
     * Drops the commands whose deadline has passed, telling waiting clients so, and returns those that are due for a
     * retry.
     */
    List<Waiting> due() {
        List<Waiting> due = new ArrayList<>();
        waiting.values().removeIf(each -> {
            boolean over = each.deadlineMs <= nowMs;
            if (over && each.asker instanceof Asker.Door(long ticket)) {
                Outcome outcome = each.sent ? Outcome.UNKNOWN : Outcome.NOT_APPLIED;
                out.accept(new Unanswered(ticket, Trouble.TIMEOUT, outcome));
            } else if (!over && each.nextTryMs <= nowMs) {
                each.hops = 0;
                each.hint = null;
                due.add(each);
            }
            return over;
        });
        return due;
    }

    static CommandResult tooLong(int bytes) {
        return new CommandResult.Refused(
                RefusalCode.BAD_REQUEST,
                "the command takes " + bytes + " bytes, at most " + Submission.MAX_BYTES
                        + " fit; ask for less at once");
    }
}
