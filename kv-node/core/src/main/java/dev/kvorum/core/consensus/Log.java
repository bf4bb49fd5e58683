package dev.kvorum.core.consensus;

import dev.kvorum.core.consensus.log.Entry;
import dev.kvorum.core.consensus.log.Position;
import dev.kvorum.core.step.Invariants;
import dev.kvorum.core.wire.WireWriter;
import java.util.ArrayList;
import java.util.List;

/**
 * A replica's log in memory. Its last entries may not be durable yet. Entries up to the base position are no longer
 * here: they were compacted, or replaced by a snapshot.
 */
final class Log {

    private final ArrayList<Entry> entries = new ArrayList<>();
    private Position base = Position.START;

    /**
     * Loads the log entries that were found on the disk when the process started. Raft needs the index and term that
     * precede the first entry in memory. If compaction has left them unknown, the first entry found, which is already
     * applied, supplies them and is not loaded.
     */
    void recover(Position applied, List<Entry> found) {
        reset(applied);
        if (found.isEmpty() || found.getFirst().index() == applied.index() + 1) {
            entries.addAll(found);
        } else if (found.getFirst().index() == 1) {
            base = Position.START;
            entries.addAll(found);
        } else {
            base = found.getFirst().position();
            entries.addAll(found.subList(1, found.size()));
        }
    }

    /** Empties the log. The next entry follows the position {@code place}. */
    void reset(Position place) {
        entries.clear();
        base = place;
    }

    Position base() {
        return base;
    }

    Position last() {
        return entries.isEmpty() ? base : entries.getLast().position();
    }

    long lastIndex() {
        return base.index() + entries.size();
    }

    /**
     * Whether the term of the entry at this index is known. That holds for the entries in the log, and for the last one
     * that was compacted away or replaced by a snapshot.
     */
    boolean knows(long index) {
        return index >= base.index() && index <= lastIndex();
    }

    long termAt(long index) {
        Invariants.check(knows(index), "no term of %d is known between %s and %s", index, base, last());
        return index == base.index() ? base.term() : entry(index).term();
    }

    /** Whether the log has an entry with this index and this term. */
    boolean contains(Position place) {
        return knows(place.index()) && termAt(place.index()) == place.term();
    }

    Entry entry(long index) {
        return entries.get((int) (index - base.index() - 1));
    }

    /**
     * The entries from the first index to the last, but no more than fit into {@code mostBytes}. At least one entry is
     * returned, however long it is; otherwise it could never be sent.
     */
    List<Entry> slice(long fromIndex, long throughIndex, int mostBytes) {
        List<Entry> slice = new ArrayList<>();
        long bytes = 0;
        for (long index = fromIndex; index <= throughIndex; index++) {
            Entry entry = entry(index);
            bytes += entry.payload().length;
            if (!slice.isEmpty() && bytes > mostBytes) {
                break;
            }
            slice.add(entry);
        }
        return slice;
    }

    long bytesAfter(long index) {
        long bytes = 0;
        for (long at = index + 1; at <= lastIndex(); at++) {
            bytes += entry(at).payload().length;
        }
        return bytes;
    }

    void append(Entry entry) {
        Invariants.check(
                entry.index() == lastIndex() + 1 && entry.term() >= last().term(),
                "entry %s does not follow %s",
                entry.position(),
                last());
        entries.add(entry);
    }

    void cutFrom(long index) {
        entries.subList((int) (index - base.index() - 1), entries.size()).clear();
    }

    void compact(long throughIndex) {
        Position newBase = new Position(throughIndex, termAt(throughIndex));
        entries.subList(0, (int) (throughIndex - base.index())).clear();
        base = newBase;
    }

    /**
     * The last position at or before {@code index} whose term is not above {@code term}. If another log has an entry of
     * that term at that index, the two logs cannot match beyond this position. After a mismatch, follower and leader
     * take turns to look up each other's position. So each message skips a whole term and not just one entry (Raft
     * dissertation, end of 3.5).
     */
    Position latestNotAbove(long index, long term) {
        long at = Math.min(index, lastIndex());
        while (at > base.index() && termAt(at) > term) {
            at--;
        }
        return at >= base.index() ? new Position(at, termAt(at)) : Position.START;
    }

    void describe(WireWriter out) {
        out.putVar(base.index())
                .putVar(base.term())
                .putList(entries, entry -> out.putVar(entry.term()).putInt(entry.checksum()));
    }
}
