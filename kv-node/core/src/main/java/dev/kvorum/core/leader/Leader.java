package dev.kvorum.core.leader;

import dev.kvorum.core.command.Programs;
import dev.kvorum.core.lane.LeaderMessage.ShardTerm;
import dev.kvorum.core.lane.Leading;
import dev.kvorum.core.lane.Term;
import dev.kvorum.core.lane.state.Claim;
import dev.kvorum.core.leader.journal.JournalListener;
import dev.kvorum.core.leader.journal.Journals;
import dev.kvorum.core.leader.journal.LeaderLane;
import dev.kvorum.core.leader.journal.Leadership;
import dev.kvorum.core.leader.journal.ShardJournal;
import dev.kvorum.core.leader.program.LongRuns;
import dev.kvorum.core.leader.program.SpilledAnswers;
import dev.kvorum.core.leader.request.Handovers;
import dev.kvorum.core.leader.request.LeaderRequest;
import dev.kvorum.core.leader.request.Replies;
import dev.kvorum.core.leader.request.RequestState;
import dev.kvorum.core.leader.request.Requests;
import dev.kvorum.core.leader.transaction.LaneTransactions;
import dev.kvorum.core.leader.transaction.Transactions;
import dev.kvorum.core.request.Achieved;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.change.Row;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The leader of one shard in one term. It joins the parts, and decides the order in which they get each event. */
final class Leader implements Leading.Publisher {

    /**
     * What the leaders of one lane share.
     *
     * @param catchUp starts anti-entropy on a shard at once
     * @param schedule asks for {@link #onResumed} at the end of the event loop's turn
     */
    record Shared(
            LeaderLane lane,
            Journals journals,
            SpilledAnswers answers,
            LaneTransactions transactions,
            IntConsumer catchUp,
            Consumer<Leader> schedule) {}

    final Claim tenure;
    final Leadership leadership;
    final ShardJournal journal;
    final Requests requests;
    final Replies replies;
    final Transactions transactions;
    final Clears clears;

    private final LongRuns longRuns;
    private final BriefRuns briefRuns;

    Leader(Shared shared, Row row, Term term, Claim tenure) {
        this.tenure = tenure;
        var routes = new Routes();
        leadership = new Leadership(shared.lane, row, term, () -> shared.schedule.accept(this));
        journal = new ShardJournal(shared.journals, leadership, new JournalEvents());
        requests = new Requests(journal, routes);
        replies = new Replies(requests);
        longRuns = new LongRuns(requests, replies, shared.answers, shared.catchUp, routes);
        transactions = new Transactions(shared.transactions, requests, replies, longRuns);
        briefRuns = new BriefRuns(requests, replies, longRuns, transactions);
        clears = new Clears(journal, longRuns, transactions);
    }

    void onResumed(Map<NodeId, List<ShardTerm>> questions) {
        if (journal.serves()) {
            // Transactions get the room first, because they hold locks in other shards.
            transactions.resume();
            requests.runReleased();
            briefRuns.runWhileRoomLasts();
            longRuns.resume();
            clears.resume();
            briefRuns.runReady();
            transactions.locks.resume();
            journal.resume();
            replies.askIfWanted(questions);
        }
        leadership.onResumed();
    }

    void onTick() {
        journal.onTick();
        replies.onTick();
        longRuns.onTick();
        transactions.onTick();
        requests.onTick();
        clears.onProgress();
    }

    void onStoreFailed() {
        journal.keys.onStoreFailed();
        longRuns.onStoreFailed();
        transactions.onStoreFailed();
    }

    void end(Handovers handovers) {
        leadership.end();
        longRuns.end();
        transactions.end();
        requests.end(handovers);
        clears.end();
        journal.end();
    }

    @Override
    public void pause() {
        journal.pausePublishing();
    }

    @Override
    public boolean isIdle() {
        return journal.isPublished();
    }

    @Override
    public void resume() {
        journal.resumePublishing();
    }

    @Override
    public Leading.Closing close(int maxMs) {
        return transactions.close(maxMs);
    }

    @Override
    public void holdWrites(Predicate<Key> which) {
        requests.holdWrites(which);
    }

    @Override
    public void releaseWrites() {
        requests.releaseWrites();
    }

    /** Decides which part runs a request. */
    private final class Routes implements Requests.Runner, LongRuns.AcrossSlots {

        @Override
        public void run(LeaderRequest job) {
            if (transactions.take(job) || longRuns.isClosedFor(job) || !requests.provideKeys(job)) {
                return;
            }
            switch (job.mode) {
                case BRIEF -> briefRuns.begin(job);
                case LONG, SPILLING -> longRuns.begin(job);
            }
        }

        @Override
        public boolean endsIfTooLarge(LeaderRequest job) {
            return longRuns.endsIfTooLarge(job);
        }

        @Override
        public boolean clearSlotFor(LeaderRequest job) {
            return !clears.waitIn(job.key())
                    && !transactions.awaitsDatabaseOf(job.key())
                    && transactions.locks.clearSlotFor(job);
        }

        @Override
        public boolean takeIfCrossing(LeaderRequest job, Programs.@Nullable Run run) {
            return transactions.takeIfCrossing(job, run);
        }
    }

    private final class JournalEvents implements JournalListener {

        @Override
        public void onRecordAdopted(Key key, byte[] value) {
            transactions.adopt(key, value);
        }

        @Override
        public void onStarted() {
            replies.chunks.onStarted(journal.decidedTime());
            requests.forEach(RequestState.ELECTION, requests::run);
        }

        @Override
        public void onDecided(Achieved by) {
            transactions.onDecided();
            requests.forEach(RequestState.ROOM, LeaderRequest::refuseIfLate);
            replies.onDecided(by);
            clears.onProgress();
        }

        @Override
        public void onProgress() {
            longRuns.onProgress();
        }

        @Override
        public void onSlotClosed(Key inSlot, BooleanSupplier publication) {
            longRuns.close(inSlot, publication);
        }

        @Override
        public boolean waitsForRoom() {
            return requests.has(RequestState.ELECTION)
                    || requests.has(RequestState.ROOM)
                    || transactions.waitsForRoom();
        }

        @Override
        public OptionalLong oldestIntentRound() {
            return transactions.oldestIntentRound();
        }

        @Override
        public boolean hasIntentUpTo(long interval) {
            return transactions.hasIntentUpTo(interval);
        }
    }
}
