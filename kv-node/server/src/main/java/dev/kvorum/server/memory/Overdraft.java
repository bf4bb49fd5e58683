package dev.kvorum.server.memory;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The right of one request at a time to exceed {@link Budget#work}, so that even the largest request runs on the
 * smallest node. It goes to the lane whose waiting request is the most urgent. May be used from any thread.
 */
public final class Overdraft {

    private final AtomicBoolean taken = new AtomicBoolean();
    private final List<AtomicLong> deadlines = new CopyOnWriteArrayList<>();

    public boolean isTaken() {
        return taken.get();
    }

    /** Adds a lane, and returns where it notes when its most urgent request gives up. */
    AtomicLong addLane() {
        var givesUpAtMs = new AtomicLong(Long.MAX_VALUE);
        deadlines.add(givesUpAtMs);
        return givesUpAtMs;
    }

    boolean take(long givesUpAtMs) {
        return !isTaken()
                && deadlines.stream().allMatch(other -> givesUpAtMs <= other.get())
                && taken.compareAndSet(false, true);
    }

    void release() {
        taken.set(false);
    }
}
