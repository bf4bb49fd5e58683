package dev.kvorum.server.door;

import dev.kvorum.server.memory.Allowance;
import dev.kvorum.server.thread.Clock;
import dev.kvorum.server.thread.TurnBudget;
import java.util.ArrayDeque;

/**
 * The messages and notifications of one bucket that wait to be matched against its patterns, in their order. One
 * request can cause thousands, and each can take milliseconds. Used by all event loops, under the broker's lock.
 */
final class MatchQueue {

    /** Writers do not wait for their notifications, so a line that falls this far behind drops them. */
    private static final int MAX_WAIT_MS = 2_000;

    private static final int ENTRY_BYTES = 128;

    private record Entry(long sinceMs, int bytes, Runnable match, Runnable drop) {}

    private final Object lock;
    private final Allowance memory;
    private final ArrayDeque<Entry> entries = new ArrayDeque<>();
    private long bytes;
    private boolean isDue;
    private boolean isWorking;

    /** A bucket takes at most half of what the others leave of {@code memory}. */
    MatchQueue(Object lock, Allowance memory) {
        this.lock = lock;
        this.memory = memory;
    }

    boolean isEmpty() {
        return entries.isEmpty();
    }

    /** Calls one of the two under the lock, now or later, on any event loop. */
    void add(int messageBytes, Runnable match, Runnable drop) {
        var entry = new Entry(Clock.nowMs(), ENTRY_BYTES + messageBytes, match, drop);
        if (bytes + memory.usedBytes() < memory.mostBytes()) {
            charge(entry.bytes);
            entries.add(entry);
        } else {
            drop.run();
        }
        // A PUBLISH adds its own delivery, which must not recurse as deep as the queue is long.
        if (!isWorking) {
            work();
        }
    }

    private void work() {
        TurnBudget turn = TurnBudget.current();
        isWorking = true;
        try {
            while (!entries.isEmpty() && turn.hasTime()) {
                runNext();
            }
        } finally {
            isWorking = false;
        }
        if (!entries.isEmpty() && !isDue) {
            isDue = true;
            turn.later(TurnBudget.Part.MESSAGES, "PUBLISH", this, this::onTurn);
        }
    }

    private void onTurn() {
        synchronized (lock) {
            isDue = false;
            work();
        }
    }

    private void runNext() {
        Entry next = entries.remove();
        charge(-next.bytes);
        (Clock.nowMs() - next.sinceMs < MAX_WAIT_MS ? next.match : next.drop).run();
    }

    private void charge(int more) {
        bytes += more;
        memory.add(more);
    }
}
