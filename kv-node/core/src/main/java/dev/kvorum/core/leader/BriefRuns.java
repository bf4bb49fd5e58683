package dev.kvorum.core.leader;

import dev.kvorum.core.command.Effort;
import dev.kvorum.core.command.Programs;
import dev.kvorum.core.command.Shrinking;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.leader.journal.Leadership;
import dev.kvorum.core.leader.journal.ShardJournal;
import dev.kvorum.core.leader.program.LongRuns;
import dev.kvorum.core.leader.request.ChunkLeases;
import dev.kvorum.core.leader.request.ExpiryEvents;
import dev.kvorum.core.leader.request.LeaderRequest;
import dev.kvorum.core.leader.request.Replies;
import dev.kvorum.core.leader.request.RequestState;
import dev.kvorum.core.leader.request.Requests;
import dev.kvorum.core.leader.request.RunOffer;
import dev.kvorum.core.leader.transaction.KeyLocks;
import dev.kvorum.core.leader.transaction.Transactions;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.Growth;
import dev.kvorum.core.request.Notice;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.KvObject;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Runs requests in one step on the event loop, and runs them again when the journal has made them wait. */
final class BriefRuns {

    /** A read by rank in a busy queue could need yet another page in each run, unless it takes the lock. */
    private static final int MAX_RERUNS = 16;

    private final Requests requests;
    private final Replies replies;
    private final LongRuns longRuns;
    private final Transactions transactions;
    private final KeyLocks locks;
    private final ShardJournal journal;
    private final Leadership leadership;
    private final LaneState here;

    /** The request that has waited for room in the journal, and now waits for its turn. */
    private @Nullable LeaderRequest dequeued;

    /** The key that the present run has found locked. */
    private @Nullable Key hidden;

    BriefRuns(Requests requests, Replies replies, LongRuns longRuns, Transactions transactions) {
        this.requests = requests;
        this.replies = replies;
        this.longRuns = longRuns;
        this.transactions = transactions;
        this.locks = transactions.locks;
        this.journal = requests.journal;
        this.leadership = journal.leadership;
        this.here = leadership.here;
    }

    /** Runs a request that has its keys, now or in a later turn of the event loop. */
    void begin(LeaderRequest job) {
        if (here.deferrals.admits(job.request())) {
            run(job);
            return;
        }
        job.become(RequestState.TURN);
        here.deferrals.defer(job.request(), job.givesUpAtMs(), () -> onTurn(job), refusal -> {
            job.answer(refusal);
            onTurn(job);
        });
    }

    private void onTurn(LeaderRequest job) {
        if (!leadership.hasEnded()) {
            requests.run(job);
            if (job == dequeued) {
                dequeued = null;
                runWhileRoomLasts();
            }
        }
    }

    private void run(LeaderRequest job) {
        var times = new Programs.Times(
                leadership.clock.nextTime(),
                leadership.clock.expiryMs(),
                journal.decidedTime(),
                here.horizons.ms(leadership.shard),
                replies.chunks.shownUpTo(),
                null);
        Effort effort = job.effort();
        effort.endWhen(here.deferrals::isOverdue);
        hidden = null;
        Programs.Run run = Programs.run(job.request(), key -> show(job, key), times, here, effort);
        if (effort.hasShownChunks()) {
            replies.chunks.onShown();
        }
        if (waitsForLock(job, run) || transactions.takeIfCrossing(job, run)) {
            return;
        }
        if (effort.hasPassedBounds() || (run instanceof Programs.Missing && job.countRerun() > MAX_RERUNS)) {
            longRuns.add(job);
            return;
        }
        switch (run) {
            case Programs.Missing missing -> requests.load(job, missing.keys());
            case Programs.Done done when done.reply().equals(Effort.CROWDED) -> job.crowdOut();
            case Programs.Done done -> onDone(job, done, times.nowMs());
        }
    }

    private @Nullable KvObject show(LeaderRequest job, Key key) {
        if (locks.hides(key)) {
            hidden = key;
            return null;
        }
        return job.show(key);
    }

    private boolean waitsForLock(LeaderRequest job, Programs.Run run) {
        if (job.lockWaits() > 0) {
            // Others wait behind its place in the queue.
            leadership.becomeDue();
        }
        Key locked = hidden == null && run instanceof Programs.Done done
                ? locks.anyLocked(done.changed().keySet())
                : hidden;
        if (locked != null) {
            locks.await(job, locked);
        }
        return locked != null;
    }

    private void onDone(LeaderRequest job, Programs.Done done, long nowMs) {
        if (!done.changed().isEmpty() && longRuns.blocks(job)) {
            return;
        }
        job.onRun(done.reply(), List.of());
        if (!RunOffer.needsRound(job, done)) {
            replies.afterConfirmation(job);
        } else if (replies.chunks.forbid(job.key(), done.changed().keySet())) {
            job.answer(ChunkLeases.LEASED);
        } else {
            switch (journal.offer(new Commit(job, done, nowMs))) {
                case ShardJournal.Accepted _ -> {}
                case ShardJournal.Wait.ROOM -> job.become(RequestState.ROOM);
                case ShardJournal.Wait.RECORD_ROOM -> job.become(RequestState.RECORD_ROOM);
                case ShardJournal.Refused(Failed why) -> job.answer(why);
            }
        }
    }

    /** Stops at a request that has to wait for time. Otherwise all would run later, only to find the journal full. */
    void runWhileRoomLasts() {
        while (dequeued == null && requests.has(RequestState.ROOM) && journal.hasRoom()) {
            LeaderRequest job = requests.first(RequestState.ROOM);
            job.refuseIfLate();
            requests.run(job);
            dequeued = job.state() == RequestState.TURN ? job : null;
        }
    }

    /** Runs the requests whose other waits for the journal are over. */
    void runReady() {
        requests.runReady(RequestState.RECORD_ROOM, job -> journal.completions.hasRoomFor(job.ticket, job.reply()));
    }

    private final class Commit extends RunOffer {

        private final long nowMs;

        Commit(LeaderRequest job, Programs.Done done, long nowMs) {
            super(job, done);
            this.nowMs = nowMs;
        }

        @Override
        protected Growth judge() {
            return Shrinking.judge(job.request(), job.effort(), done.changed(), job::show, null);
        }

        @Override
        public void write() {
            List<Notice> expired = here.audience.wantsEvents() ? ExpiryEvents.of(done, job::show, nowMs) : List.of();
            replies.commit(job, done, expired, _ -> KvObject.ABSENT);
        }
    }
}
