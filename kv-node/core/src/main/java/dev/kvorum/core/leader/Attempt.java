package dev.kvorum.core.leader;

import dev.kvorum.core.command.Programs;
import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.redis.tree.ReadAhead;
import dev.kvorum.core.request.AttemptId;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.TransactionAnswer.Status;
import dev.kvorum.core.request.TransactionMessage;
import dev.kvorum.core.request.TransactionMessage.Abort;
import dev.kvorum.core.ring.Key;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One try of a {@link Convoy}: it locks and runs until it lacks nothing, and then begins its {@link Vote}. */
final class Attempt {

    static final Failed CLOSED =
            Failed.notApplied(ErrorCode.OVERLOADED, "a backup has paused the transactions across slots: try again");

    private static final Failed TOO_MANY_RUNS = Failed.notApplied(
            ErrorCode.OVERLOADED,
            "the request ran out of time, because a script across slots had to run again for each further key or"
                    + " element: declare its keys, or give them the same {hash tag}");

    private static final Failed LOCKS_LOST = Failed.notApplied(
            ErrorCode.OVERLOADED,
            "the request ran out of time after older transactions or a new leader had taken its keys: try again");

    private static final Failed SLOW_RUN = Failed.notApplied(
            ErrorCode.OVERLOADED,
            "a long command or script across slots did not end in time: split it, or send fewer at once");

    /** Another attempt would fail in the same way. */
    private static final List<ErrorCode> LASTING =
            List.of(ErrorCode.STORAGE_FULL, ErrorCode.BUCKET_FULL, ErrorCode.POSSIBLE_LOSS, ErrorCode.VALUE_TOO_LARGE);

    private static final int ANSWER_MS = 2_000;

    /** An attempt that passes one of these is a long one. */
    private static final int LONG_BYTES = 256 << 10;

    private static final int LONG_RUNS = 16;

    /** So many runs may only descend a tree. */
    private static final int RUNS_BEFORE_READ_AHEAD = 3;

    final AttemptId id;
    final LockedKeys keys;
    private final Leader leader;
    private final LaneState here;
    private final Convoy convoy;
    private @Nullable ConvoyRun run;
    private int runs;
    boolean isAborted;

    Attempt(Leader leader, Convoy convoy, AttemptId id) {
        this.leader = leader;
        this.here = leader.here;
        this.convoy = convoy;
        this.id = id;
        this.keys = new LockedKeys(leader, convoy, this);
    }

    void begin() {
        Set<Key> named = new LinkedHashSet<>();
        for (LeaderRequest job : convoy.members) {
            ClientRequest request = job.call.request();
            named.addAll(Programs.named(request.key(), request.operation()));
            Key receipt = Programs.receiptKey(request);
            if (receipt != null) {
                named.add(receipt);
            }
        }
        keys.begin(named, leader.shared.recentPages.of(convoy.first));
    }

    /** Charges the locked objects and the last run's results. Returns false if the attempt has ended for that. */
    boolean onGrown() {
        long maxBytes = maxLockedBytes();
        if (keys.bytes > maxBytes) {
            convoy.fail(tooLarge("read", maxBytes));
            return false;
        }
        long resultBytes = run == null ? 0 : run.resultBytes;
        if (keys.bytes + resultBytes > LONG_BYTES || runs > LONG_RUNS || convoy.bounds.isWide()) {
            convoy.onLongProgress();
        }
        return convoy.hold(keys.bytes, resultBytes);
    }

    private long maxLockedBytes() {
        return leader.longRuns.maxMemoryBytes() / 2;
    }

    static Failed tooLarge(String verb, long maxBytes) {
        return Failed.notApplied(
                ErrorCode.VALUE_TOO_LARGE,
                "a command or transaction across slots may " + verb + " at most " + maxBytes
                        + " bytes: split it, or give its keys the same {hash tag}");
    }

    void onLocked() {
        if (run != null && run.hasGuessedRight() && !keys.cameLate()) {
            beginVote(run);
        } else {
            runInTurn();
        }
    }

