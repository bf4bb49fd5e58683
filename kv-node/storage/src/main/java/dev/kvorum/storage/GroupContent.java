package dev.kvorum.storage;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The state that a Raft group finds on the disk when the process starts, exactly as the group stored it. The group
 * itself checks whether the state is valid.
 *
 * @param vote absent when nothing was ever stored
 * @param mark says up to which log entry the state machine has applied the log; absent when nothing was ever applied
 * @param sections the state machine's state, which is stored in numbered parts
 * @param entries of the log, in order of index
 * @param lastIndex of the last entry; 0 without entries
 */
public record GroupContent(
        Optional<byte[]> vote,
        Optional<byte[]> mark,
        SortedMap<Integer, byte[]> sections,
        List<byte[]> entries,
        long lastIndex) {

    public GroupContent {
        sections = Collections.unmodifiableSortedMap(new TreeMap<>(sections));
        entries = List.copyOf(entries);
    }

    /** Sorts a Raft group's stored records by kind: vote, last applied position, parts of the state, log entries. */
    static final class Collector {

        private final TreeMap<Integer, byte[]> sections = new TreeMap<>();
        private final List<byte[]> entries = new ArrayList<>();
        private Optional<byte[]> vote = Optional.empty();
        private Optional<byte[]> mark = Optional.empty();
        private long lastIndex;

        void take(byte[] key, byte[] value) {
            switch (GroupKeys.kindOf(key)) {
                case GroupKeys.VOTE -> vote = Optional.of(value);
                case GroupKeys.MARK -> mark = Optional.of(value);
                case GroupKeys.SECTION -> sections.put(GroupKeys.sectionOf(key), value);
                case GroupKeys.ENTRY -> {
                    entries.add(value);
                    lastIndex = GroupKeys.indexOf(key);
                }
                default -> throw new IllegalStateException("a record of unknown kind in the raft family");
            }
        }

        GroupContent content() {
            return new GroupContent(vote, mark, sections, entries, lastIndex);
        }
    }
}
