package dev.kvorum.server.resp.connection;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The pending replies of a connection, in the order of their commands. */
final class ReplyQueue {

    private final CommandTimer timer;
    private @Nullable PendingReply first;
    private @Nullable PendingReply last;
    private int size;
    long removed;

    ReplyQueue(CommandTimer timer) {
        this.timer = timer;
    }

    void add(PendingReply pending) {
        timer.onQueued(pending);
        if (last == null) {
            first = pending;
        } else {
            last.next = pending;
        }
        last = pending;
        size++;
    }

    /** The reply to be written next. */
    @Nullable
    PendingReply first() {
        return first;
    }

    /** Removes the first reply. */
    void removeFirst() {
        PendingReply done = Objects.requireNonNull(first);
        first = done.next;
        if (first == null) {
            last = null;
        }
        size--;
        removed++;
        timer.onWritten(done);
        done.onRemoved();
    }

    boolean isEmpty() {
        return size == 0;
    }

    int size() {
        return size;
    }
}
