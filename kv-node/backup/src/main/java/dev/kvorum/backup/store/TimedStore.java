package dev.kvorum.backup.store;

import dev.kvorum.core.backup.catalogue.BackupFailure;
import dev.kvorum.core.backup.catalogue.BackupFailure.Code;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Gives each call to a mounted directory a time limit. Nothing interrupts a thread that waits for a dead NFS server, so
 * each call has a thread of its own, which is left behind. Like a late request to S3, it may still take effect.
 */
record TimedStore(BackupStore mount, Duration limit) implements BackupStore {
    private static final int READ_BYTES = 128 << 10;

    /** For the whole process, because each job opens the store again. */
    private static final Semaphore THREADS = new Semaphore(64);

    @Override
    public void put(String name, long sizeBytes, Body body) throws IOException {
        try {
            var _ = call("write " + name, sizeBytes, () -> {
                mount.put(name, sizeBytes, body);
                return name;
            });
        } catch (UncheckedIOException ofTheBody) {
            throw new IOException(ofTheBody.getMessage(), ofTheBody);
        }
    }

    @Override
    public Optional<InputStream> get(String name) {
        return call("read " + name, 0, () -> mount.get(name)).map(file -> new TimedStream(this, name, file));
    }

    @Override
    public Listing list(String directory) {
        return call("list /" + directory, 0, () -> mount.list(directory));
    }

    @Override
    public void delete(String name) {
        var _ = call("delete " + name, 0, () -> {
            mount.delete(name);
            return name;
        });
    }

    private <T> T call(String work, long bytes, Callable<T> blocking) {
        if (!THREADS.tryAcquire()) {
            throw new BackupFailure(Code.STORE_SLOW, "cannot " + work + ": earlier calls to the mount still hang");
        }
        var result = new CompletableFuture<T>();
        Thread.ofPlatform().name("backup-mount").daemon().start(() -> run(blocking, result));
        Duration allowed = limit.plusMillis(bytes / Download.LEAST_BYTES_PER_MS);
        try {
            return result.get(allowed.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException hung) {
            throw new BackupFailure(
                    Code.STORE_SLOW,
                    "cannot " + work + ": the mount has not answered for " + allowed.toSeconds() + " s");
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new BackupFailure(Code.CANCELLED, "cannot " + work + ": the work was cancelled");
        } catch (ExecutionException failed) {
            throw failed.getCause() instanceof RuntimeException known
                    ? known
                    : new UncheckedIOException(new IOException(failed.getCause()));
        } finally {
            result.cancel(false);
        }
    }

    private static <T> void run(Callable<T> blocking, CompletableFuture<T> result) {
        try {
            T value = blocking.call();
            if (!result.complete(value)
                    && value instanceof Optional<?> late
                    && late.orElse(null) instanceof InputStream unwanted) {
                unwanted.close();
            }
        } catch (Exception failure) {
            result.completeExceptionally(failure);
        } finally {
            THREADS.release();
        }
    }

    @Override
    public void close() {
        mount.close();
    }

    /** Reads into buffers of its own, because a late read must not fill that of the caller. */
    private static final class TimedStream extends InputStream {
        private final TimedStore store;
        private final String name;
        private final InputStream file;
        private ByteArrayInputStream part = new ByteArrayInputStream(new byte[0]);

        TimedStream(TimedStore store, String name, InputStream file) {
            this.store = store;
            this.name = name;
            this.file = file;
        }

        private ByteArrayInputStream filled() {
            if (part.available() == 0) {
                part = new ByteArrayInputStream(store.call("read " + name, 0, () -> file.readNBytes(READ_BYTES)));
            }
            return part;
        }

        @Override
        public int read() {
            return filled().read();
        }

        @Override
        public int read(byte[] into, int offset, int length) {
            return length == 0 ? 0 : filled().read(into, offset, length);
        }

        @Override
        public void close() {
            try {
                var _ = store.call("close " + name, 0, () -> {
                    file.close();
                    return name;
                });
            } catch (BackupFailure hung) {
                // All that was wanted has been read, or the read has reported the mount.
            }
        }
    }
}
