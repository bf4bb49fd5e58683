package dev.kvorum.server.scratch;

import dev.kvorum.core.redis.Scratch;
import dev.kvorum.server.thread.Workers;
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

    /** This and the next two limits hold for the files of leaders, of uploads and of replies separately. */
    private static final int MAX_FILES = 512;

    /** So much may lie in the disk's reserve, because removing elements needs it too. */
    private static final long LEAST_BYTES = 64 << 20;

    /** Beyond that, the files stay smaller than what is free without this much. A single file stays half as small. */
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
    private final Share ofLeaders = new Share(new AtomicInteger(), new AtomicLong());
    private final Share ofUploads = new Share(new AtomicInteger(), new AtomicLong());

    private final Share ofReplies = new Share(new AtomicInteger(), new AtomicLong());
    final Map<Long, IncomingValue> incoming = new ConcurrentHashMap<>();

    public ScratchFiles(Path directory, BooleanSupplier isDiskFull) {
        this.directory = directory;
        this.isDiskFull = isDiskFull;
    }

    /** Does not block: the first write opens the file. */
    public Scratch newFile() {
        return new File(ofLeaders);
    }

    public Scratch newReplyFile() {
        return new File(ofReplies);
    }

    Scratch newUploadFile() {
        return new File(ofUploads);
    }

    /** Null if the value was released. */
    public @Nullable IncomingValue find(long id) {
        return incoming.get(id);
    }

    /** Runs work on a file, and completes in a later task of the caller's event loop. */
    public <T> Future<T> call(Supplier<T> work) {
        return Workers.resultOf(
                CompletableFuture.supplyAsync(work, thread), Objects.requireNonNull(Vertx.currentContext()));
    }

    private void requireRoom(long allBytes, long fileBytes) throws IOException {
        long freeBytes = directory.toFile().getUsableSpace();
        boolean fits = allBytes <= LEAST_BYTES
                ? freeBytes > LEAST_BYTES
                : !isDiskFull.getAsBoolean() && allBytes + fileBytes + KEPT_FREE_BYTES <= freeBytes;
        if (!fits) {
            throw new IOException("temporary files take " + allBytes + " bytes, and " + freeBytes + " are free");
        }
    }

    private record Share(AtomicInteger files, AtomicLong bytes) {}

    private final class File implements Scratch {

        private final Share share;

        private @Nullable RandomAccessFile open;
        private long sizeBytes;
        private long chargedBytes;
        private long position;
        private volatile boolean isClosed;

        File(Share share) {
            this.share = share;
        }

        @Override
        public synchronized Extent append(byte[] bytes) {
            var extent = Extent.of(sizeBytes, bytes);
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
                    requireRoom(share.bytes.get() + moreBytes, chargedBytes + moreBytes);
                    share.bytes.addAndGet(moreBytes);
                    chargedBytes += moreBytes;
                }
                file.write(bytes);
                position = offset + bytes.length;
            } catch (IOException failed) {
                throw new UncheckedIOException(failed);
            }
        }

        @Override
        public synchronized byte[] read(Extent extent) {
            try {
                byte[] bytes = new byte[extent.length()];
                at(extent.offset()).readFully(bytes);
                position = extent.offset() + bytes.length;
                return extent.verified(bytes);
            } catch (Damaged damaged) {
                // The lane that catches this has no log.
                LOG.warn(
                        "a temporary file in {} has a wrong checksum, and its request fails: check the disk",
                        directory);
                throw damaged;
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
                share.files.incrementAndGet();
            }
            if (position != offset) {
                open.seek(offset);
            }
            position = -1;
            return open;
        }

        private RandomAccessFile create() throws IOException {
            if (share.files.get() >= MAX_FILES) {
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
            share.bytes.addAndGet(-chargedBytes);
            chargedBytes = 0;
            if (file != null) {
                share.files.decrementAndGet();
                try {
                    file.close();
                } catch (IOException failed) {
                    LOG.warn("cannot close a temporary file: {}", failed.getMessage());
                }
            }
        }
    }
}
