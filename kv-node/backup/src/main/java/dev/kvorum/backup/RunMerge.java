package dev.kvorum.backup;

import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.wire.MalformedException;
import dev.kvorum.storage.transfer.PieceWriter;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.PriorityQueue;

/** Merges as many runs by key as fit into a few MiB and a few descriptors. For one thread; all methods block. */
final class RunMerge implements AutoCloseable {

    private static final int MAX_BYTES = 4 << 20;
    private static final int MAX_FILES = 32;
    private static final int CURSOR_BYTES = 300;

    /** A run cannot be read back, and another try would not help. */
    static final class Unreadable extends IOException {
        private static final long serialVersionUID = 1;

        Unreadable(Exception cause) {
            super("a temporary file cannot be read: " + cause.getMessage(), cause);
        }
    }

    private record Head(Key key, Run.Cursor cursor) {}

    private final PriorityQueue<Head> heads =
            new PriorityQueue<>((one, other) -> Key.STORE_ORDER.compare(one.key, other.key));
    private final Map<Path, FileChannel> files = new HashMap<>();

    /** Takes runs until it is full, and leaves the others in the iterator. */
    void merge(Iterator<Run> runs, PieceWriter pieces, Meter meter) throws IOException {
        long bytes = 0;
        while (runs.hasNext() && bytes < MAX_BYTES && files.size() < MAX_FILES) {
            Run run = runs.next();
            bytes += CURSOR_BYTES + (run instanceof Run.InFile ? Math.min(run.sizeBytes(), Run.READ_BYTES) : 0);
            open(run);
        }
        while (!heads.isEmpty()) {
            Key key = heads.element().key;
            KvObject object = take();
            while (!heads.isEmpty() && heads.element().key.equals(key)) {
                object = take().merge(object);
            }
            meter.count(key, object);
            pieces.put(key, object);
        }
        pieces.finish();
    }

    private void open(Run run) throws Unreadable {
        try {
            advance(
                    switch (run) {
                        case Run.InMemory held -> new Run.Cursor(held);
                        case Run.InFile stored -> new Run.Cursor(stored, channel(stored.file()));
                    });
        } catch (IOException | MalformedException failure) {
            throw new Unreadable(failure);
        }
    }

    private FileChannel channel(Path file) throws IOException {
        FileChannel channel = files.get(file);
        if (channel == null) {
            channel = FileChannel.open(file);
            files.put(file, channel);
        }
        return channel;
    }

    private KvObject take() throws Unreadable {
        Run.Cursor cursor = heads.remove().cursor;
        try {
            KvObject object = cursor.object();
            advance(cursor);
            return object;
        } catch (IOException | MalformedException failure) {
            throw new Unreadable(failure);
        }
    }

    private void advance(Run.Cursor cursor) throws IOException {
        Key key = cursor.nextKey();
        if (key != null) {
            heads.add(new Head(key, cursor));
        }
    }

    @Override
    public void close() throws IOException {
        for (FileChannel file : files.values()) {
            file.close();
        }
    }
}
