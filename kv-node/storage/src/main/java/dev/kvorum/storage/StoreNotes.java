package dev.kvorum.storage;

import dev.kvorum.core.lane.Note;
import dev.kvorum.storage.commit.Change;
import dev.kvorum.storage.commit.Family;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Stores the notes of the replication machines (writes kept for absent replicas, and cut-off times of tombstone
 * removal) in the column family {@code hints}, keyed by their names.
 */
public final class StoreNotes {
    private final NodeStorage storage;

    public StoreNotes(NodeStorage storage) {
        this.storage = storage;
    }

    /** What to submit so that these notes are written or deleted together. */
    public static Change change(List<Note> notes) {
        return new Change.Together(notes.stream().map(StoreNotes::change).toList());
    }

    private static Change change(Note note) {
        return note.content().length == 0
                ? new Change.Delete(Family.HINTS, note.name())
                : new Change.Put(Family.HINTS, note.name(), note.content());
    }

    /** The first notes of the range; blocks. */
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
