package dev.kvorum.e2e.soak;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;

/** When a counter had which value, by which a cached or restored copy of it is judged. Thread-safe. */
final class Increments {

    /** Longer than any restore takes. */
    private static final Duration KEPT = Duration.ofMinutes(30);

    private record Increment(Instant sent, Instant acknowledged, long value) {}

    private final String key;
    private final Deque<Increment> increments = new ArrayDeque<>();

    Increments(String key) {
        this.key = key;
    }

    synchronized void onAcknowledged(Instant sent, Instant acknowledged, long value) {
        increments.add(new Increment(sent, acknowledged, value));
        while (increments.getFirst().acknowledged.isBefore(acknowledged.minus(KEPT))) {
            increments.removeFirst();
        }
    }

    /** The value must have every increment that was acknowledged before this time. */
    synchronized void assertHasAllBefore(Instant time, long value) {
        for (Increment increment : increments.reversed()) {
            if (increment.value <= value) {
                return;
            }
            if (increment.acknowledged.isBefore(time)) {
                throw new AssertionError("%s is stale: it is %d, but %d was acknowledged at %s, which is before %s"
                        .formatted(key, value, increment.value, increment.acknowledged, time));
            }
        }
    }

    /** The value must have no increment that was sent after this time. */
    synchronized void assertHasNoneAfter(Instant time, long value) {
        for (Increment increment : increments) {
            if (increment.sent.isAfter(time) && increment.value <= value) {
                throw new AssertionError("%s is too new: it is %d, but %d was sent at %s, which is after %s"
                        .formatted(key, value, increment.value, increment.sent, time));
            }
        }
    }
}
