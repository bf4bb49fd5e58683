package dev.kvorum.benchmarks.busy;

import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Knows what the counters of one bucket may hold: at least the increments that were acknowledged, and at most those
 * that were sent. Their keys follow those of the values. Thread-safe.
 */
final class Counters {

    private final int count;
    private final AtomicIntegerArray sent;
    private final AtomicIntegerArray acknowledged;
    private final AtomicLong lost = new AtomicLong();
    private final AtomicLong surplus = new AtomicLong();

    /** @param count of values, and of counters */
    Counters(int count) {
        this.count = count;
        this.sent = new AtomicIntegerArray(count);
        this.acknowledged = new AtomicIntegerArray(count);
    }

    /** Returns the counter's key. */
    int send(int counter) {
        sent.incrementAndGet(counter);
        return count + counter;
    }

    void acknowledge(int counter) {
        acknowledged.incrementAndGet(counter);
    }

    IntStream usedKeys() {
        return IntStream.range(0, count)
                .filter(counter -> sent.get(counter) > 0)
                .map(counter -> count + counter);
    }

    /** Judges what a key holds after the last increment. */
    void check(int key, byte @Nullable [] value) {
        long held = value == null ? 0 : Long.parseLong(new String(value, StandardCharsets.US_ASCII));
        lost.addAndGet(Math.max(0, acknowledged.get(key - count) - held));
        surplus.addAndGet(Math.max(0, held - sent.get(key - count)));
    }

    long acknowledged() {
        return IntStream.range(0, count).mapToLong(acknowledged::get).sum();
    }

    long lost() {
        return lost.get();
    }

    /** Increments that were applied more than once. */
    long surplus() {
        return surplus.get();
    }
}
