package dev.kvorum.server.scratch;

import dev.kvorum.core.redis.Scratch;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the {@link Scratch} files of a node, and bounds their number and size. A file is unlinked as soon as it is
 * open, so a crash leaves nothing behind. May be used from any thread.
 */
public final class ScratchFiles {

    private static final Logger LOG = LoggerFactory.getLogger(ScratchFiles.class);

    private static final int MAX_FILES = 1_024;

    /** So much may lie in the disk's reserve, because removing elements needs it too. */
    private static final long LEAST_BYTES = 64 << 20;

    /** Beyond that, the files take at most half of the free space, and leave this much. */
    private static final long KEPT_FREE_BYTES = 256 << 20;

    /** A file asks for space in steps of this size. */
    private static final long STEP_BYTES = 1 << 20;

    /** One thread, so that a read follows the writes that were asked for before it. */
    private final ExecutorService thread = new ThreadPoolExecutor(
            0,
            1,
            10,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            Thread.ofPlatform().name("kvorum-scratch").daemon().factory());

    private final Path directory;
    private final BooleanSupplier isDiskFull;
    private final AtomicInteger files = new AtomicInteger();
    private final AtomicLong usedBytes = new AtomicLong();

    final Map<Long, IncomingValue> incoming = new ConcurrentHashMap<>();

    public ScratchFiles(Path directory, BooleanSupplier isDiskFull) {
        this.directory = directory;
        this.isDiskFull = isDiskFull;
    }

    /** Does not block: the first write opens the file. */
    public Scratch newFile() {
        return new File();
    }

    /** Null if the value was released. */
    public @Nullable IncomingValue find(long id) {
        return incoming.get(id);
    }

    public long usedBytes() {
        return usedBytes.get();
    }

    /** Runs work on a file, and completes on the caller's event loop. */
    <T> Future<T> call(Supplier<T> work) {
        return Future.fromCompletionStage(
                CompletableFuture.supplyAsync(work, thread), Objects.requireNonNull(Vertx.currentContext()));
    }

    private void requireRoom(long moreBytes) throws IOException {
        long allBytes = usedBytes.addAndGet(moreBytes);
        long freeBytes = directory.toFile().getUsableSpace();
        boolean fits = allBytes <= LEAST_BYTES
                ? freeBytes > LEAST_BYTES
                : !isDiskFull.getAsBoolean() && allBytes + KEPT_FREE_BYTES <= freeBytes;
        if (!fits) {
            throw new IOException("temporary files take " + allBytes + " bytes, and " + freeBytes + " are free");
        }
    }

    private final class File implements Scratch {

        private @Nullable RandomAccessFile open;
        private long sizeBytes;
        private long chargedBytes;
        private volatile boolean isClosed;

        @Override
        public synchronized Extent append(byte[] bytes) {
            var extent = new Extent(sizeBytes, bytes.length);
            overwrite(sizeBytes, bytes);
            sizeBytes += bytes.length;
            return extent;
        }

        @Override
        public synchronized void overwrite(long offset, byte[] bytes) {
            try {
                RandomAccessFile file = at(offset);
                if (offset + bytes.length > chargedBytes) {
                    long moreBytes = offset + bytes.length + Math.min(STEP_BYTES, chargedBytes) - chargedBytes;
                    chargedBytes += moreBytes;
                    requireRoom(moreBytes);
                }
                file.write(bytes);
            } catch (IOException failed) {
                throw new UncheckedIOException(failed);
            }
        }

        @Override
        public synchronized byte[] read(Extent extent) {
            try {
                byte[] bytes = new byte[extent.length()];
                at(extent.offset()).readFully(bytes);
                return bytes;
            } catch (IOException failed) {
                throw new UncheckedIOException(failed);
            }
        }

        private RandomAccessFile at(long offset) throws IOException {
            if (isClosed) {
                throw new IOException("the temporary file is closed");
            }
            if (open == null) {
                open = create();
                files.incrementAndGet();
            }
            open.seek(offset);
            return open;
        }

        private RandomAccessFile create() throws IOException {
            if (files.get() >= MAX_FILES) {
                throw new IOException(MAX_FILES + " temporary files are open");
            }
            Path path = Files.createTempFile(directory, ".scratch", "");
            try {
                return new RandomAccessFile(path.toFile(), "rw");
            } finally {
                Files.delete(path);
            }
        }

        /** Freeing the blocks of a large file takes a while. */
        @Override
        public void close() {
            isClosed = true;
            thread.execute(this::free);
        }

        private synchronized void free() {
            RandomAccessFile file = open;
            open = null;
            usedBytes.addAndGet(-chargedBytes);
            chargedBytes = 0;
            if (file != null) {
                files.decrementAndGet();
                try {
                    file.close();
                } catch (IOException failed) {
                    LOG.warn("cannot close a temporary file: {}", failed.getMessage());
                }
            }
        }
    }
}
