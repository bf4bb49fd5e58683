package dev.kvorum.core.lane.state;

import java.util.Arrays;
import java.util.Objects;

/** The times that several nodes vote for, each as an offset from this node's monotonic clock. */
final class ClockVotes {

    private long[] offsetsMs = new long[8];
    private int size;

    void add(ClockReading clock) {
        if (size == offsetsMs.length) {
            offsetsMs = Arrays.copyOf(offsetsMs, 2 * size);
        }
        offsetsMs[size++] = clock.offsetMs();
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

    int near(long offsetMs) {
        int near = 0;
        for (int vote = 0; vote < size; vote++) {
            near += ClockReading.areNear(offsetsMs[vote], offsetMs) ? 1 : 0;
        }
        return near;
    }

    /** Whether more than half of this many nodes vote for about the same time. That time is {@link #medianMs}. */
    boolean hasMajority(int nodes) {
        return 2 * size() > nodes && 2 * near(medianMs()) > nodes;
    }
}
