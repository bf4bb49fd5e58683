package dev.kvorum.sim.check;

import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Expiry;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.sim.engine.Violation;
import java.util.TreeSet;

/**
 * Checks that wrong clocks do not reach clients (I17). Every answer says by which time its values count as live, and
 * that must be the true time. With a later one, living values vanish and locks are given twice; with an earlier one,
 * dead values live on. A new value must expire by the true time too, and a key's own context must be accepted.
 */
public final class ClockChecker {

    /** What the checker has to know about the clocks and disks of the simulated cluster. */
    public interface Terms {

        /** The true time at this virtual time, in milliseconds since 1970. */
        long trueMs(long us);

        /** How far a node's time may be from the true time because of clocks that are only a little wrong. */
        long toleranceMs();

        /** Whether every node has been able to know the true time since this virtual time. */
        boolean isTimeKnownSince(long us);

        /** Whether the disks of all the key's replicas hold a timestamp that is at least {@code hlc}. */
        boolean allHaveReached(Key key, long hlc);
    }

    private final Terms terms;

    /** The numbers of the writes whose context was not above the key's timestamp when they were sent. */
    private final TreeSet<Long> withOwnContext = new TreeSet<>();

    public ClockChecker(Terms terms) {
        this.terms = terms;
    }

    /** Called when a client sends a request. */
    public void onAsked(Attempt attempt) {
        if (hasOwnContext(attempt)) {
            withOwnContext.add(attempt.number());
        }
    }

    private boolean hasOwnContext(Attempt attempt) {
        return attempt.request().operation() instanceof Operation.Write
                && attempt.request().contextHlc() != 0
                && terms.allHaveReached(attempt.key(), attempt.request().contextHlc());
    }

    /** Called when a client gets an answer. */
    public void onReply(Attempt attempt, ClientReply reply, long nowUs) {
        switch (reply) {
            case ClientReply.Value value -> onJudged(attempt, attempt.startedUs(), value.nowHlcMs(), nowUs);
            case ClientReply.Ran _, ClientReply.Answered _, ClientReply.Participated _ -> {}
            case ClientReply.Written written -> onJudged(attempt, attempt.startedUs(), written.nowHlcMs(), nowUs);
            case ClientReply.ConditionFailed failed -> onJudged(attempt, attempt.startedUs(), failed.nowHlcMs(), nowUs);
            case ClientReply.Failed failed ->
                Violation.unless(
                        failed.code() != ErrorCode.BAD_REQUEST
                                || !withOwnContext.contains(attempt.number())
                                || !hasOwnContext(attempt),
                        "I17: the context of %s is its key's own, and was refused: %s",
                        attempt,
                        failed);
        }
    }

    /** Called when a client is told that its write is stored, as the value {@code written}. */
    public void onWritten(Attempt attempt, Sibling written, long nowUs) {
        if (attempt.request().operation() instanceof Operation.Put put
                && put.expiry() instanceof Expiry.After(long ttlMs)) {
            long errorMs = errorMs(attempt.startedUs(), written.expiresAtMs() - ttlMs, nowUs);
            Violation.unless(errorMs <= 0, "I17: the value of %s expires %s ms too late", attempt, errorMs);
            Violation.unless(errorMs >= 0, "I17: the value of %s expires %s ms too soon", attempt, -errorMs);
        }
    }

    /** Called with the time by which a request's values have counted as live. */
    public void onJudged(Object attempt, long startedUs, long judgedByMs, long nowUs) {
        long errorMs = errorMs(startedUs, judgedByMs, nowUs);
        Violation.unless(
                errorMs <= 0,
                "I17: %s was judged by a time %s ms ahead, at which living values are gone and held locks are free",
                attempt,
                errorMs);
        Violation.unless(
                errorMs >= 0,
                "I17: %s was judged by a time %s ms behind, at which dead values live",
                attempt,
                -errorMs);
    }

    /** How far this time is after (or, if negative, before) those that a node may use for the request; else 0. */
    private long errorMs(long startedUs, long usedMs, long nowUs) {
        long leastMs = terms.trueMs(startedUs) - terms.toleranceMs();
        long mostMs = terms.trueMs(nowUs) + terms.toleranceMs();
        return terms.isTimeKnownSince(startedUs) ? usedMs - Math.clamp(usedMs, leastMs, mostMs) : 0;
    }
}
