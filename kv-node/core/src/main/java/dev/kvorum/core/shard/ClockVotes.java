package dev.kvorum.core.shard;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** The times that several nodes vote for, each as an offset from this node's monotonic clock. */
final class ClockVotes {

    private final List<Long> offsetsMs = new ArrayList<>();

    void add(ClockReading clock) {
        offsetsMs.add(clock.offsetMs());
    }

    int size() {
        return offsetsMs.size();
    }

    /**
     * The time in the middle, which is right if most votes are. Of two in the middle it is the earlier, by which no
     * value expires too soon.
     */
    long medianMs() {
        Collections.sort(offsetsMs);
        return offsetsMs.get((size() - 1) / 2);
    }

    int near(long offsetMs) {
        int near = 0;
        for (long voteMs : offsetsMs) {
            near += ClockReading.areNear(voteMs, offsetMs) ? 1 : 0;
        }
        return near;
    }

    /** Whether more than half of this many nodes vote for about the same time. That time is {@link #medianMs}. */
    boolean hasMajority(int nodes) {
        return 2 * size() > nodes && 2 * near(medianMs()) > nodes;
    }
}
