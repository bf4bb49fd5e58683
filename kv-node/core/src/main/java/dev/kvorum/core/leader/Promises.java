package dev.kvorum.core.leader;

import dev.kvorum.core.lane.Journal;
import dev.kvorum.core.lane.LeaderMessage;
import dev.kvorum.core.lane.LeaderMessage.Accepted;
import dev.kvorum.core.lane.LeaderMessage.Confirm;
import dev.kvorum.core.lane.LeaderMessage.Confirmed;
import dev.kvorum.core.lane.LeaderMessage.Outbid;
import dev.kvorum.core.lane.LeaderMessage.Prepare;
import dev.kvorum.core.lane.LeaderMessage.Promised;
import dev.kvorum.core.lane.LeaderMessage.Propose;
import dev.kvorum.core.lane.LeaderMessage.ShardTerm;
import dev.kvorum.core.lane.Note;
import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationInput.NotesWritten;
import dev.kvorum.core.lane.ReplicationInput.OfNotes;
import dev.kvorum.core.lane.Term;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.lane.state.LongMap;
import dev.kvorum.core.lane.state.Replica;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.ShardEntry;
import dev.kvorum.core.ring.Slots;
import dev.kvorum.core.ring.change.Row;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The replica's side of leader mode. For each shard it keeps the highest term that it has promised and the latest
 * journal, together in one note. Both count at once, but an answer leaves only when the note is synced.
 */
public final class Promises {
    /** A slow disk skips rounds, because the latest journal replaces the earlier ones. */
    private static final int MAX_WRITES_OF_SHARD = 2;

    /** How long a message may wait here for its sender's newer ring. */
    private static final int PARKED_MS = 1_000;

    private record Answer(NodeId to, LeaderMessage message) {}

    private record Writing(Kept kept, long journalEpoch, Answer answer, List<Kept> halves) {}

    private static final class Kept {
        final int shard;
        Term promised = Term.NONE;
        Journal journal = Journal.NONE;

        /** How many shards the ring had when this was last changed. That tells of a split also after a restart. */
        int shards = Slots.COUNT;

        long syncedJournalEpoch;
        int writes;

        @Nullable
        Answer unwritten;

        Kept(int shard) {
            this.shard = shard;
        }

        void raise(Term term, Journal offered) {
            promised = term.isAfter(promised) ? term : promised;
            journal = offered.isAfter(journal) ? offered : journal;
        }

        Note note() {
            WireWriter out = promised.write(journal.write(new WireWriter(512))).putVar(shards);
            return new Note(
                    new byte[] {Note.JOURNAL, (byte) (shard >> Byte.SIZE), (byte) shard},
                    journal.writeSenders(out).toBytes());
        }
    }

    private final LaneState here;
    private final Shared shared;
    private final Replica replica;
    private final ByShard<Kept> byShard = new ByShard<>();
    private final LongMap<Writing> writing = new LongMap<>();

    /** New shards whose inherited notes are not synced. They join each write of their parent's note. */
    private final List<Kept> halves = new ArrayList<>();

    Promises(Shared shared, Replica replica) {
        this.here = shared.here;
        this.shared = shared;
        this.replica = replica;
    }

    /** The shard of a note of the kind {@link Note#JOURNAL}. */
    public static int shardOf(Note note) {
        return new WireReader(note.name(), 1, Short.BYTES).getShort();
    }

    /** The journal in such a note, without its senders. */
    public static Journal journalOf(Note note) {
        return Journal.read(new WireReader(note.content()));
    }

    void restore(Note note) {
        if (here.lane.owns(shardOf(note))) {
            Kept kept = kept(shardOf(note));
            WireReader in = new WireReader(note.content());
            kept.journal = Journal.read(in);
            kept.promised = Term.read(in);
            kept.shards = (int) in.getVar();
            if (in.remaining() > 0) {
                kept.journal = kept.journal.readSenders(in);
            }
            kept.syncedJournalEpoch = kept.journal.term().epoch();
        }
    }

    private Kept kept(int shard) {
        Kept kept = byShard.get(shard);
        if (kept == null) {
            kept = new Kept(shard);
            byShard.put(shard, kept);
        }
        return kept;
    }

    Term promised(int shard) {
        Kept kept = byShard.get(shard);
        return kept == null ? Term.NONE : kept.promised;
    }

    boolean hasJournalOf(Row row) {
        Kept kept = byShard.get(row.shard());
        return kept != null && kept.syncedJournalEpoch == row.epoch();
    }

