package dev.kvorum.server.metrics;

import dev.kvorum.core.ring.Key;
import java.util.HashMap;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * Finds the busiest keys of one event loop, from one request in {@value #ONE_IN} (Misra and Gries, 1982). A key's count
 * of samples is never too high, and too low by at most 1/{@value #COUNTERS} of all samples. Fed by the loop's thread
 * only, read by any.
 */
final class KeySketch {

    static final int ONE_IN = 64;

    private static final int COUNTERS = 256;

    private final RandomGenerator random;
    private final Map<Key, Long> samples = new HashMap<>();
    private int skip;

    KeySketch(RandomGenerator random) {
        this.random = random;
    }

    void asked(Key key) {
        if (--skip <= 0) {
            // With a fixed step, a client that goes round 64 keys would seem to ask for only one.
            skip = random.nextInt(1, 2 * ONE_IN);
            sample(key);
        }
    }

    private synchronized void sample(Key key) {
        samples.merge(key, 1L, Long::sum);
        if (samples.size() > COUNTERS) {
            samples.replaceAll((any, count) -> count - 1);
            samples.values().removeIf(count -> count == 0);
        }
    }

    /** Adds the samples to {@code sum}, and forgets them. */
    synchronized void moveTo(Map<Key, Long> sum) {
        samples.forEach((key, count) -> sum.merge(key, count, Long::sum));
        samples.clear();
    }
}
