package dev.kvorum.sim.leader;

import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.Condition;
import dev.kvorum.core.request.Expiry;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.Result;
import dev.kvorum.core.request.Step;
import dev.kvorum.core.request.Watched;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.sim.linear.Access;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A client's request with all its attempts, and what it means for a store with a single copy. */
final class Errand {
    final ClientRequest request;
    final long begunUs;

    /** The value for whose digest the request tests, by a condition or a watch; null for an absent key. */
    private final @Nullable String expected;

    /** The attempts that were neither answered nor refused as not applied. */
    int openAttempts;

    long endedUs = Long.MAX_VALUE;

    @Nullable
    ClientReply reply;

    Errand(ClientRequest request, @Nullable String expected, long begunUs) {
        this.request = request;
        this.expected = expected;
        this.begunUs = begunUs;
    }

    /** Whether this is a read with {@code r=one}, which may show an old value. */
    boolean mayBeOld() {
        return request.levels().read() < request.levels().write();
    }

    List<Step> steps() {
        return request.operation() instanceof Operation.Program program
                ? program.steps()
                : List.of(new Step(request.key(), request.operation()));
    }

    List<Watched> watched() {
        return request.operation() instanceof Operation.Program program ? program.watched() : List.of();
    }

    boolean crossesSlots() {
        return request.operation() instanceof Operation.Program program
                && program.keys().stream()
                        .anyMatch(key -> key.slot() != request.key().slot());
    }

    /** A step with its answer. */
    record Answered(Step step, ClientReply reply) {}

    List<Answered> answers() {
        if (!(reply instanceof ClientReply.Ran ran)) {
            return reply == null ? List.of() : List.of(new Answered(steps().getFirst(), reply));
        }
        List<Answered> answers = new ArrayList<>();
        for (int i = 0; i < ran.steps().size(); i++) {
            answers.add(new Answered(
                    steps().get(Math.max(0, ran.failedStep()) + i), ran.steps().get(i)));
        }
        return answers;
    }

    boolean hasWritten() {
        return answers().stream().anyMatch(answer -> answer.reply() instanceof ClientReply.Written);
    }

    /** What happens if an attempt succeeds. */
    List<Access> intended() {
        List<Access> accesses = watches();
        steps().forEach(step -> intend(step, accesses));
        return accesses;
    }

    /** What has happened according to the answer. A watch may break without a change, so that tells nothing. */
    List<Access> observed() {
        List<Access> accesses = answers().isEmpty() ? List.of() : watches();
        for (Answered answer : answers()) {
            if (answer.reply() instanceof ClientReply.Written written) {
                observe(answer.step(), written.result(), accesses);
            } else {
                accesses.add(Access.is(
                        answer.step().key().toString(),
                        text(shown(answer.reply()).latest())));
            }
        }
        return accesses;
    }

    private List<Access> watches() {
        List<Access> accesses = new ArrayList<>();
        watched().forEach(watch -> accesses.add(Access.is(watch.key().toString(), expected)));
        return accesses;
    }

    private void observe(Step step, Result result, List<Access> accesses) {
        String key = step.key().toString();
        accesses.add(result.existed() ? Access.isNot(key, null) : Access.is(key, null));
        if (step.operation() instanceof Operation.WithPrevious) {
            accesses.add(Access.is(key, text(result.previous())));
        }
        intend(step, accesses);
        if (step.operation() instanceof Operation.Add) {
            accesses.add(Access.is(key, Long.toString(result.number())));
        }
    }

    private void intend(Step step, List<Access> accesses) {
        String key = step.key().toString();
        if (step.operation().plain() instanceof Operation.Write write) {
            switch (write.condition()) {
                case Condition.None _ -> {}
                case Condition.Absent _ -> accesses.add(Access.is(key, null));
                case Condition.Present _ -> accesses.add(Access.isNot(key, null));
                case Condition.Matches _, Condition.Evictable _ -> accesses.add(Access.is(key, expected));
            }
            accesses.addAll(change(key, write));
        }
    }

    private static List<Access> change(String key, Operation.Write write) {
        return switch (write) {
            case Operation.Put put
            when put.expiry() instanceof Expiry.After ->
                List.of(Access.put(key, text(put.value())), Access.mayExpire(key));
            case Operation.Put put -> List.of(Access.put(key, text(put.value())));
            case Operation.Delete _ -> List.of(Access.put(key, null));
            case Operation.Expire _ -> List.of(Access.mayExpire(key));
            case Operation.Add add -> List.of(Access.add(key, add.amount()));
            default -> throw new IllegalArgumentException("no client sends " + write);
        };
    }

    /** The object that a read or a failed condition has found. */
    static KvObject shown(ClientReply reply) {
        return reply instanceof ClientReply.Value value
                ? value.object()
                : ((ClientReply.ConditionFailed) reply).object();
    }

    static @Nullable String text(@Nullable Sibling sibling) {
        return sibling == null || sibling.kind() == Kind.TOMBSTONE ? null : text(sibling.value());
    }

    private static String text(byte[] value) {
        return new String(value, StandardCharsets.UTF_8);
    }

    @Override
    public String toString() {
        return (intended().isEmpty() ? "the read of " + request.key() : intended()) + " of " + begunUs + " µs"
                + (request.id() == null ? "" : " with an id");
    }
}
