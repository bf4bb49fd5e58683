package dev.kvorum.core.lane.state;

import java.util.Arrays;
import java.util.Objects;

/** The times that several nodes vote for, each as an offset from this node's monotonic clock. */
final class ClockVotes {

    private long[] offsetsMs = new long[8];
    private int size;

    void add(ClockReading clock) {
        add(clock.offsetMs());
    }

    void add(long offsetMs) {
        if (size == offsetsMs.length) {
            offsetsMs = Arrays.copyOf(offsetsMs, 2 * size);
        }
        offsetsMs[size++] = offsetMs;
    }

    int size() {
        return size;
    }

    /**
     * The time in the middle, which is right if most votes are. Of two in the middle it is the earlier, by which no
     * value expires too soon.
     */
    long medianMs() {
        Arrays.sort(offsetsMs, 0, size);
        return offsetsMs[Objects.checkIndex((size - 1) / 2, size)];
    }

    /** The latest time that more than half of this many nodes have reached; the earliest of all if too few vote. */
    long reachedMs(int nodes) {
        Arrays.sort(offsetsMs, 0, size);
        return size > nodes / 2 ? offsetsMs[size - 1 - nodes / 2] : Long.MIN_VALUE;
    }

    /** The earliest time that more than half of this many nodes have not passed; the latest of all if too few vote. */
    long unpassedMs(int nodes) {
        Arrays.sort(offsetsMs, 0, size);
        return size > nodes / 2 ? offsetsMs[nodes / 2] : Long.MAX_VALUE;
    }

    int near(long offsetMs, int withinMs) {
        int near = 0;
        for (int vote = 0; vote < size; vote++) {
            near += Math.abs(offsetsMs[vote] - offsetMs) <= withinMs ? 1 : 0;
        }
        return near;
    }

    /** Whether more than half of this many nodes vote for about the same time. That time is {@link #medianMs}. */
    boolean hasMajority(int nodes, int withinMs) {
        return 2 * size() > nodes && 2 * near(medianMs(), withinMs) > nodes;
    }
}
