package dev.kvorum.storage.commit;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Lets the thread that has submitted an operation wait until the operation is durable. */
public final class AwaitedCommit implements CommitListener {

    private final String what;
    private final CompletableFuture<@Nullable Void> done = new CompletableFuture<>();

    /** @param what names what is written, for the message of the exception if that fails */
    public AwaitedCommit(String what) {
        this.what = what;
    }

    /** Makes the wait fail after this time. The operation may still be written later. */
    public AwaitedCommit within(Duration limit) {
        var _ = done.orTimeout(limit.toMillis(), TimeUnit.MILLISECONDS);
        return this;
    }

    @Override
    public void committed(long[] opIds, int count) {
        done.complete(null);
    }

    @Override
    public void failed(long[] opIds, int count, Throwable cause) {
        done.completeExceptionally(cause);
    }

    /**
     * Blocks until the operation is durable.
     *
     * @throws IOException when it was not written, or when nobody knows whether it was
     */
    public void await(Submitted submitted) throws IOException {
        checkAccepted(submitted);
        try {
            done.get();
        } catch (ExecutionException failed) {
            throw new IOException(what + " may not have been written", failed.getCause());
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while " + what + " was being written", stopped);
        }
    }

    /** Like {@link #await}, for a caller who must not go on while the committer may still work on the operation. */
    public void awaitUninterruptibly(Submitted submitted) throws IOException {
        checkAccepted(submitted);
        try {
            done.join();
        } catch (CompletionException failed) {
            throw new IOException(what + " may not have been written", failed.getCause());
        }
    }

    private void checkAccepted(Submitted submitted) throws IOException {
        if (submitted != Submitted.ACCEPTED) {
            throw new IOException(what + " was not written: " + submitted);
        }
    }
}
