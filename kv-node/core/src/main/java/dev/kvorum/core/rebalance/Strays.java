package dev.kvorum.core.rebalance;

import dev.kvorum.core.lane.Lane;
import dev.kvorum.core.lane.Note;
import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationInput.NotesWritten;
import dev.kvorum.core.lane.ReplicationInput.OfNotes;
import dev.kvorum.core.lane.ReplicationInput.Scanned;
import dev.kvorum.core.lane.ReplicationMessage.Refused;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.ring.change.Row;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Gets rid of strays, one at a time. A stray is this node's copy of a shard that it got by a move which a recovery by
 * force has forgotten ({@code Leftovers}). It may hold acknowledged writes that the shard's replicas lack, and values
 * that they have deleted since.
 *
 * <p>The node replays the stray's staged writes, delivers the objects to the replicas, deletes them, and last deletes
 * the note that marks the stray. So a crash only makes it repeat a step. Until then it takes no writes for the shard
 * and does not copy it, so the deletion hits no new write, and a move to this node begins on an empty range.
 */
public final class Strays {

    private static final int RETRY_MS = 500;

    private enum Phase {
        DELIVERING,
        DELETING,
        UNMARKING
    }

    private final LaneState here;
    private final Lane lane;

    /** Merges the staged writes of a shard into its objects, and tells whether that has ended. */
    private final IntPredicate replay;

    /** The slots of the node's strays. Those of other lanes are never looked at. */
    private final BitSet marked = new BitSet();

    /**
     * The slots of strays with an object that a replica has refused. Nobody can tell whether that was deleted or is the
     * last copy, so the stray stays until a move needs its range.
     */
    private final BitSet kept = new BitSet();

    private @Nullable Delivery delivery;
    private Phase phase = Phase.DELIVERING;
    private long storeId;
    private long dueMs = Long.MIN_VALUE;

    public Strays(LaneState here, Lane lane, IntPredicate replay) {
        this.here = here;
        this.lane = lane;
        this.replay = replay;
    }

    /** The note that marks these slots as a stray. */
    public static Note note(SlotRange slots) {
        return new Note(
                new WireWriter().putByte(Note.STRAY).putShort(slots.first()).toBytes(),
                new WireWriter().putShort(slots.end()).toBytes());
    }

    /** The slots that a note of the kind {@link Note#STRAY} marks. */
    public static SlotRange slotsOf(Note note) {
        return new SlotRange(
                new WireReader(note.name(), 1, Short.BYTES).getShort(), new WireReader(note.content()).getShort());
    }

    /** Loads a note of the kind {@link Note#STRAY} at the start of the process. */
    public void restore(Note note) {
        SlotRange slots = slotsOf(note);
        marked.set(slots.first(), slots.end());
    }

    /** Whether this node has a stray of the shard, and so must neither store its writes nor copy or delete it. */
    public boolean has(int shard) {
        return marked.get(here.ring().firstSlot(shard)) && !here.isComplete(shard);
    }

    public void onTick() {
        if (marked.isEmpty() || !here.hasRing() || !here.coordinates() || phase != Phase.DELIVERING) {
            return;
        }
        Delivery running = delivery;
        if (running == null || !running.row.equals(here.table().row(running.row.shard())) || !isDue(running.row)) {
            beginNext();
        } else if (running.isOver() || isOwn(running.row)) {
            end(running);
        } else if (replay.test(running.row.shard())) {
            running.onTick();
        }
    }

    private void beginNext() {
        delivery = null;
        if (here.nowMs() < dueMs) {
            return;
        }
        for (int shard = lane.number(); shard < here.ring().shards(); shard += lane.lanes()) {
            if (marked.get(here.ring().firstSlot(shard)) && isDue(here.table().row(shard))) {
                delivery = new Delivery(here, here.table().row(shard));
                return;
            }
        }
        dueMs = here.nowMs() + RETRY_MS;
    }

    private boolean isDue(Row row) {
        boolean isReachable =
                !row.complete().isEmpty() && row.complete().stream().allMatch(here::isLive);
        return isOwn(row)
                || (isReachable && (isNeeded(row) || !kept.get(here.ring().firstSlot(row.shard()))));
    }

    /**
     * Whether the stray must count as this node's replica. Either no other copy is left, or a release that knows no
     * strays has moved the shard here meanwhile.
     */
    private boolean isOwn(Row row) {
        return row.isComplete(here.self)
                || (row.complete().isEmpty() && row.entry().isReplica(here.self));
    }

    private boolean isNeeded(Row row) {
        return row.entry().isReplica(here.self) || row.isLeftBy(here.self);
    }

    private void end(Delivery ended) {
        if (isOwn(ended.row)) {
            unmark(ended.slots);
        } else if (ended.wasRefused() && !isNeeded(ended.row)) {
            kept.set(ended.slots.first(), ended.slots.end());
            delivery = null;
        } else {
            phase = Phase.DELETING;
            storeId = here.nextId();
            here.hashes.suspend(storeId, ended.slots);
            here.emit(new ReplicationEffect.Drop(storeId, ended.slots));
        }
    }

    /**
     * Deletes the mark of these slots. After a split, one note marks several shards. So the notes of the stray's
     * neighbours in this lane are written anew, one for each shard.
     */
    private void unmark(SlotRange slots) {
        List<Note> notes = new ArrayList<>(List.of(note(slots).deleted()));
        for (int shard = lane.number(); shard < here.ring().shards(); shard += lane.lanes()) {
            SlotRange other = SlotRange.of(here.ring(), shard);
            if (marked.get(other.first()) && !slots.contains(other.first())) {
                notes.add(note(other));
            }
        }
        phase = Phase.UNMARKING;
        storeId = here.nextId();
        here.emit(new ReplicationEffect.WriteNotes(storeId, notes));
    }

    /** Takes the disk's answer to a deletion or to written notes. Returns true if a stray is gone with it. */
    public boolean onNotes(OfNotes answer) {
        Delivery ended = delivery;
        if (ended == null || phase == Phase.DELIVERING || answer.id() != storeId) {
            return false;
        }
        boolean isWritten = answer instanceof NotesWritten;
        if (isWritten && phase == Phase.DELETING) {
            unmark(ended.slots);
            return false;
        }
        marked.set(ended.slots.first(), ended.slots.end(), !isWritten);
        dueMs = here.nowMs() + (isWritten ? 0 : RETRY_MS);
        phase = Phase.DELIVERING;
        delivery = null;
        return isWritten;
    }

    public void onScanned(Scanned page) {
        if (delivery != null) {
            delivery.onScanned(page);
        }
    }

    public void onScanFailed(long scanId) {
        if (delivery != null) {
            delivery.onScanFailed(scanId);
        }
    }

    public void onAck(long id) {
        if (delivery != null) {
            delivery.onAck(id);
        }
    }

    public void onRefused(Refused refused) {
        if (delivery != null) {
            delivery.onRefused(refused);
        }
    }
}
