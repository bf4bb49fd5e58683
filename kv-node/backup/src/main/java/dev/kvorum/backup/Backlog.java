package dev.kvorum.backup;

import dev.kvorum.core.backup.catalogue.BackupFailure;
import dev.kvorum.core.backup.log.LogFile;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.storage.transfer.PieceWriter;
import dev.kvorum.storage.transfer.Scratch;
import dev.kvorum.storage.transfer.Transfers;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A node's batches of the change log, until they are uploaded or needless. One writer encodes them, and keeps them in
 * memory while they are few and small, and otherwise in scratch files. For any thread; only {@link #upload} blocks.
 */
public final class Backlog implements AutoCloseable {

    /** A larger array would be a humongous object in a small heap. */
    private static final int MAX_MEMORY_RUN_BYTES = 256 << 10;

    /** What a batch takes on the heap, here and in the log's machine. */
    private static final int BATCH_BYTES = 256;

    private static final int LOOK_MS = 100;

    /**
     * What a backlog may take.
     *
     * @param queueBytes a batch is refused while so much waits for the writer
     * @param memoryBytes how much stays in memory once it is encoded
     * @param marginBytes the files leave so much free beside the disk's reserve
     * @param batches a batch is also refused while so many are kept, because each takes heap even in a file
     */
    public record Limits(long queueBytes, long memoryBytes, long marginBytes, long batches) {

        /** The margin has room for an upload's pieces, and for what clients write until the files are deleted. */
        public static Limits ofHeap(long heapBytes) {
            return new Limits(
                    heapBytes / 6, Math.min(heapBytes / 32, 16 << 20), 128 << 20, heapBytes / 8 / BATCH_BYTES);
        }
    }

    /** Hears of a batch that is lost, on any thread, and maybe after it was discarded. It must not block. */
    @FunctionalInterface
    public interface Listener {
        void onLost(long batch, String why);
    }

    private record Waiting(long id, Map<Key, KvObject> objects, long bytes) {}

    private final Transfers transfers;
    private final Limits limits;
    private final Executor threads;
    private final Listener listener;

    /** Only the writer touches them, and without the lock. */
    private final RunFiles files;

    /** A batch stays here while it is written. */
    private final SequencedMap<Long, Waiting> queue = new LinkedHashMap<>();

    private final Map<Long, Run> runs = new HashMap<>();
    private long queuedBytes;
    private long memoryBytes;
    private long fileBytes;
    private boolean isWriting;
    private boolean mayDelete;
    private boolean mayLackRoom;
    private boolean isClosed;

    /** @param threads runs the writer, which may block for as long as the volume does */
    public Backlog(Transfers transfers, Limits limits, Executor threads, Listener listener) {
        this.transfers = transfers;
        this.limits = limits;
        this.threads = threads;
        this.listener = listener;
        this.files = new RunFiles(transfers.scratch(), limits.marginBytes);
    }

    /** Queues the objects, which nobody may change any more, and which have about this size. */
    public synchronized void keep(long batch, Map<Key, KvObject> objects, long bytes) {
        if (queuedBytes >= limits.queueBytes) {
            listener.onLost(batch, "they come faster than the disk takes them");
        } else if (runs.size() + queue.size() >= limits.batches) {
            listener.onLost(batch, "they are in more than the " + limits.batches + " batches that the heap allows");
        } else {
            queue.put(batch, new Waiting(batch, objects, bytes));
            queuedBytes += bytes;
            wake();
        }
    }

    public synchronized void discard(List<Long> batches) {
        for (long batch : batches) {
            dequeue(batch);
            Run run = runs.remove(batch);
            if (run != null) {
                count(run, -1);
                mayDelete |= run instanceof Run.InFile;
            }
        }
        if (mayDelete) {
            wake();
        }
    }

    /** Call it some times a second. If clients have filled the disk meanwhile, a batch is reported as lost. */
    public synchronized void watchRoom() {
        if (fileBytes > 0) {
            mayLackRoom = true;
            wake();
        }
    }

    private boolean dequeue(long batch) {
        Waiting waiting = queue.remove(batch);
        queuedBytes -= waiting == null ? 0 : waiting.bytes;
        notifyAll();
        return waiting != null;
    }

    private void count(Run run, int sign) {
        switch (run) {
            case Run.InMemory _ -> memoryBytes += sign * run.sizeBytes();
            case Run.InFile _ -> fileBytes += sign * run.sizeBytes();
        }
    }

    // ---- the writer

    private void wake() {
        if (!isWriting) {
            isWriting = true;
            threads.execute(() -> {
                for (Runnable work = nextWork(); work != null; work = nextWork()) {
                    work.run();
                }
            });
        }
    }

    private synchronized @Nullable Runnable nextWork() {
        if (mayDelete) {
            mayDelete = false;
            Set<Path> needed = runs.values().stream()
                    .filter(Run.InFile.class::isInstance)
                    .map(run -> ((Run.InFile) run).file())
                    .collect(Collectors.toSet());
            return isClosed ? files::close : () -> files.keepOnly(needed);
        } else if (!queue.isEmpty()) {
            Waiting first = queue.firstEntry().getValue();
            long roomBytes = Math.min(MAX_MEMORY_RUN_BYTES, limits.memoryBytes - memoryBytes);
            return () -> write(first, roomBytes);
        } else if (mayLackRoom) {
            mayLackRoom = false;
            return this::requireRoom;
        }
        isWriting = false;
        return null;
    }

    private void write(Waiting batch, long roomInMemoryBytes) {
        try {
            var sorted = Run.Sorted.of(batch.objects);
            if (sorted.sizeBytes() <= Math.max(0, roomInMemoryBytes)) {
                var bytes = new ByteArrayOutputStream((int) sorted.sizeBytes());
                sorted.write(bytes);
                onWritten(batch.id, new Run.InMemory(bytes.toByteArray()));
            } else {
                onWritten(batch.id, files.append(sorted));
            }
        } catch (IOException | RuntimeException failure) {
            onNotWritten(batch.id, failure);
        }
    }

    private synchronized void onWritten(long batch, Run run) {
        if (dequeue(batch)) {
            runs.put(batch, run);
            count(run, 1);
        } else {
            mayDelete = true;
        }
    }

    private synchronized void onNotWritten(long batch, Exception failure) {
        dequeue(batch);
        mayDelete = true;
        listener.onLost(batch, why(failure));
    }

    private void requireRoom() {
        try {
            files.requireRoom(0);
        } catch (IOException failure) {
            onNoRoom(failure);
        }
    }

    private synchronized void onNoRoom(IOException failure) {
        runs.entrySet().stream()
                .filter(each -> each.getValue() instanceof Run.InFile)
                .map(Map.Entry::getKey)
                .max(Long::compare)
                .ifPresent(batch -> listener.onLost(batch, why(failure)));
    }

    private static String why(Exception failure) {
        return failure instanceof IOException ? String.valueOf(failure.getMessage()) : failure.toString();
    }

    // ---- uploads

    /** Merges these batches by key, and uploads them for the manifest of this number. Throws {@link BackupFailure}. */
    public List<LogFile> upload(List<Long> batches, LogArchive log, long sequence, Pacing pacing) {
        var meter = new Meter(pacing);
        List<LogFile> uploaded = new ArrayList<>();
        Iterator<Run> unmerged = awaitRuns(batches, meter).iterator();
        try (Scratch scratch = transfers.scratch()) {
            PieceWriter.Receiver receiver = (piece, slots) -> {
                meter.tell();
                uploaded.add(log.upload(sequence, piece, slots, scratch));
            };
            while (unmerged.hasNext()) {
                try (var merge = new RunMerge();
                        var pieces = new PieceWriter(scratch, receiver)) {
                    merge.merge(unmerged, pieces, meter);
                }
            }
            return uploaded;
        } catch (IOException failure) {
            if (failure instanceof RunMerge.Unreadable) {
                // The file may only have been discarded, and then the upload was abandoned before.
                meter.tell();
                listener.onLost(batches.getFirst(), why(failure));
            }
            throw new BackupFailure(BackupFailure.Code.NODE_DISK, "the node's own disk cannot be used: " + failure);
        }
    }

    private synchronized List<Run> awaitRuns(List<Long> batches, Meter meter) {
        List<Run> found = new ArrayList<>();
        for (long batch : batches) {
            while (queue.containsKey(batch)) {
                meter.tell();
                try {
                    wait(LOOK_MS);
                } catch (InterruptedException stopped) {
                    Thread.currentThread().interrupt();
                    throw new BackupFailure(BackupFailure.Code.CANCELLED, "the work was cancelled");
                }
            }
            Run run = runs.get(batch);
            if (run == null) {
                meter.tell();
                throw new BackupFailure(BackupFailure.Code.NODE_DISK, "the node has dropped its changes");
            }
            found.add(run);
        }
        return found;
    }

    /** Discards all batches. The writer deletes the files afterwards. */
    @Override
    public synchronized void close() {
        isClosed = true;
        mayDelete = true;
        queue.clear();
        runs.clear();
        fileBytes = 0;
        wake();
    }
}
