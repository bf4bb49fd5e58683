package dev.kvorum.server.scan;

import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.wire.MalformedException;
import dev.kvorum.storage.NodeStorage;
import dev.kvorum.storage.PageLimits;
import dev.kvorum.storage.Scan;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Iterates over the stored objects of the slots whose home this node is, in slot order, for scans and key counts.
 * Blocks; used by one worker thread.
 */
final class HomeEntries {

    private static final PageLimits CHUNK = new PageLimits(256, 1 << 20);

    /** Reads the slots from {@code first} to below {@code end} in chunks, like {@link NodeStorage#scan}. */
    interface Source {
        Scan read(int first, int end, Optional<byte[]> cursor) throws IOException;

        static Source of(NodeStorage storage) {
            return (first, end, cursor) -> storage.scan(first, end, cursor, CHUNK);
        }
    }

    private final Source source;
    private final IntPredicate isHome;
    private final int end;
    private int rangeFrom;
    private int rangeEnd;
    private byte @Nullable [] cursor;
    private Iterator<Scan.Entry> chunk = List.<Scan.Entry>of().iterator();
    private Scan.@Nullable Entry head;

    /**
     * Creates an iterator over the slots from {@code first} to below {@code end}.
     *
     * @param isHome tells whether this node is the home of a slot; other slots are skipped
     */
    HomeEntries(Source source, IntPredicate isHome, int first, int end) {
        this.source = source;
        this.isHome = isHome;
        this.end = end;
        this.rangeEnd = first;
    }

    /**
     * The next entry, without moving on; null at the end.
     *
     * @throws IOException when the store cannot be read
     */
    Scan.@Nullable Entry peek() throws IOException {
        while (head == null && (chunk.hasNext() || fill())) {
            head = chunk.hasNext() ? chunk.next() : null;
        }
        return head;
    }

    /** Moves past the entry that {@link #peek} returned. */
    void skip() {
        head = null;
    }

    static KvObject object(Scan.Entry entry) throws IOException {
        try {
            return KvObject.decode(entry.value());
        } catch (MalformedException damaged) {
            throw new IOException("a stored object of slot " + entry.slot() + " is damaged", damaged);
        }
    }

    /** Reads the next chunk of objects; false when all slots to be scanned have been read. */
    private boolean fill() throws IOException {
        if (cursor == null && !nextRange()) {
            return false;
        }
        switch (source.read(rangeFrom, rangeEnd, Optional.ofNullable(cursor))) {
            case Scan.Page(var entries, var next) -> {
                chunk = entries.iterator();
                cursor = next;
            }
            case Scan.Damaged(var damage) -> throw new IOException(damage.toString());
            case Scan.Closed() -> throw new IOException("the store is closing");
        }
        return true;
    }

    private boolean nextRange() {
        rangeFrom = rangeEnd;
        while (rangeFrom < end && !isHome.test(rangeFrom)) {
            rangeFrom++;
        }
        rangeEnd = rangeFrom;
        while (rangeEnd < end && isHome.test(rangeEnd)) {
            rangeEnd++;
        }
        return rangeFrom < rangeEnd;
    }
}
