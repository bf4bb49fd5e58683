package dev.kvorum.server.thread;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks that a machine is only ever run by one thread: the first that ran it. Vert.x calls a handler on the event loop
 * that created its socket or timer, which is easily the wrong one. Without this check, two threads could corrupt the
 * state unnoticed.
 */
public final class OwnThread {

    private static final Logger LOG = LoggerFactory.getLogger(OwnThread.class);

    private final Consumer<? super RuntimeException> onBug;
    private volatile @Nullable Thread owner;

    /**
     * Creates a check that the first thread to call {@link #isThis} will own.
     *
     * @param onBug called when any other thread calls {@link #isThis}
     */
    public OwnThread(Consumer<? super RuntimeException> onBug) {
        this.onBug = onBug;
    }

    /**
     * Whether the current thread is the one that owns the guarded machine; the first caller becomes the owner. A call
     * from another thread is a bug, which is logged and reported.
     */
    public boolean isThis() {
        Thread now = Thread.currentThread();
        Thread first = owner;
        if (first == null) {
            owner = now;
            return true;
        }
        if (now.equals(first)) {
            return true;
        }
        IllegalStateException bug =
                new IllegalStateException("a step on " + now + " of a machine that is stepped on " + first);
        LOG.error("internal error, two threads ran one state machine: exiting to restart", bug);
        onBug.accept(bug);
        return false;
    }
}
