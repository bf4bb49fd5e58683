package dev.kvorum.core.redis.ordered;

import dev.kvorum.core.redis.Tree;
import java.util.List;

/** The ranks from one to just before the other. There are none if the bounds are the wrong way round. */
record Ranks(long from, long to) {

    Ranks {
        to = Math.max(from, to);
    }

    /** The ranks between two of Redis's indexes, which include the last and count backwards if they are negative. */
    static Ranks between(long start, long stop, long size) {
        long from = Math.clamp(start < 0 ? size + start : start, 0, size);
        return new Ranks(from, Math.min(stop < 0 ? size + stop : stop, size - 1) + 1);
    }

    long size() {
        return to - from;
    }

    Ranks take(End end, long most) {
        long count = Math.min(most, size());
        return end == End.FIRST ? new Ranks(from, from + count) : new Ranks(to - count, to);
    }

    Ranks skip(End end, long most) {
        long count = Math.min(most, size());
        return end == End.FIRST ? new Ranks(from + count, to) : new Ranks(from, to - count);
    }

    /**
     * The next ranks of a search that has seen so many. Batches double, so an early find loads few pages, and a late
     * one needs few runs, each of which starts over.
     */
    Ranks batchAfter(End end, long seen) {
        return skip(end, seen).take(end, Math.max(seen, 1));
    }

    List<Tree.Entry> in(Tree tree) {
        return tree.range(from, to);
    }

    void removeFrom(Tree tree) {
        if (from < to) {
            tree.removeRange(from, to);
        }
    }
}
