package dev.kvorum.core.leader;

import dev.kvorum.core.command.SpilledAnswer;
import dev.kvorum.core.lane.LeaderMessage;
import dev.kvorum.core.lane.LeaderMessage.Accepted;
import dev.kvorum.core.lane.LeaderMessage.Confirm;
import dev.kvorum.core.lane.LeaderMessage.Confirmed;
import dev.kvorum.core.lane.LeaderMessage.Inquiry;
import dev.kvorum.core.lane.LeaderMessage.Lagging;
import dev.kvorum.core.lane.LeaderMessage.Outbid;
import dev.kvorum.core.lane.LeaderMessage.Prepare;
import dev.kvorum.core.lane.LeaderMessage.Promised;
import dev.kvorum.core.lane.LeaderMessage.Propose;
import dev.kvorum.core.lane.LeaderMessage.ProposePart;
import dev.kvorum.core.lane.LeaderMessage.Release;
import dev.kvorum.core.lane.LeaderMessage.ShardTerm;
import dev.kvorum.core.lane.LeaderMessage.Started;
import dev.kvorum.core.lane.LeaderMessage.Unconfirmed;
import dev.kvorum.core.lane.LeaderMessage.Verdict;
import dev.kvorum.core.lane.Leading;
import dev.kvorum.core.lane.Note;
import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationInput.OfNotes;
import dev.kvorum.core.lane.Term;
import dev.kvorum.core.lane.WatchMessage;
import dev.kvorum.core.lane.clear.ClearMarks;
import dev.kvorum.core.lane.log.LogOrder;
import dev.kvorum.core.lane.state.Claim;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.lane.state.LocalObjects;
import dev.kvorum.core.lane.state.Replica;
import dev.kvorum.core.leader.journal.ByShard;
import dev.kvorum.core.leader.journal.Journals;
import dev.kvorum.core.leader.journal.LeaderLane;
import dev.kvorum.core.leader.journal.Promises;
import dev.kvorum.core.leader.program.SpilledAnswers;
import dev.kvorum.core.leader.request.Handovers;
import dev.kvorum.core.leader.transaction.LaneTransactions;
import dev.kvorum.core.leader.transaction.TransactionCounts;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.change.Row;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Leader mode in one lane. It begins a term for each shard whose home this node is, ends it, and passes each input to
 * the leader or the promises that it concerns. It does nothing while the cluster has no leader bucket.
 */
public final class Leaders implements Leading {

    /** Gets the answers of the disk and the replicas to loads and publications. */
    public final Journals journals;

    private final LaneState here;
    private final LeaderLane lane;
    private final SpilledAnswers answers;
    private final LaneTransactions transactions;
    private final Leader.Shared shared;
    private final Promises promises;
    private final Handovers handovers = new Handovers();
    private final ByShard<Leader> byShard = new ByShard<>();

    /** The leaders that have something to send when the event loop's turn ends. */
    private final ArrayDeque<Leader> due = new ArrayDeque<>();

    private long highestNumber;

    public Leaders(
            LaneState here,
            LocalObjects objects,
            Replica replica,
            LeaderLane.Unacknowledged unacknowledged,
            IntConsumer catchUp) {
        this.here = here;
        this.lane = new LeaderLane(here, objects, unacknowledged);
        this.journals = new Journals(lane, replica);
        this.answers = new SpilledAnswers(lane);
        this.transactions = new LaneTransactions(lane);
        this.shared = new Leader.Shared(lane, journals, answers, transactions, catchUp, this::schedule);
        this.promises = journals.promises;
    }

    /** Loads the notes of the kind {@link Note#JOURNAL} at the start of the process. */
    public void restore(List<Note> notes) {
        promises.restore(notes);
    }

    @Override
    public boolean leads(int shard) {
        return byShard.get(shard) != null;
    }

    /** Whether this node leads the shard, and has got the adopted journal decided. */
    public boolean serves(int shard) {
        Leader leader = byShard.get(shard);
        return leader != null && leader.journal.serves();
    }

    @Override
    public @Nullable Publisher publisher(int shard) {
        Leader leader = byShard.get(shard);
        return leader != null && leader.journal.serves() ? leader : null;
    }

    @Override
    public @Nullable OwnStore ownStore(int shard) {
        Leader leader = byShard.get(shard);
        return leader != null && leader.journal.serves() ? new LeaderStore(leader.journal) : null;
    }

    /** How many shards this lane leads, or stands for. May be called from any thread. */
    public int shards() {
        return byShard.values().size();
    }

    /** The size of the objects that this lane's leaders have yet to publish. */
    public long journalBytes() {
        return lane.unpublishedBytes();
    }

