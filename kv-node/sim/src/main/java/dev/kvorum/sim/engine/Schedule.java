package dev.kvorum.sim.engine;

import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Virtual time, and all actions that are still to run. They run in the order of their times; of two actions for the
 * same time, the one that was scheduled first runs first. Times are microseconds since the start of the run.
 */
public final class Schedule {

    /**
     * The times of the pending actions, latest first. Most new actions are due soon, so that few entries have to make
     * room for them, which is quicker than a heap.
     */
    private long[] times = new long[256];

    private @Nullable Action[] actions = new @Nullable Action[256];
    private int size;
    private long nowUs;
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
            actions = Arrays.copyOf(actions, 2 * size);
        }
        long time = nowUs + Math.max(0, delayUs);
        int at = size;
        while (at > 0 && times[at - 1] <= time) {
            at--;
        }
        System.arraycopy(times, at, times, at + 1, size - at);
        System.arraycopy(actions, at, actions, at + 1, size - at);
        times[at] = time;
        actions[at] = action;
        size++;
    }

    /** Runs all actions that are due up to this time, and sets the virtual time to it. */
    public void runUntil(long untilUs) {
        while (size > 0 && times[size - 1] <= untilUs) {
            runFirst();
        }
        nowUs = Math.max(nowUs, untilUs);
    }

    private void runFirst() {
        size--;
        Action action = Objects.requireNonNull(actions[size]);
        actions[size] = null;
        nowUs = times[size];
        steps++;
        action.run();
    }
}
