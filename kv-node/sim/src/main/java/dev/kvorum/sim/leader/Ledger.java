package dev.kvorum.sim.leader;

import dev.kvorum.core.command.Programs;
import dev.kvorum.core.request.Achieved;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.Condition;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.Watched;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.sim.engine.Violation;
import dev.kvorum.sim.linear.Access;
import dev.kvorum.sim.linear.Call;
import dev.kvorum.sim.linear.Linearizability;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What clients have asked and heard about two registers and a counter in one slot. Checks each answer when it arrives,
 * and the whole history at the end.
 */
final class Ledger {
    /** The counter comes last. */
    final List<Key> keys;

    final Decisions decisions;
    private final List<Errand> errands = new ArrayList<>();
    private final Map<Key, Errand> lastReads = new HashMap<>();
    private final Map<Watched, Long> watchedUs = new HashMap<>();

    /** By virtual time, the highest revision that any client had heard of by then. */
    private final TreeMap<Long, Long> heard = new TreeMap<>();

    Ledger(List<Key> keys, Decisions decisions) {
        this.keys = keys;
        this.decisions = decisions;
        heard.put(-1L, 0L);
    }

    ClientReply.@Nullable Value lastRead(Key key) {
        Errand read = lastReads.get(key);
        return read != null ? (ClientReply.Value) read.reply : null;
    }

    void onAsked(Errand errand) {
        errands.add(errand);
        for (Watched watch : errand.watched()) {
            watchedUs.put(watch, Objects.requireNonNull(lastReads.get(watch.key())).endedUs);
        }
    }

    /** Called with each answer that is no failure, except those to {@code r=one}. */
    void onAnswered(Errand errand, ClientReply reply, long nowUs) {
        if (errand.reply != null) {
            requireSame(errand, errand.reply, reply);
            return;
        }
        errand.openAttempts--;
        errand.reply = reply;
        errand.endedUs = nowUs;
        Violation.unless(reply.revision() <= decisions.time(), "L2: %s is answered with an undecided revision", errand);
        Violation.unless(
                decisions.isVouchedSince(errand.begunUs),
                "rule 8: no majority has confirmed the term since %s",
                errand);
        errand.answers().forEach(answer -> judge(errand, answer));
        heard.put(nowUs, Math.max(reply.revision(), heard.lastEntry().getValue()));
        if (reply instanceof ClientReply.Value) {
            lastReads.put(errand.request.key(), errand);
        }
    }

    private void requireSame(Errand errand, ClientReply first, ClientReply again) {
        Violation.unless(
                first.with(Achieved.NOTHING).equals(again.with(Achieved.NOTHING)) || mayRunAgain(errand),
                "L5: %s is answered with %s, and then with %s",
                errand,
                first,
                again);
    }

    /** A clock that jumps ahead ends receipts early. */
    private boolean mayRunAgain(Errand errand) {
        return errand.request.id() == null || decisions.passedMsSince(errand.begunUs) >= Programs.RECEIPT_MS;
    }

    private void judge(Errand errand, Errand.Answered answer) {
        if (answer.reply() instanceof ClientReply.Written written) {
            long before =
                    Objects.requireNonNull(heard.lowerEntry(errand.begunUs)).getValue();
            Violation.unless(written.revision() > before, "L3: the revision of %s is not above %d", errand, before);
        } else if (answer.reply() instanceof ClientReply.Value value) {
            Violation.unless(
                    Errand.text(value.object().latest()) == null
                            || value.object().newest(value.nowHlcMs()) != null,
                    "L1: %s finds an expired value and leaves it, so that a slower clock can bring it back",
                    errand);
        } else if (answer.step().operation() instanceof Operation.Write write) {
            Violation.unless(!isMet(write, Errand.shown(answer.reply())), "L1: %s fails without cause", errand);
        }
    }

    private static boolean isMet(Operation.Write write, KvObject found) {
        boolean isPresent = Errand.text(found.latest()) != null;
        return switch (write.condition()) {
            case Condition.None _ -> isPresent || !(write instanceof Operation.Expire);
            case Condition.Absent _ -> !isPresent;
            case Condition.Present _ -> isPresent;
            case Condition.Matches(long digest) -> isPresent && found.digest() == digest;
            case Condition.Evictable(long digest) -> found.digest() == digest;
        };
    }

    /** Checks the whole history. Requests that are still open have an unknown outcome. */
    void close() {
        List<Call> history = new ArrayList<>();
        for (Errand errand : errands) {
            int doubtful = doubtfulRuns(errand);
            if (errand.reply != null && !errand.answers().isEmpty()) {
                history.add(new Call(errand.begunUs, errand.endedUs, errand.observed()));
            }
            for (int i = 0; i < doubtful && !errand.intended().isEmpty(); i++) {
                history.add(new Call(errand.begunUs, Long.MAX_VALUE, errand.intended()));
            }
            requireAtMost(errand, doubtful + (errand.hasWritten() ? 1 : 0));
            errand.watched().forEach(watch -> requireUnbroken(errand, watch));
        }
        Linearizability.violation(history).ifPresent(violation -> {
            throw new Violation("L1: " + violation);
        });
    }

    private int doubtfulRuns(Errand errand) {
        if (mayRunAgain(errand)) {
            return errand.openAttempts;
        }
        return errand.reply == null ? Math.min(1, errand.openAttempts) : 0;
    }

    /** Values with an expiry are not counted, because a change of expiry writes the same value again. */
    private void requireAtMost(Errand errand, int runs) {
        for (Access access : errand.intended()) {
            String value = access.value();
            if (access.kind() == Access.Kind.PUT && value != null) {
                Violation.unless(runs > 0 || !decisions.has(value), "L3: %s was refused, but has an effect", errand);
                Violation.unless(decisions.timesWithoutExpiry(value) <= runs, "L5: %s counts twice", errand);
            }
        }
    }

    /** The history alone would miss a key that was absent, then written, and deleted again. */
    private void requireUnbroken(Errand errand, Watched watch) {
        ClientReply reply = errand.reply;
        if (reply != null && errand.hasWritten()) {
            long sinceUs = Objects.requireNonNull(watchedUs.get(watch));
            boolean isBroken = errands.stream()
                    .filter(other -> other.begunUs > sinceUs && other.begunUs < errand.endedUs)
                    .flatMap(other -> other.answers().stream())
                    .anyMatch(answer -> answer.step().key().equals(watch.key())
                            && answer.reply() instanceof ClientReply.Written written
                            && written.revision() < reply.revision());
            Violation.unless(!isBroken, "L1: %s has run although its watched key was written", errand);
        }
    }
}
