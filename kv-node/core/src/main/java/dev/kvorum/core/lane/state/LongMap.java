package dev.kvorum.core.lane.state;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A hash map with positive numbers as keys, without boxing: open addressing with linear probing, at most half full. Ids
 * are handed out in sequence, so a multiplication spreads them over the table. The table shrinks after a burst;
 * otherwise the few entries of normal load would be spread over more memory than the processor's cache holds.
 */
public final class LongMap<V> {

    /** The table does not shrink below this length, so that load which comes in waves does not resize it each time. */
    private static final int KEPT_LENGTH = 512;

    private long[] keys = new long[64];
    private @Nullable Object[] values = new @Nullable Object[64];
    private int size;

    public int size() {
        return size;
    }

    @SuppressWarnings("unchecked")
    public @Nullable V get(long key) {
        if (size == 0) {
            return null;
        }
        int at = find(key);
        return keys[at] == key ? (V) values[at] : null;
    }

    public void put(long key, V value) {
        if (size * 2 >= keys.length) {
            resize(keys.length * 2);
        }
        int at = find(key);
        if (keys[at] != key) {
            keys[at] = key;
            size++;
        }
        values[at] = value;
    }

    @SuppressWarnings("unchecked")
    public @Nullable V remove(long key) {
        if (size == 0) {
            return null;
        }
        int at = find(key);
        if (keys[at] != key) {
            return null;
        }
        V removed = (V) values[at];
        close(at);
        size--;
        if (keys.length > KEPT_LENGTH && size < keys.length / 32) {
            resize(keys.length / 2);
        }
        return removed;
    }

    /** Whether the test holds for any value whose id is at most {@code last}. */
    @SuppressWarnings("unchecked")
    public boolean anyUpTo(long last, Predicate<? super V> test) {
        for (int at = 0; at < keys.length; at++) {
            if (keys[at] != 0 && keys[at] <= last && test.test((V) Objects.requireNonNull(values[at]))) {
                return true;
            }
        }
        return false;
    }

    /** All values in the order of their keys, which is the order in which the ids were handed out. */
    @SuppressWarnings("unchecked")
    public List<V> inOrder() {
        long[] sorted = new long[size];
        int count = 0;
        for (long key : keys) {
            if (key != 0) {
                sorted[count++] = key;
            }
        }
        Arrays.sort(sorted);
        List<V> ordered = new ArrayList<>(size);
        for (long key : sorted) {
            ordered.add((V) Objects.requireNonNull(values[find(key)]));
        }
        return ordered;
    }

    /** Moves later entries back over the freed place, so that a search does not stop there before it has found them. */
    private void close(int freed) {
        int mask = keys.length - 1;
        int gap = freed;
        for (int at = (gap + 1) & mask; keys[at] != 0; at = (at + 1) & mask) {
            int home = home(keys[at]);
            if (((at - home) & mask) >= ((at - gap) & mask)) {
                keys[gap] = keys[at];
                values[gap] = values[at];
                gap = at;
            }
        }
        keys[gap] = 0;
        values[gap] = null;
    }

    private int find(long key) {
        int at = home(key);
        while (keys[at] != 0 && keys[at] != key) {
            at = (at + 1) & (keys.length - 1);
        }
        return at;
    }

    /**
     * The index at which the search for a key begins. Multiplies the key by a constant and takes the highest bits,
     * because the lower ones repeat for keys that are a power of two apart.
     */
    private int home(long key) {
        return (int) ((key * 0x9E3779B97F4A7C15L) >>> (Long.numberOfLeadingZeros(keys.length) + 1));
    }

    private void resize(int length) {
        long[] oldKeys = keys;
        @Nullable Object[] oldValues = values;
        keys = new long[length];
        values = new @Nullable Object[length];
        for (int i = 0; i < oldKeys.length; i++) {
            if (oldKeys[i] != 0) {
                int at = find(oldKeys[i]);
                keys[at] = oldKeys[i];
                values[at] = oldValues[i];
            }
        }
    }
}
