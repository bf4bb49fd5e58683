package dev.kvorum.sim.leader;

import dev.kvorum.core.command.Programs;
import dev.kvorum.core.request.Achieved;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.Condition;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.Step;
import dev.kvorum.core.request.Watched;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.sim.engine.Violation;
import dev.kvorum.sim.linear.Access;
import dev.kvorum.sim.linear.Call;
import dev.kvorum.sim.linear.Linearizability;
import dev.kvorum.sim.world.Witness;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What clients have asked and heard about two registers and a counter in one slot, or with {@code crossSlot} in two.
 * Checks each answer when it arrives, and the whole history at the end.
 */
final class Ledger {
    /** The counter comes last. */
    final List<Key> keys;

    final Map<Integer, Decisions> bySlot = new TreeMap<>();
    private final List<Errand> errands = new ArrayList<>();
    private final Map<Key, Errand> lastReads = new HashMap<>();
    private final Map<Watched, Long> watchedUs = new HashMap<>();

    /** For each slot, by virtual time, the highest revision that any client had heard of by then. */
    private final Map<Integer, TreeMap<Long, Long>> heard = new HashMap<>();

    /** Likewise for each key, the latest time in ms at which an answer has said that it was written. */
    private final Map<Key, TreeMap<Long, Long>> writtenMs = new HashMap<>();

    private final Witness witness;

    Ledger(List<Key> keys, int majority, Witness witness) {
        this.witness = witness;
        this.keys = keys;
        keys.forEach(key -> bySlot.putIfAbsent(key.slot(), new Decisions(key.slot(), majority)));
    }

    private Decisions decisions(Key key) {
        return Objects.requireNonNull(bySlot.get(key.slot()));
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
        Stream.concat(
                        errand.steps().stream().map(Step::key),
                        errand.watched().stream().map(Watched::key))
                .forEach(key -> Violation.unless(
                        decisions(key).isVouchedSince(errand.begunUs),
                        "rule 8: no majority has confirmed the term since %s",
                        errand));
        errand.answers().forEach(answer -> judge(errand, answer));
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
        return errand.request.id() == null
                || decisions(errand.request.key()).passedMsSince(errand.begunUs) >= Programs.RECEIPT_MS;
    }

    private void judge(Errand errand, Errand.Answered answer) {
        Key key = answer.step().key();
        long revision = answer.reply().revision();
        Violation.unless(revision <= decisions(key).time(), "L2: %s is answered with an undecided revision", errand);
        long before = hear(heard.computeIfAbsent(key.slot(), _ -> new TreeMap<>()), errand, revision);
        if (answer.reply() instanceof ClientReply.Written written) {
            if (errand.crossesSlots()) {
                Violation.unless(revision == 0, "L3: %s is answered with a revision that nobody can know", errand);
            } else {
                Violation.unless(revision > before, "L3: the revision of %s is not above %d", errand, before);
            }
            long beforeMs = hear(writtenMs.computeIfAbsent(key, _ -> new TreeMap<>()), errand, written.nowHlcMs());
            Violation.unless(
                    written.nowHlcMs() >= beforeMs || witness.hasTimeFallen(),
                    "L3: the time of %s has fallen for %s",
                    key,
                    errand);
            witness.onJudged(errand, errand.begunUs, written.nowHlcMs());
        } else if (answer.reply() instanceof ClientReply.Value value) {
            witness.onJudged(errand, errand.begunUs, value.nowHlcMs());
            Violation.unless(
                    Errand.text(value.object().latest()) == null
                            || value.object().newest(value.nowHlcMs()) != null,
                    "L1: %s finds an expired value and leaves it, so that a slower clock can bring it back",
                    errand);
        } else if (answer.step().operation() instanceof Operation.Write write) {
            Violation.unless(!isMet(write, Errand.shown(answer.reply())), "L1: %s fails without cause", errand);
        }
    }

    /** Notes what the request has heard, and returns the highest that anybody had heard before it began. */
    private static long hear(NavigableMap<Long, Long> highest, Errand errand, long news) {
        highest.putIfAbsent(-1L, 0L);
        highest.put(errand.endedUs, Math.max(news, highest.lastEntry().getValue()));
        return Objects.requireNonNull(highest.lowerEntry(errand.begunUs)).getValue();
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
                for (Decisions decisions : bySlot.values()) {
                    Violation.unless(
                            runs > 0 || !decisions.has(value), "L3: %s was refused, but has an effect", errand);
                    Violation.unless(decisions.timesWithoutExpiry(value) <= runs, "L5: %s counts twice", errand);
                }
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
                    // Without revisions, only real time tells which write came first.
                    .filter(other -> other.endedUs < errand.begunUs || !(errand.crossesSlots() || other.crossesSlots()))
                    .flatMap(other -> other.answers().stream())
                    .anyMatch(answer -> answer.step().key().equals(watch.key())
                            && answer.reply() instanceof ClientReply.Written written
                            && (errand.crossesSlots() || written.revision() < reply.revision()));
            Violation.unless(!isBroken, "L1: %s has run although its watched key was written", errand);
        }
    }
}
