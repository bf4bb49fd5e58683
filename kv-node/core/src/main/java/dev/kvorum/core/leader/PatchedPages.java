package dev.kvorum.core.leader;

import dev.kvorum.core.leader.Publishing.Pending;
import dev.kvorum.core.redis.tree.PagedTree;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Sibling;
import java.util.LinkedHashMap;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/**
 * The patched pages that wait for their publication. Inner pages are few and change with each element below them, so
 * they are kept in preference to leaves.
 */
final class PatchedPages {

    private final LinkedHashMap<Key, Pending> leaves = new LinkedHashMap<>();
    private final LinkedHashMap<Key, Pending> inner = new LinkedHashMap<>();

    boolean isEmpty() {
        return leaves.isEmpty() && inner.isEmpty();
    }

    boolean has(Key key) {
        return leaves.containsKey(key) || inner.containsKey(key);
    }

    Stream<Key> keys() {
        return Stream.concat(leaves.sequencedKeySet().stream(), inner.sequencedKeySet().stream());
    }

    /** A page that waits already keeps its place. */
    void add(Pending page, BinaryOperator<Pending> join) {
        Key key = page.stored.key();
        boolean isInner = inner.containsKey(key) || (!leaves.containsKey(key) && !isLeaf(page));
        (isInner ? inner : leaves).merge(key, page, join);
    }

    private static boolean isLeaf(Pending page) {
        Sibling value = page.stored.object().latest();
        return value == null || PagedTree.isLeaf(value.value());
    }

    /** The page of the earliest round. There must be one. */
    Pending oldest() {
        Pending leaf = leastUseful();
        Pending other = inner.isEmpty() ? leaf : inner.firstEntry().getValue();
        return other.round.number < leaf.round.number ? other : leaf;
    }

    /** The page that is least likely to change again. There must be one. */
    Pending leastUseful() {
        return (leaves.isEmpty() ? inner : leaves).firstEntry().getValue();
    }

    void remove(Pending page) {
        if (leaves.remove(page.stored.key()) == null) {
            inner.remove(page.stored.key());
        }
    }

    void clear() {
        leaves.clear();
        inner.clear();
    }
}
