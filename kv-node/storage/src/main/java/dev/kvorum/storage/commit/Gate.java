package dev.kvorum.storage.commit;

import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.locks.LockSupport;

/**
 * Keeps a resource such as the database open while threads use it: operations are let through until the gate is closed,
 * and {@link #close} waits for those inside. An operation costs two uncontended atomic additions, because each thread
 * counts in a stripe of its own.
 *
 * <p>Why it is sound: {@link #enter} counts itself and then looks at {@code closed}; {@link #close} sets {@code closed}
 * and then looks at the counts. Both are volatile, so at least one of the two sees the other.
 */
public final class Gate implements AutoCloseable {

    private static final int STRIPES = 32;
    /**
     * The distance between two threads' counters in the array, in longs. Two cache lines avoid false sharing, because
     * processors fetch lines in pairs.
     */
    private static final int SPACING = 16;

    private static final long LOOK_AGAIN_NANOS = 100_000;

    private final AtomicLongArray inside = new AtomicLongArray((STRIPES + 1) * SPACING);
    private volatile boolean closed;

    /**
     * Begins a use of the guarded resource, such as the database, unless it is closing or closed. After {@code true}
     * the resource stays open until the same thread calls {@link #exit}, which it must.
     */
    public boolean enter() {
        int stripe = stripe();
        inside.getAndIncrement(stripe);
        if (closed) {
            inside.getAndDecrement(stripe);
            return false;
        }
        return true;
    }

    /**
     * Ends a use of the guarded resource, such as the database, that {@link #enter} began. {@link #close} no longer
     * waits for that use.
     */
    public void exit() {
        inside.getAndDecrement(stripe());
    }

    /** Lets no operation in any more, and returns when none is inside. An interrupt does not end the wait. */
    @Override
    public void close() {
        closed = true;
        for (int stripe = 1; stripe <= STRIPES; stripe++) {
            awaitEmpty(stripe * SPACING);
        }
    }

    private void awaitEmpty(int stripe) {
        boolean interrupted = false;
        while (inside.get(stripe) != 0) {
            LockSupport.parkNanos(this, LOOK_AGAIN_NANOS);
            interrupted |= Thread.interrupted();
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private static int stripe() {
        return (1 + (int) (Thread.currentThread().threadId() & (STRIPES - 1))) * SPACING;
    }
}
