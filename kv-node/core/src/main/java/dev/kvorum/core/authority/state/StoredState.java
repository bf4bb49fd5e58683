package dev.kvorum.core.authority.state;

import dev.kvorum.core.wire.MalformedException;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The authority's state as it lies on a node's disk. It is encoded in separate sections, and this record has the latest
 * version of each.
 *
 * @param index of the last log entry applied
 */
public record StoredState(long index, long term, SortedMap<Integer, byte[]> sections) {

    /** The state of a new node, which has not stored any applied log entry yet. */
    public static final StoredState EMPTY = new StoredState(0, 0, StateForm.sections(AuthorityState.EMPTY));

    public StoredState {
        sections = Collections.unmodifiableSortedMap(new TreeMap<>(sections));
    }

    public StoredState with(StoreBatch batch) {
        TreeMap<Integer, byte[]> laid = new TreeMap<>(sections);
        laid.putAll(batch.sections());
        return new StoredState(batch.index(), batch.term(), laid);
    }

    /**
     * Decodes the state.
     *
     * @throws MalformedException when the sections are not those of a state
     */
    public StateForm.Snapshot read() {
        return new StateForm.Snapshot(index, term, StateForm.read(sections));
    }
}
