package dev.kvorum.core.leader.transaction;

import dev.kvorum.core.lane.WorkerTask;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.leader.journal.Leadership;
import dev.kvorum.core.leader.journal.ShardJournal;
import dev.kvorum.core.leader.program.LongRuns;
import dev.kvorum.core.leader.request.LeaderRequest;
import dev.kvorum.core.leader.request.Replies;
import dev.kvorum.core.leader.request.RequestState;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.KeyFilter;
import dev.kvorum.core.request.TransactionAnswer;
import dev.kvorum.core.request.TransactionAnswer.DatabaseLocked;
import dev.kvorum.core.request.TransactionAnswer.Locked;
import dev.kvorum.core.request.TransactionAnswer.Status;
import dev.kvorum.core.request.TransactionMessage.LockDatabase;
import dev.kvorum.core.request.TransactionMessage.Survey;
import dev.kvorum.core.request.WholeCommand;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A participant's part in the transactions that lock a whole database (rules W1 to W5). */
final class DatabaseLocks {

    /** The writers of all shards wait meanwhile, so neither side waits longer for the other. */
    static final int ANSWER_MS = 600;

    private static final int MAX_WAIT_MS = 500;

    /** A coordinator that still waits repeats its survey within this time. */
    private static final int ASKS_AGAIN_MS = 250;

    private final LaneTransactions lane;
    private final Replies replies;
    private final ShardJournal journal;
    private final KeyLocks locks;
    private final LongRuns longRuns;
    private final Leadership leadership;
    private final LaneState here;

    /** By bucket, until when no further long program begins. */
    private final Map<Integer, Long> awaitedUntilMs = new TreeMap<>();

    DatabaseLocks(LaneTransactions lane, Replies replies, ShardJournal journal, KeyLocks locks, LongRuns longRuns) {
        this.lane = lane;
        this.replies = replies;
        this.journal = journal;
        this.locks = locks;
        this.longRuns = longRuns;
        this.leadership = journal.leadership;
        this.here = leadership.here;
    }

    boolean isAwaited(Key key) {
        return !awaitedUntilMs.isEmpty()
                && here.nowMs() < awaitedUntilMs.getOrDefault(key.baseBucket(), Long.MIN_VALUE);
    }

    /** Rule W1. The branches are those with locks in the database. */
    void onSurvey(LeaderRequest job, Survey survey, List<Branch> present) {
        List<Branch> inTheWay = present.stream()
                .filter(branch -> survey.command().clears() || !branch.isShared)
                .filter(branch -> branch.hasAllLocks
                        || !branch.isYoungerThan(
                                survey.lock().ageMs(), survey.attempt().number()))
                .toList();
        Failed obstacle = obstacle(job, survey.bucket(), survey.command());
        if (obstacle != null) {
            job.answer(obstacle);
        } else if (inTheWay.stream().anyMatch(branch -> branch.isInDoubt)) {
            job.answer(busy("waits to hear how a transaction has ended"));
        } else if (longRuns.isLongIn(survey.bucket())) {
            awaitedUntilMs.put(Key.baseOf(survey.bucket()), here.nowMs() + ASKS_AGAIN_MS);
            job.answerAtOnce(Status.PENDING_LONG);
        } else if (inTheWay.stream().anyMatch(branch -> branch.isLong)) {
            job.answerAtOnce(Status.PENDING_LONG);
        } else {
            job.answerAtOnce(new TransactionAnswer.Done(leadership.slots));
        }
    }

    private @Nullable Failed obstacle(LeaderRequest job, int bucket, WholeCommand command) {
        if (!here.table().has(Feature.DATABASE_LOCKS)) {
            return busy("has yet to hear of feature level " + Feature.DATABASE_LOCKS.level());
        }
        if (!command.clears() && (!longRuns.hasCaughtUp(job.key(), slotsOf(bucket)) || journal.hasAdoptedRenewals())) {
            return busy("must catch up before it can read all keys");
        }
        return command == WholeCommand.PIN && !lane.views.makeRoom(bucket, leadership.slots)
                ? busy("serves too many commands that read many keys: send fewer at once")
                : null;
    }

