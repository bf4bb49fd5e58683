package dev.kvorum.storage;

import dev.kvorum.core.lane.Note;
import dev.kvorum.storage.commit.Change;
import dev.kvorum.storage.commit.Family;
import dev.kvorum.storage.rocks.StoredKey;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Stores the lanes' notes by name in the column family {@code hints}. A note is a small record beside the objects,
 * such as a hint, a horizon or a staged write.
 */
public final class StoreNotes {
    private final NodeStorage storage;

    public StoreNotes(NodeStorage storage) {
        this.storage = storage;
    }

    /** Builds one atomic change that stores notes. A note with empty content is deleted instead. */
    public static Change change(List<Note> notes) {
        return notes.size() == 1
                ? change(notes.getFirst())
                : new Change.Together(notes.stream().map(StoreNotes::change).toList());
    }

    /** Builds the change that deletes all notes of a range. */
    public static Change deletion(Note.Range range) {
        return new Change.DeleteRange(Family.HINTS, range.from(), range.to());
    }

    /** Writes the notes in one step, also on a full disk. Blocks until they are synced. */
    public void write(List<Note> notes) throws IOException {
        storage.commitBlocking("notes", change(notes));
    }

    /** Reads all notes of a kind of which there is at most one for each shard. Blocks. */
    public List<Note> readAll(byte kind) throws IOException {
        return read(Note.Range.of(kind), new PageLimits(StoredKey.SLOTS, Long.MAX_VALUE));
    }

    private static Change change(Note note) {
        return note.content().length == 0
                ? new Change.Delete(Family.HINTS, note.name())
                : new Change.Put(Family.HINTS, note.name(), note.content());
    }

    /** Reads a range of notes, in order, until a page limit is reached; blocks. */
    public List<Note> read(Note.Range range, PageLimits limits) throws IOException {
        List<Note> notes = new ArrayList<>();
        long[] bytes = new long[1];
        storage.each(Family.HINTS, range.from(), range.to(), at -> {
            notes.add(new Note(at.key(), at.value()));
            bytes[0] += notes.getLast().sizeBytes();
            return notes.size() < limits.keys() && bytes[0] < limits.bytes();
        });
        return notes;
    }
}
