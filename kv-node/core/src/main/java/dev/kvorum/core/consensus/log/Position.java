package dev.kvorum.core.consensus.log;

/**
 * The position of an entry in a replicated log. If two logs have an entry at the same position, they are equal up to
 * it.
 *
 * @param index from 1 on; 0 is the place before the first entry
 * @param term of the leader that made the entry; 0 at index 0
 */
public record Position(long index, long term) implements Comparable<Position> {

    /** The position before the first entry of a log. */
    public static final Position START = new Position(0, 0);

    public Position {
        if (index < 0 || term < 0) {
            throw new IllegalArgumentException("a log position is not negative, not " + index + " of term " + term);
        }
    }

    /**
     * Compares the last positions of two logs, to find the more up-to-date one (Raft dissertation 3.6.1): the one with
     * the later term, or in the same term the longer one.
     */
    @Override
    public int compareTo(Position that) {
        int byTerm = Long.compare(term, that.term);
        return byTerm != 0 ? byTerm : Long.compare(index, that.index);
    }

    @Override
    public String toString() {
        return index + "@" + term;
    }
}
