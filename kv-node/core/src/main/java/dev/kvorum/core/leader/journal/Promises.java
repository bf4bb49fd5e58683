package dev.kvorum.core.leader.journal;

import dev.kvorum.core.lane.Journal;
import dev.kvorum.core.lane.LeaderMessage;
import dev.kvorum.core.lane.LeaderMessage.Accepted;
import dev.kvorum.core.lane.LeaderMessage.Confirm;
import dev.kvorum.core.lane.LeaderMessage.Confirmed;
import dev.kvorum.core.lane.LeaderMessage.Lagging;
import dev.kvorum.core.lane.LeaderMessage.Outbid;
import dev.kvorum.core.lane.LeaderMessage.Prepare;
import dev.kvorum.core.lane.LeaderMessage.Promised;
import dev.kvorum.core.lane.LeaderMessage.Propose;
import dev.kvorum.core.lane.LeaderMessage.ProposeByReference;
import dev.kvorum.core.lane.LeaderMessage.ProposePart;
import dev.kvorum.core.lane.LeaderMessage.ShardTerm;
import dev.kvorum.core.lane.LeaderMessage.Started;
import dev.kvorum.core.lane.Note;
import dev.kvorum.core.lane.PartialRound;
import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationInput.NotesWritten;
import dev.kvorum.core.lane.ReplicationInput.OfNotes;
import dev.kvorum.core.lane.Term;
import dev.kvorum.core.lane.clear.ClearMarks;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.lane.state.LongMap;
import dev.kvorum.core.lane.state.Replica;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.ShardEntry;
import dev.kvorum.core.ring.change.Row;
import dev.kvorum.core.version.KvObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The replica's side of leader mode. For each shard it keeps the highest term that it has promised and the latest
 * journal. Both count at once, but an answer leaves only when they are synced.
 */
public final class Promises {

    /** On a slow disk, further rounds share a batch, and one that is published meanwhile is skipped. */
    private static final int MAX_WRITES_OF_SHARD = 2;

    /** How long a message may wait here for its sender's newer ring. */
    private static final int PARKED_MS = 1_000;

    private record Answer(NodeId to, LeaderMessage message) {}

    private record Candidate(NodeId node, long actor) {}

    private record Writing(Shard shard, KeptJournal.Write write, Answer answer, List<Shard> halves) {}

    private static final class Shard {
        final KeptJournal kept;
        long syncedJournalEpoch;
        int writes;

        /** Whether the disk may be holding the last write back. */
        boolean hasDeferred;

        @Nullable
        Answer unwritten;

        /** When the journal may go to the same candidate again. */
        long promisesAgainAtMs;

        /** The process that has got the last promise. */
        @Nullable
        Candidate candidate;

        @Nullable
        Candidate formerCandidate;

        Shard(KeptJournal kept) {
            this.kept = kept;
            this.syncedJournalEpoch = kept.log.term().epoch();
        }
    }

    private final LaneState here;
    private final LeaderLane lane;
    private final Replica replica;
    private final ByShard<Shard> byShard = new ByShard<>();
    private final LongMap<Writing> writing = new LongMap<>();

    /** New shards whose inherited notes are not synced. They join each write of their parent's note. */
    private final List<Shard> halves = new ArrayList<>();

    Promises(LeaderLane lane, Replica replica) {
        this.here = lane.here;
        this.lane = lane;
        this.replica = replica;
    }

    public void restore(List<Note> notes) {
        Map<Integer, List<Note>> grouped = new TreeMap<>();
        notes.forEach(note -> grouped.computeIfAbsent(KeptJournal.shardOf(note), _ -> new ArrayList<>())
                .add(note));
        grouped.forEach((shard, ofShard) -> {
            if (here.lane.owns(shard)) {
                byShard.put(shard, new Shard(KeptJournal.read(ofShard)));
            }
        });
    }

    private Shard shard(int number) {
        Shard shard = byShard.get(number);
        if (shard == null) {
            shard = new Shard(new KeptJournal(number));
            byShard.put(number, shard);
        }
        return shard;
    }

    public Term promised(int number) {
        Shard shard = byShard.get(number);
        return shard == null ? Term.NONE : shard.kept.promised;
    }

    public long journalTime(int number) {
        Shard shard = byShard.get(number);
        return shard == null ? 0 : shard.kept.log.time();
    }

    /** Whether this replica's journal has a mark, or has had one a moment ago. */
    public boolean hasMarks(int number) {
        Shard shard = byShard.get(number);
        return shard != null && shard.kept.log.hasMarks();
    }

