package dev.kvorum.core.eviction;

import dev.kvorum.core.redis.tree.PagedTree;
import dev.kvorum.core.ring.EvictionPolicy;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;

/**
 * What some keys of a cache amount to. Tombstones count nothing, and expired values count until they are deleted.
 *
 * @param bytes of the keys and their values
 * @param evictable how many of the keys the policy allows to be evicted
 */
record Tally(long bytes, long keys, long evictable) {
    static final Tally NONE = new Tally(0, 0, 0);

    /**
     * A paged collection is counted by the sum in its link, and its pages are not counted. They are deleted some time
     * after their key, and meanwhile other keys would be evicted in their place.
     */
    static Tally of(Key key, KvObject object, EvictionPolicy policy) {
        long bytes = key.bytes().length;
        boolean hasValue = false;
        boolean isEvictable = true;
        for (Sibling value : object.siblings()) {
            if (value.kind() != Kind.TOMBSTONE) {
                hasValue = true;
                bytes += value.value().length + (value.kind().isString() ? 0 : PagedTree.bytesInPages(value.value()));
                isEvictable &= policy == EvictionPolicy.ALLKEYS_LRU || value.expiresAtMs() != 0;
            }
        }
        return hasValue ? new Tally(bytes, 1, isEvictable ? 1 : 0) : NONE;
    }

    Tally plus(Tally other) {
        return new Tally(bytes + other.bytes, keys + other.keys, evictable + other.evictable);
    }

    Tally minus(Tally other) {
        return new Tally(bytes - other.bytes, keys - other.keys, evictable - other.evictable);
    }
}
