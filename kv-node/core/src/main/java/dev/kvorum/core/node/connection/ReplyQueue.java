package dev.kvorum.core.node.connection;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The pending replies of a connection, in the order of their commands. */
public final class ReplyQueue {
    private @Nullable PendingReply first;
    private @Nullable PendingReply last;
    private long added;
    private long removed;

    ReplyQueue() {}

    public void add(PendingReply pending) {
        if (last == null) {
            first = pending;
        } else {
            last.next = pending;
        }
        last = pending;
        added++;
    }

    /** Runs the task once the replies that are in the queue now have left it. */
    public void afterAll(Runnable task) {
        if (last == null) {
            task.run();
            return;
        }
        Runnable earlier = last.afterwards;
        last.afterwards = earlier == null
                ? task
                : () -> {
                    earlier.run();
                    task.run();
                };
    }

    public boolean isEmpty() {
        return first == null;
    }

    public int size() {
        return (int) (added - removed);
    }

    long added() {
        return added;
    }

    long removed() {
        return removed;
    }

    @Nullable
    PendingReply first() {
        return first;
    }

    void removeFirst() {
        PendingReply done = Objects.requireNonNull(first);
        first = done.next;
        if (first == null) {
            last = null;
        }
        removed++;
        done.onRemoved();
        if (done.afterwards != null) {
            done.afterwards.run();
        }
    }

    /** Whether all replies have left, except perhaps one that is ready. */
    boolean isEmptyButForOneDone() {
        return first == null || (first.next == null && first.isDone());
    }

    boolean hasAppliedWriteBehindFirst() {
        PendingReply each = first == null ? null : first.next;
        while (each != null && !each.isOfAppliedWrite) {
            each = each.next;
        }
        return each != null;
    }
}