    /**
     * Whether a client's node still reads the spilled answer of a write that has run here before the lane issued this
     * id. May be called from any thread.
     */
    public boolean owesRepliesBefore(long id) {
        return answers.owesAnyBefore(id);
    }

    public TransactionCounts transactionCounts() {
        return transactions.counts;
    }

    /** How many locks, attempts, intents and decisions this lane's leaders have; 0 once all transactions are over. */
    public int openTransactions() {
        return byShard.values().stream().mapToInt(it -> it.transactions.size()).sum();
    }

    @Override
    public void take(int shard, Call call) {
        Key key = call.request().key();
        if (here.table().isDeleted(key)) {
            call.answer(Failed.deleted(here.table().settings(key)));
            return;
        }
        if (SpilledAnswer.isPart(key)) {
            if (SpilledAnswer.holderOf(key) == null && SpilledAnswer.numberOf(key) == SpilledAnswer.RENEW) {
                Objects.requireNonNull(byShard.get(shard)).replies.chunks.renew(SpilledAnswer.idOf(key));
            }
            answers.read(call);
            return;
        }
        if (call instanceof Forwardable && !key.isHidden() && here.settings(key).crossSlot()) {
            transactions.countRequest();
        }
        Objects.requireNonNull(byShard.get(shard)).requests.take(call);
    }

    @Override
    public void flush(int shard, Consumer<OptionalLong> done) {
        flush(shard, false, done);
    }

    @Override
    public void flushAfterIntents(int shard, Consumer<OptionalLong> done) {
        flush(shard, true, done);
    }

    private void flush(int shard, boolean awaitsIntents, Consumer<OptionalLong> done) {
        Leader leader = byShard.get(shard);
        if (leader == null) {
            done.accept(OptionalLong.empty());
        } else {
            leader.journal.flush(awaitsIntents ? leader.journal.sent() + 1 : 0, done);
        }
    }

    @Override
    public BooleanSupplier decidesPresentWrites(int shard) {
        return Objects.requireNonNull(byShard.get(shard)).journal.decidesPresentWrites();
    }

    @Override
    public void clear(int shard, WatchMessage.Clear question, Consumer<WatchMessage.Answer> door) {
        Objects.requireNonNull(byShard.get(shard)).clears.onQuestion(question, door);
    }

    @Override
    public void countBy(Counter counter) {
        transactions.counter = counter;
    }

    @Override
    public void read(WatchMessage.ReadView question, Consumer<WatchMessage.Answer> door) {
        transactions.views.onQuestion(question, door);
    }

    /** How many shards this lane keeps pinned for views. */
    public int views() {
        return transactions.views.size();
    }

    @Override
    public boolean hasMarks(int shard) {
        return promises.hasMarks(shard);
    }

    @Override
    public ClearMarks marks(int shard) {
        OwnStore store = ownStore(shard);
        return store == null ? promises.marks(shard) : store.marks();
    }

    @Override
    public void listen(Listener listener) {
        journals.listen(listener);
    }

    @Override
    public Term promised(int shard) {
        return promises.promised(shard);
    }

    @Override
    public long journalTime(int shard) {
        return promises.journalTime(shard);
    }

    @Override
    public @Nullable Verdict verdict(Inquiry inquiry) {
        Leader leader = byShard.get(here.ring().shardOf(inquiry.slot()));
        return leader == null ? null : leader.journal.completions.verdict(inquiry);
    }

    @Override
    public void release(Release release) {
        Leader leader = byShard.get(here.ring().shardOf(release.slots().first()));
        if (leader != null) {
            leader.journal.completions.release(release);
        }
    }

    /** Rule 12. A shard without voters can elect no leader, and has no journal left. */
    @Override
    public boolean lacksJournal(int shard) {
        Row row = here.table().row(shard);
        return here.table().hasLeaderBucket() && !row.voters().isEmpty() && !promises.hasJournalOf(row);
    }

    // ---- terms

    public void onRingChanged() {
        promises.onRingChanged();
        for (Leader leader : List.copyOf(byShard.values())) {
            // Rule 4.
            if (!leader.leadership.row.equals(here.table().row(leader.leadership.shard))
                    || !here.table().hasLeaderBucket()) {
                end(leader);
            }
        }
        reconsider();
    }

    /** Ends the terms in shards whose home this node no longer is, and stands where a majority backs it. */
    public void reconsider() {
        if (!here.hasRing() || !here.table().hasLeaderBucket()) {
            return;
        }
        for (Leader leader : List.copyOf(byShard.values())) {
            if (leader.tenure != here.homes.tenure(leader.leadership.shard)
                    && byShard.get(leader.leadership.shard) == leader) {
                end(leader);
            }
        }
        for (int shard : here.table().held()) {
            Claim tenure = here.homes.tenure(shard);
            if (tenure != null && !tenure.isAlone && !leads(shard) && !here.hasStopped(shard)) {
                stand(here.table().row(shard), tenure);
            }
        }
    }

