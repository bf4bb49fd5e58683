package dev.kvorum.core.repair;

import dev.kvorum.core.lane.Note;
import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationInput.NotesFailed;
import dev.kvorum.core.lane.ReplicationInput.NotesRead;
import dev.kvorum.core.lane.ReplicationInput.NotesWritten;
import dev.kvorum.core.lane.ReplicationInput.OfNotes;
import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.lane.state.AfterStore;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.lane.state.LocalObjects;
import dev.kvorum.core.lane.state.LocalObjects.Merge;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.List;

/**
 * Merges the staged writes of one shard into its objects, a page of notes at a time. It deletes a page only when its
 * objects are durable, so a crash or a failure merely repeats the page.
 */
final class Replay {

    private enum Phase {
        WAITING,
        READING,
        MERGING,
        DELETING,
        DONE
    }

    final SlotRange slots;
    private final LaneState here;
    private final LocalObjects objects;

    /** Begins behind the deleted notes, because the store is slow to read across them. */
    private Note.Range left;

    private Phase phase = Phase.WAITING;
    private long dueMs = Long.MIN_VALUE;
    private long id;
    private List<Note> page = List.of();
    private int unmerged;

    Replay(LaneState here, LocalObjects objects, SlotRange slots) {
        this.here = here;
        this.objects = objects;
        this.slots = slots;
        this.left = Note.Range.staged(slots);
    }

    /** The note of a staged write. The session and the number make its name unique. */
    static Note note(StoredObject write, long session, long number) {
        WireWriter name =
                new WireWriter().putByte(Note.STAGED).putShort(write.key().slot());
        WireWriter content = new WireWriter();
        write.key().write(content);
        return new Note(
                name.putLong(session).putLong(number).toBytes(),
                content.putBytes(write.object().encode()).toBytes());
    }

    boolean isDue() {
        return phase == Phase.WAITING && here.nowMs() >= dueMs;
    }

    boolean isDone() {
        return phase == Phase.DONE;
    }

    void read() {
        phase = Phase.READING;
        id = here.nextId();
        here.emit(new ReplicationEffect.ReadNotes(id, left));
    }

    void onNotes(OfNotes answer) {
        if (answer.id() != id) {
            return;
        }
        switch (answer) {
            case NotesRead read -> merge(read.notes());
            case NotesWritten ignored -> {
                left = left.after(page.getLast());
                read();
            }
            case NotesFailed ignored -> onFailed(id);
        }
    }

    private void merge(List<Note> notes) {
        phase = notes.isEmpty() ? Phase.DONE : Phase.MERGING;
        page = notes;
        unmerged = notes.size();
        var count = new AfterStore.CountPage(id);
        for (Note note : notes) {
            WireReader content = new WireReader(note.content());
            Key key = Key.read(content);
            objects.modify(
                    new Merge(key, KvObject.decode(content.getBytes()), Durability.FSYNC, Long.MAX_VALUE, count));
        }
    }

    void onMerged(long pageId) {
        if (pageId == id && phase == Phase.MERGING && --unmerged == 0) {
            phase = Phase.DELETING;
            here.emit(new ReplicationEffect.WriteNotes(
                    id, page.stream().map(Note::deleted).toList()));
        }
    }

    void onFailed(long pageId) {
        if (pageId == id) {
            phase = Phase.WAITING;
            dueMs = here.nowMs() + Copy.RETRY_MS;
        }
    }
}