    private Failed busy(String why) {
        return Failed.notApplied(ErrorCode.OVERLOADED, "the leader of shard " + leadership.shard + " " + why);
    }

    private SlotRange slotsOf(int bucket) {
        return Key.hasSlot(bucket) ? Key.slotsOf(bucket) : leadership.slots;
    }

    /** Runs again whenever the leader is resumed, until the request is answered or a worker pins the store. */
    void onLock(LeaderRequest job, Branch branch, LockDatabase whole, List<Branch> present) {
        job.become(RequestState.RANGE_LOCK);
        branch.isWhole = true;
        Failed obstacle = obstacle(job, whole.bucket(), whole.command());
        if (obstacle != null) {
            job.answer(obstacle);
        } else if (whole.command().clears() ? hasAlone(branch, whole.bucket(), present) : isStill(branch, whole)) {
            grant(job, branch, whole);
        } else if (here.nowMs() - branch.lockingSinceMs >= MAX_WAIT_MS) {
            job.answerAtOnce(Status.PENDING);
        }
    }

    /** Rule W3. */
    private boolean hasAlone(Branch branch, int bucket, List<Branch> present) {
        List<Branch> others = present.stream().filter(other -> other != branch).toList();
        locks.holdToClear(branch, bucket, others);
        return others.stream().allMatch(other -> other.hasEnded) && !longRuns.mayChange(bucket);
    }

    /** Rule W2: whether nobody can write to the database, and the store has all of it. */
    private boolean isStill(Branch branch, LockDatabase whole) {
        var range = new KeyFilter(List.of(new Key(whole.bucket(), new byte[0])), KeyFilter.ANY, true);
        if (!locks.acquire(branch, range) || longRuns.mayChange(range)) {
            return false;
        }
        boolean isStored = journal.marks.round() <= journal.decided()
                && journal.keys.hasStoredAllAgreed()
                && !journal.keys.hasUnpublished(range::hasInRange);
        if (!isStored && !branch.hasFlushed) {
            branch.hasFlushed = true;
            journal.flush(0, _ -> leadership.becomeDue());
        }
        return isStored && (whole.command() != WholeCommand.PIN || lane.mayScan(leadership));
    }

    private void grant(LeaderRequest job, Branch branch, LockDatabase whole) {
        switch (whole.command()) {
            case CLEAR, CLEAR_ALL -> answer(job, branch, -1);
            case COUNT ->
                answer(
                        job,
                        branch,
                        lane.counter.keys(leadership.shard, whole.bucket()).orElse(-1));
            case PIN -> pin(job, branch, whole);
        }
    }

    private void pin(LeaderRequest job, Branch branch, LockDatabase whole) {
        SlotRange slots = slotsOf(whole.bucket());
        var content = new Views.Content(
                whole.bucket(),
                leadership.slots,
                RangeReads.occupied(here, slots, slots.first()),
                journal.marks.decided());
        // Rule 27: any value of the view may have expired.
        branch.firstListedEndMs = 0;
        replies.chunks.onShown();
        job.become(RequestState.WORKER);
        lane.onScanBegun();
        leadership.lane.<WorkerTask.Pin>briefly(worker -> worker.pin(slots), pin -> {
            lane.onScanEnded();
            boolean isInTime = !job.endIfAnswered() && !branch.hasEnded && !branch.hasAllLocks;
            if (pin != null && isInTime) {
                lane.views.keep(branch.attempt, content, pin, whole.readers());
                answer(job, branch, -1);
            } else if (pin != null) {
                lane.views.close(pin);
            }
        });
    }

    private void answer(LeaderRequest job, Branch branch, long keys) {
        var locked = new Locked(branch.stamp, leadership.clock.nextExpiryTime(), 0, List.of());
        job.answerAtOnce(new DatabaseLocked(locked, here.self, keys));
    }
}