    private void stand(Row row, Claim tenure) {
        highestNumber = Math.max(highestNumber, promises.promised(row.shard()).number()) + 1;
        Leader leader = new Leader(shared, row, new Term(row.epoch(), highestNumber, here.session()), tenure);
        byShard.put(row.shard(), leader);
        leader.journal.stand();
    }

    private void endIfBelow(int shard, Term term) {
        highestNumber = Math.max(highestNumber, term.number());
        Leader leader = byShard.get(shard);
        if (leader != null && term.isAfter(leader.leadership.term)) {
            end(leader);
        }
    }

    private void end(Leader leader) {
        byShard.remove(leader.leadership.shard);
        due.remove(leader);
        leader.end(handovers);
    }

    public void onLogOrder(LogOrder order) {
        here.recorder.onOrder(order);
        byShard.values().forEach(leader -> leader.journal.onLogOrder());
    }

    // ---- time

    public void onTick() {
        reconsider();
        handovers.onTick();
        answers.onTick();
        transactions.views.onTick();
        here.charges.memory().onPagesHeld(lane.unpublishedBytes());
        byShard.values().forEach(Leader::onTick);
    }

    private void schedule(Leader leader) {
        due.add(leader);
        if (due.size() == 1) {
            here.emit(new ReplicationEffect.Resume(here.nextId()));
        }
    }

    /** Sends the rounds that this turn of the event loop has filled, and one Confirm to each peer for all its reads. */
    public void onResumed() {
        Map<NodeId, List<ShardTerm>> questions = new TreeMap<>();
        for (Leader leader = due.poll(); leader != null; leader = due.poll()) {
            leader.onResumed(questions);
        }
        long id = here.nextId();
        questions.forEach((replica, terms) -> lane.send(replica, new Confirm(id, terms)));
    }

    /** Returns false if no task of a present leader has this id. */
    public boolean onWorkerEnded(long id) {
        return lane.onWorkerEnded(id);
    }

    // ---- messages

    public void onReplied(long id, ClientReply reply) {
        transactions.onReplied(id, reply);
    }

    /** Called after each input to the lane. */
    public void takeOwnMessages() {
        while (lane.hasOwnMessage()) {
            onMessage(here.self, lane.takeOwnMessage());
        }
    }

    public void onMessage(NodeId from, LeaderMessage message) {
        switch (message) {
            case Prepare prepare -> promises.onPrepare(from, prepare);
            case Propose propose -> promises.onPropose(from, propose);
            case ProposePart propose -> promises.onProposePart(from, propose);
            case LeaderMessage.ProposeByReference propose -> promises.onProposeByReference(from, propose);
            case LeaderMessage.SyncDeferred _ -> here.emit(new ReplicationEffect.SyncDeferred());
            case Lagging lagging -> tell(lagging.shard(), lagging.term(), leader -> leader.journal.onLagging(from));
            case Confirm confirm -> promises.onConfirm(from, confirm);
            case Promised promised ->
                tell(promised.shard(), promised.term(), leader -> leader.journal.onPromised(from, promised));
            case Accepted accepted ->
                tell(accepted.shard(), accepted.term(), leader -> leader.journal.onAccepted(from, accepted.round()));
            case Confirmed(long id, List<ShardTerm> terms) ->
                terms.forEach(one -> tell(one.shard(), one.term(), leader -> leader.replies.onConfirmed(from, id)));
            case Release release -> release(release);
            case Unconfirmed _, Inquiry _, Verdict _, LeaderMessage.Prolonged _ ->
                throw new IllegalArgumentException("that is for the coordinator");
            case Outbid outbid -> endIfBelow(outbid.shard(), outbid.promised());
            case Started news -> {
                endIfBelow(here.ring().shardOf(news.slots().first()), news.term());
                handovers.onStarted(news, here.audience);
                promises.onStarted(from, news);
            }
        }
    }

    /** Whether this replica completes the majority that the reply needs (rule 8). */
    public boolean confirms(NodeId from, Unconfirmed reply) {
        return promises.confirms(from, reply.id(), reply.shard(), reply.term());
    }

    private void tell(int shard, Term term, Consumer<Leader> answer) {
        Leader leader = byShard.get(shard);
        if (leader != null && leader.leadership.term.equals(term)) {
            answer.accept(leader);
        }
    }

    // ---- the disk

    /** Returns whether the answer was about a journal. */
    public boolean onNotes(OfNotes answer) {
        return promises.onNotes(answer);
    }

    public void onStoreFailed() {
        byShard.values().forEach(Leader::onStoreFailed);
    }
}
