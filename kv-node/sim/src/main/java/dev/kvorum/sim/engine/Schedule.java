package dev.kvorum.sim.engine;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Virtual time, and all actions that are still to run. They run in the order of their times; of two actions for the
 * same time, the one that was scheduled first runs first. Times are microseconds since the start of the run.
 */
public final class Schedule {

    private long[] times = new long[256];
    private long[] orders = new long[256];
    private @Nullable Action[] actions = new @Nullable Action[256];
    private int size;
    private long nowUs;
    private long order;
    private long steps;

    public long nowUs() {
        return nowUs;
    }

    public long nowMs() {
        return nowUs / 1_000;
    }

    /** How many actions have run so far. */
    public long steps() {
        return steps;
    }

    /** Runs the action after this delay. */
    public void after(long delayUs, Action action) {
        if (size == times.length) {
            times = Arrays.copyOf(times, 2 * size);
            orders = Arrays.copyOf(orders, 2 * size);
            actions = Arrays.copyOf(actions, 2 * size);
        }
        sinkIn(size++, nowUs + Math.max(0, delayUs), order++, action);
    }

    /** Runs all actions that are due up to this time, and sets the virtual time to it. */
    public void runUntil(long untilUs) {
        while (size > 0 && times[0] <= untilUs) {
            runFirst();
        }
        nowUs = Math.max(nowUs, untilUs);
    }

    private void runFirst() {
        nowUs = times[0];
        Action action = actions[0];
        size--;
        long time = times[size];
        long last = orders[size];
        Action moved = actions[size];
        actions[size] = null;
        if (size > 0 && moved != null) {
            siftDown(time, last, moved);
        }
        steps++;
        if (action != null) {
            action.run();
        }
    }

    private void sinkIn(int free, long time, long sequence, Action action) {
        int at = free;
        while (at > 0) {
            int parent = (at - 1) >>> 1;
            if (times[parent] <= time) {
                break; // sift-up ends at an equal time too: the heap's parent entry is older, so it runs first
            }
            place(at, times[parent], orders[parent], actions[parent]);
            at = parent;
        }
        place(at, time, sequence, action);
    }

    private void siftDown(long time, long sequence, Action action) {
        int at = 0;
        for (int child = 1; child < size; child = 2 * at + 1) {
            if (child + 1 < size && isBefore(times[child + 1], orders[child + 1], times[child], orders[child])) {
                child++;
            }
            if (isBefore(time, sequence, times[child], orders[child])) {
                break;
            }
            place(at, times[child], orders[child], actions[child]);
            at = child;
        }
        place(at, time, sequence, action);
    }

    private void place(int at, long time, long sequence, @Nullable Action action) {
        times[at] = time;
        orders[at] = sequence;
        actions[at] = action;
    }

    private static boolean isBefore(long time, long sequence, long otherTime, long otherSequence) {
        return time != otherTime ? time < otherTime : sequence < otherSequence;
    }
}