    private void runInTurn() {
        if (isAborted) {
            return;
        }
        ClientRequest request = convoy.members.getFirst().call.request();
        if (convoy.bounds.isWide()) {
            runOnWorker();
        } else if (here.deferrals.admits(request)) {
            ConvoyRun brief = newRun();
            brief.runOn(here, here.deferrals::isOverdue);
            onRun(brief);
        } else {
            // The convoy watches the deadlines itself.
            here.deferrals.defer(request, Long.MAX_VALUE, this::runInTurn, _ -> {});
        }
    }

    private void runOnWorker() {
        convoy.onLongProgress();
        if (convoy.hold(keys.bytes, convoy.runBytes)) {
            convoy.obstacle = runs > LONG_RUNS ? TOO_MANY_RUNS : SLOW_RUN;
            ConvoyRun wide = newRun();
            here.trace(ReplicationEffect.Event.LONG_RUN, leader.shard);
            leader.shared.onWorker(wide, () -> onRun(wide));
        }
    }

    private ConvoyRun newRun() {
        runs++;
        run = new ConvoyRun(leader, convoy, keys);
        return run;
    }

    private void onRun(ConvoyRun ended) {
        if (isAborted) {
            return;
        }
        if (ended.killed >= 0) {
            convoy.members.get(ended.killed).call.answer(LongRun.KILLED);
            convoy.restart();
        } else if (ended.needsMore && !convoy.widen(ended.wantedBytes) && ended.missing.isEmpty()) {
            convoy.fail(tooLarge("keep", convoy.runBytes));
        } else {
            if (runs > RUNS_BEFORE_READ_AHEAD && !ended.missing.isEmpty()) {
                // Pages that are never used must leave most of the limit to those that are.
                long randomBytes = runs > LONG_RUNS ? maxLockedBytes() / 4 - keys.bytes : 0;
                ended.readAhead(new ReadAhead((maxLockedBytes() - keys.bytes) / 8, randomBytes));
            }
            if (runs > LONG_RUNS) {
                convoy.obstacle = TOO_MANY_RUNS;
            }
            keys.add(ended.missing);
        }
    }

    private void beginVote(ConvoyRun last) {
        if (convoy.sharesLocks && !last.changes.isEmpty()) {
            convoy.sharesLocks = false;
            convoy.restart();
        } else {
            leader.shared.recentPages.note(convoy.first, last.usedPages());
            new Vote(leader, convoy, this, last).begin();
        }
    }

    /** The reply is dropped if the attempt was aborted meanwhile. */
    void ask(LockedKeys.Part part, TransactionMessage message, Consumer<ClientReply> then) {
        int timeoutMs =
                convoy.needsTime() && message instanceof TransactionMessage.Prepare ? Convoy.LONG_STEP_MS : ANSWER_MS;
        leader.ask(convoy.first, part.slots.first(), message, timeoutMs, reply -> {
            if (!isAborted) {
                then.accept(reply);
            }
        });
    }

    /** Ends the attempt after a participant's refusal or failure. */
    void onRefused(ClientReply reply) {
        if (reply instanceof Failed failed) {
            ErrorCode code = failed.code();
            Failed why = Failed.notApplied(code, failed.detail());
            if (LASTING.contains(code)) {
                convoy.fail(why);
            } else if (code == ErrorCode.OVERLOADED) {
                convoy.pause(why);
            } else {
                convoy.onUnavailable(why);
            }
        } else if (reply instanceof ClientReply.Participated it && it.answer() == Status.CLOSED) {
            convoy.pause(CLOSED);
        } else {
            convoy.obstacle = LOCKS_LOST;
            convoy.restart();
        }
    }

    /** A participant that misses the message asks. */
    void abort() {
        isAborted = true;
        if (run != null) {
            run.kill();
        }
        keys.parts.values().stream().filter(part -> part.wasAsked).forEach(part -> ask(part, new Abort(id), _ -> {}));
    }
}