    /** The marks in this replica's journal, decided or not. */
    public ClearMarks marks(int number) {
        return hasMarks(number) ? shard(number).kept.journal().marks() : ClearMarks.NONE;
    }

    /** The key's newest object in this replica's journal, decided or not, if it has this digest (rule 30). */
    public @Nullable KvObject find(Key key, long digest) {
        Shard shard = byShard.get(here.shardOf(key));
        KvObject object = shard == null ? null : shard.kept.log.newest(key);
        return object != null && object.digest() == digest ? object : null;
    }

    public boolean hasJournalOf(Row row) {
        Shard shard = byShard.get(row.shard());
        return shard != null && shard.syncedJournalEpoch == row.epoch();
    }

    /** Rule 1. */
    public void onPrepare(NodeId from, Prepare prepare) {
        int number = prepare.shard();
        if (!admits(from, prepare, number, prepare.term())) {
            return;
        }
        Shard shard = shard(number);
        if (prepare.term().equals(shard.kept.promised) && here.nowMs() < shard.promisesAgainAtMs) {
            // The candidate asks again because a large journal takes long. Further copies would fill its heap.
            return;
        }
        var candidate = new Candidate(from, prepare.term().actor());
        if (!candidate.equals(shard.candidate)) {
            shard.formerCandidate = shard.candidate;
            shard.candidate = candidate;
        }
        shard.kept.raise(prepare.term(), Journal.NONE);
        Journal journal = shard.kept.journal();
        if (prepare.term().isAfter(journal.term())) {
            shard.kept.log.replace(journal);
        }
        shard.promisesAgainAtMs = here.nowMs() + Retry.carryingMs(journal.sizeBytes());
        var promised = new Promised(prepare.id(), number, prepare.term(), journal, here.horizons.leastHlc(number));
        answerWhenSynced(shard, new Answer(from, promised), Durability.FSYNC);
    }

    /** Passes a new leader's news on to its predecessor, which it may be unable to reach (rule 14). */
    public void onStarted(NodeId from, Started news) {
        Shard shard = byShard.get(here.ring().shardOf(news.slots().first()));
        if (shard == null
                || from.equals(here.self)
                || !new Candidate(from, news.term().actor()).equals(shard.candidate)) {
            return;
        }
        Candidate former = shard.formerCandidate;
        if (former != null
                && former.actor == news.adopted().actor()
                && here.view().isLive(former.node)) {
            here.send(former.node, news);
        }
    }

    public void onPropose(NodeId from, Propose propose) {
        Journal journal = propose.journal();
        if (admits(from, propose, propose.shard(), journal.term())) {
            Shard shard = shard(propose.shard());
            shard.kept.raise(journal.term(), journal);
            accept(shard, from, propose.id(), propose.durability());
        }
    }

    /** Rule 18. */
    public void onProposePart(NodeId from, ProposePart propose) {
        PartialRound part = propose.part();
        if (!admits(from, propose, propose.shard(), part.term())) {
            return;
        }
        Shard shard = shard(propose.shard());
        if (shard.kept.log.isDirectlyBefore(part)) {
            shard.kept.log.add(part);
        }
        if (shard.kept.log.isBefore(part.term(), part.round())) {
            lane.send(from, new Lagging(propose.id(), propose.shard(), part.term()));
        } else {
            accept(shard, from, propose.id(), propose.durability());
        }
    }

    /** Rule 32. A round that cannot be restored counts as missed. */
    public void onProposeByReference(NodeId from, ProposeByReference propose) {
        ProposePart rest = propose.rest();
        if (!admits(from, propose, rest.shard(), rest.part().term())) {
            return;
        }
        ProposePart restored = CommitReferences.restore(propose, shard(rest.shard()).kept.log::newest);
        if (restored == null) {
            lane.send(from, new Lagging(rest.id(), rest.shard(), rest.part().term()));
        } else {
            onProposePart(from, restored);
        }
    }

    private void accept(Shard shard, NodeId from, long id, Durability durability) {
        var accepted = new Accepted(id, shard.kept.shard, shard.kept.log.term(), shard.kept.log.round());
        answerWhenSynced(shard, new Answer(from, accepted), durability);
    }

    public void onConfirm(NodeId from, Confirm confirm) {
        List<ShardTerm> confirmed = new ArrayList<>(confirm.terms().size());
        for (ShardTerm asked : confirm.terms()) {
            if (confirms(from, confirm.id(), asked.shard(), asked.term())) {
                confirmed.add(asked);
            }
        }
        lane.send(from, new Confirmed(confirm.id(), confirmed));
    }

