package dev.kvorum.core.leader.journal;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A map from shards. Each request looks here several times, and an array costs it fewer cache misses than hashing. */
public final class ByShard<V> {

    private final List<@Nullable V> indexed = new ArrayList<>();
    private final List<V> values = new ArrayList<>();

    public @Nullable V get(int shard) {
        return shard >= 0 && shard < indexed.size() ? indexed.get(shard) : null;
    }

    /** The shard must have no value yet. */
    public void put(int shard, V value) {
        while (indexed.size() <= shard) {
            indexed.add(null);
        }
        indexed.set(shard, value);
        values.add(value);
    }

    public void remove(int shard) {
        values.remove(indexed.set(shard, null));
    }

    /** In the order in which they were put. */
    public List<V> values() {
        return values;
    }
}