    /** Rule 1. */
    void onPrepare(NodeId from, Prepare prepare) {
        int shard = prepare.shard();
        if (admits(from, prepare, shard, prepare.term())) {
            Kept kept = kept(shard);
            kept.raise(prepare.term(), Journal.NONE);
            var promised =
                    new Promised(prepare.id(), shard, prepare.term(), kept.journal, here.horizons.leastHlc(shard));
            answerWhenSynced(kept, new Answer(from, promised));
        }
    }

    void onPropose(NodeId from, Propose propose) {
        Journal journal = propose.journal();
        if (admits(from, propose, propose.shard(), journal.term())) {
            Kept kept = kept(propose.shard());
            kept.raise(journal.term(), journal);
            var accepted = new Accepted(propose.id(), kept.shard, journal.term(), kept.journal.round());
            answerWhenSynced(kept, new Answer(from, accepted));
        }
    }

    void onConfirm(NodeId from, Confirm confirm) {
        List<ShardTerm> confirmed = new ArrayList<>(confirm.terms().size());
        for (ShardTerm asked : confirm.terms()) {
            if (confirms(from, confirm.id(), asked.shard(), asked.term())) {
                confirmed.add(asked);
            }
        }
        shared.send(from, new Confirmed(confirm.id(), confirmed));
    }

    boolean confirms(NodeId from, long id, int shard, Term term) {
        return serves(shard)
                && !refuses(from, id, shard, term)
                && term.epoch() == here.entry(shard).epoch();
    }

    private boolean serves(int shard) {
        return here.serves() && shared.hasShard(shard);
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
            shared.send(from, new Outbid(id, shard, promised(shard)));
        }
        return isOutbid;
    }

    private void answerWhenSynced(Kept kept, Answer answer) {
        kept.shards = here.ring().shards();
        if (kept.writes >= MAX_WRITES_OF_SHARD) {
            kept.unwritten = answer;
            return;
        }
        kept.writes++;
        kept.unwritten = null;
        List<Kept> own = halves.isEmpty() ? List.of() : halvesOf(kept.shard);
        List<Note> notes = new ArrayList<>(1);
        notes.add(kept.note());
        own.forEach(half -> notes.add(half.note()));
        long id = here.nextId();
        writing.put(id, new Writing(kept, kept.journal.term().epoch(), answer, own));
        here.emit(new ReplicationEffect.WriteJournals(id, notes));
    }

    private List<Kept> halvesOf(int shard) {
        int founded = here.ring().layout().founded();
        return halves.stream()
                .filter(half -> half.shard % founded == shard % founded)
                .toList();
    }

    /** Returns whether the answer was for this class. After a failed write, the leader asks again. */
    boolean onNotes(OfNotes result) {
        Writing written = writing.remove(result.id());
        if (written == null) {
            return false;
        }
        Kept kept = written.kept;
        kept.writes--;
        if (result instanceof NotesWritten && here.serves()) {
            kept.syncedJournalEpoch = Math.max(kept.syncedJournalEpoch, written.journalEpoch);
            halves.removeAll(written.halves);
            shared.send(written.answer.to, written.answer.message);
        }
        if (kept.unwritten != null) {
            answerWhenSynced(kept, kept.unwritten);
        }
        return true;
    }

    void onRingChanged() {
        List.copyOf(byShard.values()).forEach(this::bequeath);
        List.copyOf(byShard.values()).forEach(this::deleteIfLeft);
    }

    /** Rule 13. */
    private void bequeath(Kept parent) {
        int shards = here.ring().shards();
        for (int shard = parent.shard + parent.shards; shard < shards; shard += parent.shards) {
            Kept half = kept(shard);
            half.raise(parent.promised, parent.journal);
            half.shards = Math.min(half.shards, shards);
            halves.add(half);
        }
        parent.shards = Math.max(parent.shards, shards);
    }

    /** A note that outlives a failed deletion does no harm, since its terms are over. The next process deletes it. */
    private void deleteIfLeft(Kept kept) {
        if (!here.table().hasShard(kept.shard)) {
            return;
        }
        ShardEntry entry = here.entry(kept.shard);
        if (!entry.isReplica(here.self) && kept.promised.epoch() < entry.epoch()) {
            byShard.remove(kept.shard);
            halves.removeAll(List.of(kept));
            kept.unwritten = null;
            List<Note> notes = new ArrayList<>(List.of(kept.note().deleted()));
            halvesOf(kept.shard).forEach(half -> notes.add(half.note()));
            here.emit(new ReplicationEffect.WriteJournals(here.nextId(), notes));
        }
    }
}
