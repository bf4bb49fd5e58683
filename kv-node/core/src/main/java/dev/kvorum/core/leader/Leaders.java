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
import dev.kvorum.core.lane.ReplicationInput.OfNotes;
import dev.kvorum.core.lane.ReplicationMessage.ReadAnswer;
import dev.kvorum.core.lane.ReplicationMessage.Refused;
import dev.kvorum.core.lane.ReplicationMessage.Same;
import dev.kvorum.core.lane.ReplicationMessage.Scope;
import dev.kvorum.core.lane.ReplicationMessage.WriteAck;
import dev.kvorum.core.lane.Term;
import dev.kvorum.core.lane.state.Claim;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.lane.state.LocalObjects;
import dev.kvorum.core.lane.state.Replica;
import dev.kvorum.core.lane.state.Settling;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.change.Row;
import dev.kvorum.core.version.KvObject;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Leader mode in one lane. It begins a term for each shard whose home this node is, ends it, and passes each input to
 * the leader or the promises that it concerns. It does nothing while the cluster has no leader bucket.
 */
public final class Leaders implements Leading {
    /** Is told which replicas hold a published object, so that it can keep hints for the others. */
    public interface Unacknowledged {
        void onPublished(long id, Key key, List<NodeId> holders);
    }

    private final LaneState here;
    private final Shared shared;
    private final Promises promises;
    private final Handovers handovers = new Handovers();
    private final ByShard<Leader> byShard = new ByShard<>();
    private long highestNumber;

    public Leaders(
            LaneState here, LocalObjects objects, Replica replica, Unacknowledged unacknowledged, IntConsumer catchUp) {
        this.here = here;
        this.shared = new Shared(here, objects, replica, unacknowledged, catchUp);
        this.promises = shared.promises;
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
        return leader != null && leader.serves();
    }

    @Override
    public @Nullable Publisher publisher(int shard) {
        Leader leader = byShard.get(shard);
        return leader != null && leader.serves() ? leader.publishing : null;
    }

    /** How many shards this lane leads, or stands for. May be called from any thread. */
    public int shards() {
        return byShard.values().size();
    }

    /** The size of the objects that this lane's leaders have yet to publish. */
    public long journalBytes() {
        return shared.room.heldBytes();
    }

    /**
     * Whether a client's node still reads the spilled answer of a write that has run here before the lane issued this
     * id. May be called from any thread.
     */
    public boolean owesRepliesBefore(long id) {
        return shared.answers.owesAnyBefore(id);
    }

    public TransactionCounts transactionCounts() {
        return shared.counts;
    }

