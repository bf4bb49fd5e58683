package dev.kvorum.core.lane.state;

import org.jspecify.annotations.Nullable;

/**
 * Timers of one kind, sorted by time, in a ring buffer of longs. Each request leaves a timer that outlives it by
 * seconds; if these were objects, the garbage collector would copy them all. They arrive nearly in order, so no
 * priority queue is needed.
 */
final class TimerQueue {

    /**
     * {@link #offer} refuses a timer that would have to be inserted ahead of more than this many others, so that adding
     * takes constant time.
     */
    private static final int MAX_OVERTAKEN = 64;

    /** The longs per timer: its time, its serial number among all timers, and the id of its operation. */
    private static final int WORDS = 3;

    private final Timers.Cause cause;
    private int capacity = 16;
    private long[] ring = new long[capacity * WORDS];
    private int head;
    private int size;

    TimerQueue(Timers.Cause cause) {
        this.cause = cause;
    }

    boolean offer(long atMs, long order, long operationId) {
        if (size > MAX_OVERTAKEN && ring[at(size - 1 - MAX_OVERTAKEN)] > atMs) {
            return false;
        }
        if (size == capacity) {
            grow();
        }
        int place = size++;
        for (; place > 0 && ring[at(place - 1)] > atMs; place--) {
            System.arraycopy(ring, at(place - 1), ring, at(place), WORDS);
        }
        ring[at(place)] = atMs;
        ring[at(place) + 1] = order;
        ring[at(place) + 2] = operationId;
        return true;
    }

    /** The first timer, if it is due. */
    Timers.@Nullable Timer peek(long nowMs) {
        int first = at(0);
        return size == 0 || ring[first] > nowMs
                ? null
                : new Timers.Timer(ring[first], ring[first + 1], ring[first + 2], cause);
    }

    void remove() {
        head = (head + 1) & (capacity - 1);
        size--;
    }

    private int at(int place) {
        return ((head + place) & (capacity - 1)) * WORDS;
    }

    private void grow() {
        long[] larger = new long[ring.length * 2];
        System.arraycopy(ring, at(0), larger, 0, ring.length - at(0));
        System.arraycopy(ring, 0, larger, ring.length - at(0), at(0));
        ring = larger;
        capacity *= 2;
        head = 0;
    }
}