    public boolean confirms(NodeId from, long id, int shard, Term term) {
        return serves(shard)
                && !refuses(from, id, shard, term)
                && term.epoch() == here.entry(shard).epoch();
    }

    private boolean serves(int shard) {
        return here.serves() && here.table().hasShard(shard) && here.lane.owns(shard);
    }

    /** Rule 4. */
    private boolean admits(NodeId from, LeaderMessage message, int shard, Term term) {
        return serves(shard)
                && replica.admits(from, message, shard, term.epoch(), PARKED_MS)
                && !refuses(from, message.id(), shard, term);
    }

    private boolean refuses(NodeId from, long id, int shard, Term term) {
        boolean isOutbid = promised(shard).isAfter(term);
        if (isOutbid) {
            lane.send(from, new Outbid(id, shard, promised(shard)));
        }
        return isOutbid;
    }

    private void answerWhenSynced(Shard shard, Answer answer, Durability durability) {
        KeptJournal kept = shard.kept;
        List<Shard> own = halves.isEmpty() ? List.of() : halvesOf(kept.shard);
        if (kept.shards != here.ring().shards() || !own.isEmpty()) {
            kept.shards = here.ring().shards();
            kept.writeWholeNext();
        }
        shard.unwritten = null;
        if (shard.writes >= (kept.hasNews() ? MAX_WRITES_OF_SHARD : 1)) {
            shard.unwritten = answer;
            if (shard.hasDeferred) {
                shard.hasDeferred = false;
                here.emit(new ReplicationEffect.SyncDeferred());
            }
        } else if (kept.hasNews()) {
            shard.writes++;
            shard.hasDeferred = durability == Durability.DEFERRED;
            long id = here.nextId();
            KeptJournal.Write write = kept.write(id);
            own.forEach(half -> write.notes().add(half.kept.wholeNote()));
            writing.put(id, new Writing(shard, write, answer, own));
            here.emit(new ReplicationEffect.WriteJournals(id, write.notes(), durability));
        } else if (here.serves()) {
            lane.send(answer.to, answer.message);
        }
    }

    private List<Shard> halvesOf(int shard) {
        int founded = here.ring().layout().founded();
        return halves.stream()
                .filter(half -> half.kept.shard % founded == shard % founded)
                .toList();
    }

    /** Returns whether the answer was for this class. After a failed write, the leader asks again. */
    public boolean onNotes(OfNotes result) {
        Writing written = writing.remove(result.id());
        if (written == null) {
            return false;
        }
        Shard shard = written.shard;
        shard.writes--;
        if (!(result instanceof NotesWritten)) {
            shard.kept.onFailed(result.id(), written.write);
        } else if (!shard.kept.onSynced(written.write) || !here.serves()) {
            shard.kept.writeWholeNext();
        } else {
            shard.syncedJournalEpoch =
                    Math.max(shard.syncedJournalEpoch, written.write.term().epoch());
            halves.removeAll(written.halves);
            lane.send(written.answer.to, written.answer.message);
        }
        if (shard.unwritten != null) {
            answerWhenSynced(shard, shard.unwritten, Durability.FSYNC);
        }
        return true;
    }

    public void onRingChanged() {
        List.copyOf(byShard.values()).forEach(shard -> bequeath(shard.kept));
        List.copyOf(byShard.values()).forEach(this::deleteIfLeft);
    }

    /** Rule 13. */
    private void bequeath(KeptJournal parent) {
        int shards = here.ring().shards();
        for (int number = parent.shard + parent.shards; number < shards; number += parent.shards) {
            Shard half = shard(number);
            half.kept.raise(parent.promised, parent.journal());
            half.kept.shards = Math.min(half.kept.shards, shards);
            halves.add(half);
        }
        parent.shards = Math.max(parent.shards, shards);
    }

    /** A note that outlives a failed deletion does no harm, since its terms are over. The next process deletes it. */
    private void deleteIfLeft(Shard shard) {
        KeptJournal kept = shard.kept;
        if (!here.table().hasShard(kept.shard)) {
            return;
        }
        ShardEntry entry = here.entry(kept.shard);
        if (!entry.isReplica(here.self) && kept.promised.epoch() < entry.epoch()) {
            byShard.remove(kept.shard);
            halves.removeAll(List.of(shard));
            shard.unwritten = null;
            List<Note> notes = kept.deletions();
            halvesOf(kept.shard).forEach(half -> notes.add(half.kept.wholeNote()));
            here.emit(new ReplicationEffect.WriteJournals(here.nextId(), notes));
        }
    }
}