    /** How many locks, attempts, intents and decisions this lane's leaders have; 0 once all transactions are over. */
    public int openTransactions() {
        return byShard.values().stream()
                .mapToInt(it -> it.locks.size() + it.participant.size() + it.convoys.size() + it.decisions.size())
                .sum();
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
                Objects.requireNonNull(byShard.get(shard)).chunkLeases.renew(SpilledAnswer.idOf(key));
            }
            shared.answers.read(call);
            return;
        }
        if (call instanceof Forwardable && !key.isHidden() && here.settings(key).crossSlot()) {
            shared.counts.requests++;
        }
        Objects.requireNonNull(byShard.get(shard)).take(new LeaderRequest(call, here.explanations.of(call.origin())));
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
            leader.publishing.flush(awaitsIntents ? leader.rounds.sent() + 1 : 0, done);
        }
    }

    @Override
    public void listen(Listener listener) {
        shared.listeners.add(listener);
    }

    @Override
    public Term promised(int shard) {
        return promises.promised(shard);
    }

    @Override
    public @Nullable Verdict verdict(Inquiry inquiry) {
        Leader leader = byShard.get(here.ring().shardOf(inquiry.slot()));
        return leader == null ? null : leader.completions.verdict(inquiry);
    }

    @Override
    public void release(Release release) {
        Leader leader = byShard.get(here.ring().shardOf(release.slots().first()));
        if (leader != null) {
            leader.completions.release(release);
        }
    }

    /** Rule 12. A shard without voters can elect no leader, and has no journal left. */
    @Override
    public boolean lacksJournal(int shard) {
        Row row = here.table().row(shard);
        return here.table().hasLeaderBucket() && !row.voters().isEmpty() && !promises.hasJournalOf(row);
    }

    /** Whether a read of rule 7 from before the round may still store its object (rule 11). */
    public boolean hasAny(Settling.Round round, long lastId) {
        return shared.loads.anyUpTo(lastId, load -> round.concerns(load.leader.shard));
    }

    // ---- terms

    public void onRingChanged() {
        promises.onRingChanged();
        for (Leader leader : List.copyOf(byShard.values())) {
            // Rule 4.
            if (!leader.row.equals(here.table().row(leader.shard))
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
            if (leader.tenure != here.homes.tenure(leader.shard) && byShard.get(leader.shard) == leader) {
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
        leader.election.begin();
    }

    private void endIfBelow(int shard, Term term) {
        highestNumber = Math.max(highestNumber, term.number());
        Leader leader = byShard.get(shard);
        if (leader != null && term.isAfter(leader.term)) {
            end(leader);
        }
    }

    private void end(Leader leader) {
        byShard.remove(leader.shard);
        leader.end(handovers);
    }

    // ---- time

    public void onTick() {
        reconsider();
        handovers.onTick();
        shared.answers.onTick();
        here.charges.memory().onPagesHeld(shared.room.heldBytes());
        byShard.values().forEach(Leader::onTick);
    }

    /** Sends the rounds that this turn of the event loop has filled, and one Confirm to each peer for all its reads. */
    public void onResumed() {
        Map<NodeId, List<ShardTerm>> questions = new TreeMap<>();
        for (Leader leader = shared.due.poll(); leader != null; leader = shared.due.poll()) {
            leader.resume(questions);
        }
        long id = here.nextId();
        questions.forEach((replica, terms) -> shared.send(replica, new Confirm(id, terms)));
    }

    /** Returns false if no task of a present leader has this id. */
    public boolean onWorkerEnded(long id) {
        Runnable then = shared.tasks.remove(id);
        if (then != null) {
            then.run();
        }
        return then != null;
    }

    // ---- messages

    public void onReplied(long id, ClientReply reply) {
        Objects.requireNonNull(shared.requests.remove(id)).accept(reply);
    }

    /** Called after each input to the lane. */
    public void takeOwnMessages() {
        while (!shared.ownMessages.isEmpty()) {
            here.explanations.onReceived(here.self, shared.ownMessages.element());
            onMessage(here.self, shared.ownMessages.remove());
        }
    }

    public void onMessage(NodeId from, LeaderMessage message) {
        switch (message) {
            case Prepare prepare -> promises.onPrepare(from, prepare);
            case Propose propose -> promises.onPropose(from, propose);
            case ProposePart propose -> promises.onProposePart(from, propose);
            case Lagging lagging -> tell(lagging.shard(), lagging.term(), leader -> leader.followers.onLagging(from));
            case Confirm confirm -> promises.onConfirm(from, confirm);
            case Promised promised ->
                tell(promised.shard(), promised.term(), leader -> leader.election.onPromised(from, promised));
            case Accepted accepted ->
                tell(accepted.shard(), accepted.term(), leader -> leader.rounds.onAccepted(from, accepted.round()));
            case Confirmed(long id, List<ShardTerm> terms) ->
                terms.forEach(one -> tell(one.shard(), one.term(), leader -> leader.confirms.onConfirmed(from, id)));
            case Release release -> release(release);
            case Unconfirmed _, Inquiry _, Verdict _, LeaderMessage.Prolonged _ ->
                throw new IllegalArgumentException("that is for the coordinator");
            case Outbid outbid -> endIfBelow(outbid.shard(), outbid.promised());
            case Started news -> {
                endIfBelow(here.ring().shardOf(news.slots().first()), news.term());
                handovers.onStarted(news, here.audience);
            }
        }
    }

    /** Whether this replica completes the majority that the reply needs (rule 8). */
    public boolean confirms(NodeId from, Unconfirmed reply) {
        return promises.confirms(from, reply.id(), reply.shard(), reply.term());
    }

    private void tell(int shard, Term term, Consumer<Leader> answer) {
        Leader leader = byShard.get(shard);
        if (leader != null && leader.term.equals(term)) {
            answer.accept(leader);
        }
    }

    public void onReadAnswer(NodeId from, ReadAnswer answer) {
        KeyLoad load = byShard.isEmpty() ? null : shared.loads.get(answer.id());
        KvObject object = answer.object();
        if (load != null && object != null) {
            load.onAnswer(from, answer.epoch(), object, Scope.KEY);
        }
    }

    public void onSame(NodeId from, Same same) {
        KeyLoad load = byShard.isEmpty() ? null : shared.loads.get(same.id());
        if (load != null) {
            load.onAnswer(from, same.epoch(), KvObject.ABSENT, same.scope());
        }
    }

    public void onAck(NodeId from, WriteAck ack) {
        Publication publication = byShard.isEmpty() ? null : shared.publications.get(ack.id());
        if (publication != null) {
            publication.onAck(from, ack.epoch());
        }
    }

    public void onRefused(NodeId from, Refused refused) {
        Publication publication = shared.publications.get(refused.id());
        if (publication != null && refused.reason() == Refused.Reason.BEFORE_HORIZON) {
            publication.onBeforeHorizon(from);
        }
    }

    // ---- the disk

    /** Returns whether the answer was about a journal. */
    public boolean onNotes(OfNotes answer) {
        return promises.onNotes(answer);
    }

    public void onDurable(long id) {
        Publication publication = shared.publications.get(id);
        if (publication == null) {
            shared.loads.remove(id);
        } else {
            publication.onHeld(here.self);
        }
    }

    public void onNotDurable(long id) {
        Publication publication = shared.publications.get(id);
        if (publication == null) {
            shared.loads.remove(id);
        } else {
            publication.onTurnFailed();
        }
    }

    public void onStoreFailed() {
        byShard.values().forEach(leader -> leader.keys.onStoreFailed());
    }
}
