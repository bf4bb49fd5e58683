package dev.kvorum.benchmarks.copy;

import dev.kvorum.benchmarks.dataset.Dataset;
import java.util.Arrays;
import java.util.BitSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Knows what each key may hold. Writes take turns between overwriting a filled key and making a new one. No key is
 * written twice, so a late write with an unknown outcome cannot replace an acknowledged one. Thread-safe.
 */
public final class Ledger {

    private final Dataset dataset;
    private final BitSet acknowledged = new BitSet();
    private int overwritten;
    private int added;

    public Ledger(Dataset dataset) {
        this.dataset = dataset;
    }

    Dataset dataset() {
        return dataset;
    }

    /** The key that gets its second value next. */
    synchronized int nextWrite() {
        return overwritten <= added && overwritten < dataset.keys() ? overwritten++ : dataset.keys() + added++;
    }

    synchronized void acknowledge(int key) {
        acknowledged.set(key);
    }

    synchronized boolean isAcknowledged(int key) {
        return acknowledged.get(key);
    }

    synchronized IntStream acknowledgedKeys() {
        return Arrays.stream(acknowledged.stream().toArray());
    }

    public synchronized IntStream allKeys() {
        return IntStream.range(0, dataset.keys() + added);
    }

    /** Whether a read that begins now may return this. */
    public boolean allows(int key, byte @Nullable [] value) {
        return isAcknowledged(key) ? Arrays.equals(value, dataset.second(key)) : allowsUnacknowledged(key, value);
    }

    /** Whether a read may return this if it began before a write of the key was acknowledged. */
    boolean allowsUnacknowledged(int key, byte @Nullable [] value) {
        boolean isUnchanged = key < dataset.keys() ? Arrays.equals(value, dataset.first(key)) : value == null;
        return isUnchanged || (wasSent(key) && Arrays.equals(value, dataset.second(key)));
    }

    private synchronized boolean wasSent(int key) {
        return key < overwritten || key >= dataset.keys();
    }
}
