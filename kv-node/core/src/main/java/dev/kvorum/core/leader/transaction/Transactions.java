package dev.kvorum.core.leader.transaction;

import dev.kvorum.core.command.Programs;
import dev.kvorum.core.lane.Leading;
import dev.kvorum.core.lane.clear.ClearMarks;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.leader.journal.JournalRecords;
import dev.kvorum.core.leader.program.LongRuns;
import dev.kvorum.core.leader.request.LeaderRequest;
import dev.kvorum.core.leader.request.Replies;
import dev.kvorum.core.leader.request.Requests;
import dev.kvorum.core.leader.transaction.Convoys.Convoy;
import dev.kvorum.core.request.AttemptId;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.TransactionAnswer.Status;
import dev.kvorum.core.request.TransactionMessage;
import dev.kvorum.core.request.TransactionMessage.Abort;
import dev.kvorum.core.request.TransactionMessage.Ask;
import dev.kvorum.core.request.TransactionMessage.Commit;
import dev.kvorum.core.request.TransactionMessage.ListKeys;
import dev.kvorum.core.request.TransactionMessage.Lock;
import dev.kvorum.core.request.TransactionMessage.LockDatabase;
import dev.kvorum.core.request.TransactionMessage.Prepare;
import dev.kvorum.core.request.TransactionMessage.Survey;
import dev.kvorum.core.request.TransactionMessage.WritePages;
import dev.kvorum.core.request.WholeCommand;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.wire.WireReader;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** One leader's share in the transactions across slots, as their coordinator and as a participant. */
public final class Transactions {

    public final KeyLocks locks;

    private final LaneState here;
    private final Participant participant;
    private final Decisions decisions;
    private final Convoys convoys;

    public Transactions(LaneTransactions lane, Requests requests, Replies replies, LongRuns longRuns) {
        here = requests.journal.leadership.here;
        participant = new Participant(lane, requests, replies, longRuns);
        locks = participant.locks;
        decisions = new Decisions(lane, requests.journal);
        convoys = new Convoys(new Coordination(lane, requests.journal, replies, participant, decisions));
    }

    /** How many locks, attempts, intents and decisions there are. */
    public int size() {
        return locks.size() + participant.size() + convoys.size() + decisions.size();
    }

    public boolean waitsForRoom() {
        return participant.waitsForRoom() || convoys.waitsForRoom();
    }

    public OptionalLong oldestIntentRound() {
        return participant.oldestIntentRound();
    }

    public boolean hasIntentUpTo(long interval) {
        return participant.hasIntentUpTo(interval);
    }

    /** Rule T14. */
    public Leading.Closing close(int maxMs) {
        return participant.close(maxMs);
    }

    /** Whether an attempt with locks in this database, or in all that the number covers, can no longer be aborted. */
    public boolean mayCommitIn(int bucket) {
        return participant.branchesIn(bucket).stream().anyMatch(branch -> branch.hasAllLocks);
    }

    public boolean isInDoubtIn(int bucket) {
        return participant.branchesIn(bucket).stream().anyMatch(branch -> branch.isInDoubt);
    }

    /** Rule F2. None of these attempts may have all its locks. */
    public void abortIn(int bucket) {
        participant.branchesIn(bucket).forEach(participant::abort);
    }

    /** Until the next call, no further attempt with locks in these databases may vote. */
    public void holdUp(List<Integer> buckets) {
        participant.heldUp = buckets;
    }

    /** Whether long programs in this key's bucket must not begin, because a series of them would starve a command. */
    public boolean awaitsDatabaseOf(Key key) {
        return participant.databases.isAwaited(key);
    }

    public void adopt(Key key, byte[] value) {
        if (key.bytes()[0] == JournalRecords.INTENT || ClearMarks.isIntent(key)) {
            participant.adopt(Intent.read(new WireReader(value)));
        } else {
            decisions.adopt(key, new WireReader(value));
        }
    }

    /** Takes the request over, and returns true, if another leader has sent it, or if it names keys of other slots. */
    public boolean take(LeaderRequest job) {
        if (job.operation() instanceof Operation.Participate(var message)) {
            onMessage(job, message);
            return true;
        }
        if (WholeCommand.of(job.operation()) != null) {
            convoys.add(job);
            return true;
        }
        boolean crosses = job.keys.size() == 0
                && Programs.isProgram(job.operation())
                && here.settings(job.key()).crossSlot()
                && Programs.leaves(job.key().slot(), job.operation());
        if (crosses) {
            convoys.add(job);
        }
        return crosses;
    }

    /** The same if a run in its own slot has needed another. */
    public boolean takeIfCrossing(LeaderRequest job, Programs.@Nullable Run run) {
        boolean crosses = run instanceof Programs.Done done
                && Programs.CROSS_SLOT.equals(done.reply())
                && here.settings(job.key()).crossSlot();
        if (crosses) {
            convoys.add(job);
        }
        return crosses;
    }

    private void onMessage(LeaderRequest job, TransactionMessage message) {
        switch (message) {
            case Lock lock -> participant.onLock(job, lock);
            case ListKeys list -> participant.onList(job, list);
            case Survey survey -> participant.databases.onSurvey(job, survey, participant.branchesIn(survey.bucket()));
            case LockDatabase whole -> participant.onLockDatabase(job, whole);
            case WritePages write -> participant.onWritePages(job, write);
            case Prepare prepare -> participant.onPrepare(job, prepare);
            case Commit commit -> participant.onCommit(job, commit);
            case Abort(AttemptId attempt) -> participant.onAbort(job, attempt);
            case Ask(AttemptId attempt) -> onAsked(job, attempt);
        }
    }

    /** Rule T10. */
    private void onAsked(LeaderRequest job, AttemptId attempt) {
        Convoy running = convoys.running.get(attempt);
        if (running == null && !decisions.has(attempt)) {
            participant.confirm(job, 0, Status.ABORTED);
        } else {
            job.answerAtOnce(running != null && running.needsTime() ? Status.PENDING_LONG : Status.PENDING);
            decisions.onAsked(attempt);
        }
    }

    public void onDecided() {
        decisions.onDecided();
        convoys.onDecided();
    }

    /** Repeats the offers that wait for the journal, and begins the next convoys. */
    public void resume() {
        participant.resume();
        convoys.resume();
    }

    public void onStoreFailed() {
        participant.onStoreFailed();
    }

    public void onTick() {
        locks.onTick();
        participant.onTick();
        convoys.onTick();
        decisions.onTick();
    }

    public void end() {
        convoys.end();
        participant.onTermEnded();
    }
}
