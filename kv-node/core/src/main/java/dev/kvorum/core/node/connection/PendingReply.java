package dev.kvorum.core.node.connection;

import org.jspecify.annotations.Nullable;

/** A place in a connection's queue of replies. The shell's subclasses know how to encode theirs. */
public abstract class PendingReply {
    @Nullable
    PendingReply next;

    @Nullable
    Runnable afterwards;

    boolean isOfAppliedWrite;

    /** Whether {@link #write} may be called now, because the reply or a part of it is known. */
    protected abstract boolean isDone();

    /** Writes what is known, and returns whether that was the end of the reply. */
    protected abstract boolean write();

    /** Called when the reply leaves the queue, even if the connection has closed. */
    protected void onRemoved() {}

    /** The command has changed something, so the connection must not close in place of an earlier reply. */
    public final void onWriteApplied() {
        isOfAppliedWrite = true;
    }
}
