package dev.kvorum.core.redis.ordered;

import dev.kvorum.core.redis.Tree;
import java.util.List;
import java.util.function.Consumer;

/** The ranks from one to just before the other. There are none if the bounds are the wrong way round. */
public record Ranks(long from, long to) {

    public Ranks {
        to = Math.max(from, to);
    }

    /** The ranks between two of Redis's indexes, which include the last and count backwards if they are negative. */
    static Ranks between(long start, long stop, long size) {
        long from = Math.clamp(start < 0 ? size + start : start, 0, size);
        return new Ranks(from, Math.min(stop < 0 ? size + stop : stop, size - 1) + 1);
    }

    public long size() {
        return to - from;
    }

    public Ranks take(End end, long most) {
        long count = Math.min(most, size());
        return end == End.FIRST ? new Ranks(from, from + count) : new Ranks(to - count, to);
    }

    public Ranks skip(End end, long most) {
        long count = Math.min(most, size());
        return end == End.FIRST ? new Ranks(from + count, to) : new Ranks(from, to - count);
    }

    /**
     * The next entries of a search that has seen so many, the nearest first. Batches double, so an early find loads few
     * pages, and a late one needs few runs, each of which starts over.
     */
    List<Tree.Entry> batchAfter(Tree tree, End end, long seen) {
        return skip(end, seen).take(end, Math.max(seen, 1)).portion(tree, end);
    }

    /** Shows any number of entries, from one end on. */
    public void each(Tree tree, End end, Consumer<Tree.Entry> sink) {
        for (Ranks left = this; left.size() > 0; ) {
            List<Tree.Entry> portion = left.portion(tree, end);
            portion.forEach(sink);
            left = left.skip(end, portion.size());
        }
    }

    private List<Tree.Entry> portion(Tree tree, End end) {
        return end == End.FIRST ? tree.firstOf(from, to) : tree.lastOf(from, to).reversed();
    }

    public List<Tree.Entry> in(Tree tree) {
        return tree.range(from, to);
    }

    public void removeFrom(Tree tree) {
        if (from < to) {
            tree.removeRange(from, to);
        }
    }
}
