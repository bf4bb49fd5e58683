package dev.kvorum.core.lane;

import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;

/**
 * One attempt to lead a shard. Terms are compared by their fields in order.
 *
 * @param epoch the shard's epoch, with which the term ends
 * @param actor a random number of the candidate's process, so that no two candidates have the same term
 */
public record Term(long epoch, long number, long actor) implements Comparable<Term> {
    /** Lower than any other. */
    public static final Term NONE = new Term(0, 0, 0);

    public static Term read(WireReader in) {
        return new Term(in.getVar(), in.getVar(), in.getLong());
    }

    public WireWriter write(WireWriter out) {
        return out.putVar(epoch).putVar(number).putLong(actor);
    }

    public boolean isAfter(Term that) {
        return compareTo(that) > 0;
    }

    @Override
    public int compareTo(Term that) {
        if (epoch != that.epoch) {
            return Long.compare(epoch, that.epoch);
        }
        return number != that.number ? Long.compare(number, that.number) : Long.compare(actor, that.actor);
    }
}
