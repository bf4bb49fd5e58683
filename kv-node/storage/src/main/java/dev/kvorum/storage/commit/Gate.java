package dev.kvorum.storage.commit;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;

/**
 * Keeps a resource such as the database open while threads use it: operations are let through until the gate is closed,
 * and {@link #close} waits for those inside. An operation costs two uncontended atomic additions, because each thread
 * counts in a stripe of its own.
 *
 * <p>While the gate is paused, nobody is inside and new operations wait, so that the resource can be replaced. An
 * operation inside must therefore not wait for the thread that pauses, or no pause would succeed.
 *
 * <p>Why it is sound: {@link #enter} counts itself and then looks at the state; {@link #close} and {@link #pause} set
 * the state and then look at the counts. Both are volatile, so at least one of the two sees the other.
 */
public final class Gate implements AutoCloseable {

    private static final int STRIPES = 32;
    /**
     * The distance between two threads' counters in the array, in longs. Two cache lines avoid false sharing, because
     * processors fetch lines in pairs.
     */
    private static final int SPACING = 16;

    private static final long LOOK_AGAIN_NANOS = 100_000;
    private static final long PAUSED_NANOS = 5_000_000;

    private final AtomicLongArray inside = new AtomicLongArray((STRIPES + 1) * SPACING);
    private final AtomicReference<State> state = new AtomicReference<>(State.OPEN);

    /** A use of the guarded resource. */
    public interface Use<E extends Exception> {
        void run() throws E;
    }

    /** A use of the guarded resource that has a result. */
    public interface Query<T, E extends Exception> {
        T get() throws E;
    }

    private enum State {
        OPEN,
        PAUSED,
        CLOSED
    }

    /**
     * Begins a use of the guarded resource, such as the database, unless it is closing or closed. After {@code true}
     * the resource stays open until the same thread calls {@link #exit}, which it must. Waits while the gate is paused.
     */
    public boolean enter() {
        boolean interrupted = false;
        boolean isInside = tryEnter();
        for (; !isInside && !isClosed(); isInside = tryEnter()) {
            LockSupport.parkNanos(this, PAUSED_NANOS);
            interrupted |= Thread.interrupted();
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        return isInside;
    }

    /** Like {@link #enter}, but returns {@code false} instead of waiting. For event loops. */
    public boolean tryEnter() {
        int stripe = stripe();
        inside.getAndIncrement(stripe);
        if (state.get() != State.OPEN) {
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

    /** Runs the use between {@link #enter} and {@link #exit}. Returns false instead if the gate is closed. */
    public <E extends Exception> boolean runIfOpen(Use<E> use) throws E {
        return getOr(false, () -> {
            use.run();
            return true;
        });
    }

    /** Runs the query between {@link #enter} and {@link #exit}, unless the gate is closed. */
    public <T, E extends Exception> T getOr(T ifClosed, Query<T, E> query) throws E {
        if (!enter()) {
            return ifClosed;
        }
        try {
            return query.get();
        } finally {
            exit();
        }
    }

    /** Like {@link #enter}, but throws if the gate is closed. */
    public void enterOrThrow() throws IOException {
        if (!enter()) {
            throw new IOException("the storage is closed");
        }
    }

    public boolean isClosed() {
        return state.get() == State.CLOSED;
    }

    /**
     * Makes new operations wait until {@link #resume} or {@link #close}, and returns {@code true} when none is inside.
     * If that takes longer than the limit, it lets them in again and returns {@code false}.
     */
    public boolean pause(Duration limit) {
        if (state.compareAndSet(State.OPEN, State.PAUSED) && awaitEmpty(limit.toNanos())) {
            return true;
        }
        resume();
        return false;
    }

    public void resume() {
        state.compareAndSet(State.PAUSED, State.OPEN);
    }

    /** Ends a pause after which the resource is gone. */
    public void closeIfPaused() {
        state.compareAndSet(State.PAUSED, State.CLOSED);
    }

    /** Lets no operation in any more, and returns when none is inside. An interrupt does not end the wait. */
    @Override
    public void close() {
        state.set(State.CLOSED);
        awaitEmpty(Long.MAX_VALUE);
    }

    private boolean awaitEmpty(long limitNanos) {
        long startNanos = System.nanoTime();
        boolean interrupted = false;
        int stripe = 1;
        while (stripe <= STRIPES) {
            if (inside.get(stripe * SPACING) == 0) {
                stripe++;
            } else if (System.nanoTime() - startNanos > limitNanos) {
                break;
            } else {
                LockSupport.parkNanos(this, LOOK_AGAIN_NANOS);
                interrupted |= Thread.interrupted();
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        return stripe > STRIPES;
    }

    private static int stripe() {
        return (1 + (int) (Thread.currentThread().threadId() & (STRIPES - 1))) * SPACING;
    }
}
