package dev.kvorum.storage.files;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * A small memory-mapped file with the last acknowledged commit number, by which an open notices a truncated write-ahead
 * log. Updating it costs only a store to memory per batch, and the kernel keeps it when the process is killed.
 *
 * <p>The first sector identifies the node and its volume. The commit number is written to the other two in turn, as a
 * {@link CommitMark}, so that a kill during one write leaves the other intact. If one of them is lost, the other is at
 * most one batch older.
 */
public final class CommitFile implements AutoCloseable {

    private static final long HEADER_MAGIC = 0x6b766f72756d6366L;
    private static final long MARK_MAGIC = 0x6b766f72756d6d6bL;
    private static final byte COMPLETE = 1;
    private static final byte OWES_MERGE = 2;
    private static final int SECTORS = 3;
    private static final int FILE_BYTES = SECTORS * Sector.BYTES;

    /**
     * Orders the file's two marks, the newest last. Each mark also has a flag that says whether acknowledged writes may
     * be lost. A kill while the flag is being changed leaves two marks that differ only in the flag. The one that
     * admits a possible loss then counts as newer, which is the safe choice.
     */
    private static final Comparator<CommitMark> NEWEST = Comparator.comparingLong(CommitMark::committed)
            .thenComparingLong(CommitMark::synced)
            .thenComparing(CommitMark::completeness);

    private final Arena arena;
    private final MemorySegment mapped;
    private final PageCache cache;
    private CommitMark mark;
    private int nextMarkSector = 1;

    private CommitFile(Arena arena, MemorySegment mapped, PageCache cache, CommitMark mark) {
        this.arena = arena;
        this.mapped = mapped;
        this.cache = cache;
        this.mark = mark;
    }

    /**
     * What the file {@code commit} holds: the ids of the node and its volume, and the last acknowledged commit number.
     */
    public record Content(Identity owner, CommitMark mark) {}

    /** Writes a new file that says that nothing was committed yet. */
    public static void create(Path file, Identity owner, PageCache cache) throws IOException {
        replace(file, owner, new CommitMark(0, 0, cache.holding(PageCache.NOTHING), Completeness.COMPLETE, 0));
    }

    private static void replace(Path file, Identity owner, CommitMark mark) throws IOException {
        ByteBuffer header = Sector.begin(HEADER_MAGIC);
        owner.write(header);
        ByteBuffer twice = encode(mark);
        ByteBuffer content = ByteBuffer.allocate(FILE_BYTES);
        content.put(Sector.seal(header)).put(twice.duplicate()).put(twice);
        DurableFiles.replace(file, content.flip());
    }

    /** Reads the node's identity, and the last acknowledged commit number. Empty if the file is missing or damaged. */
    public static Optional<Content> read(Path file) throws IOException {
        return DurableFiles.read(file)
                .filter(bytes -> bytes.length == FILE_BYTES)
                .map(ByteBuffer::wrap)
                .flatMap(CommitFile::read);
    }

    private static Optional<Content> read(ByteBuffer content) {
        Optional<CommitMark> newest = Stream.of(1, 2)
                .flatMap(sector -> decode(content.slice(sector * Sector.BYTES, Sector.BYTES)).stream())
                .max(NEWEST);
        return Sector.open(content.slice(0, Sector.BYTES), HEADER_MAGIC)
                .map(Identity::read)
                .flatMap(owner -> newest.map(mark -> new Content(owner, mark)));
    }

    /**
     * Rewrites, syncs and memory-maps the file. It holds two marks, in case a write is torn, and both are set to
     * {@code start}. They say that no batch is unsynced, because opening RocksDB has synced them all.
     *
     * @param start the last batch, and the ids of the current kernel boot and file system mount. From these a later
     *     open learns whether the page cache, with its unsynced writes, was lost
     */
    @SuppressWarnings("MustBeClosedChecker") // the returned object closes the arena
    public static CommitFile open(Path file, Identity owner, CommitMark start) throws IOException {
        CommitMark synced = start.heldBy(start.cache().holding(PageCache.NOTHING));
        replace(file, owner, synced);
        Arena arena = Arena.ofShared();
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            MemorySegment mapped = channel.map(MapMode.READ_WRITE, 0, FILE_BYTES, arena);
            return new CommitFile(arena, mapped, start.cache(), synced);
        } catch (IOException failed) {
            arena.close();
            throw failed;
        }
    }

    public synchronized CommitMark mark() {
        return mark;
    }

    /**
     * Records that the batch with this number was written and synced. The record itself is not synced: it survives a
     * kill of the process at once, but a kernel crash only after the kernel has written it back.
     */
    public synchronized void reach(long synced) {
        write(mark.reached(synced, synced));
    }

    /**
     * Records that the batch with this number was written without a sync. For the first such batch this file is synced,
     * with the ids of the current kernel boot and mount. If the page cache is lost later, the unsynced updates of this
     * file are lost with it. Only those synced ids then tell the next open that batches may be missing.
     */
    public synchronized void reachUnsynced(long committed) {
        CommitMark next = mark.reached(committed, mark.synced());
        if (mark.cache().mount() == PageCache.NOTHING) {
            writeDurably(next.heldBy(cache));
        } else {
            write(next);
        }
    }

    /**
     * Whether a write batch was acknowledged without a sync since this file was opened, or since {@link #catchUp}
     * recorded that all batches are synced. If so, RocksDB's log must be synced before an orderly close.
     */
    public synchronized boolean isAhead() {
        return mark.cache().mount() != PageCache.NOTHING;
    }

    /** Records that all batches of writes that were reported as written are synced by now. Durable on return. */
    public synchronized void catchUp() {
        writeDurably(mark.reached(mark.committed(), mark.committed()).heldBy(cache.holding(PageCache.NOTHING)));
    }

    /** Records whether acknowledged writes may still be missing from this node's data; durable on return. */
    public synchronized void stand(Completeness completeness) {
        writeDurably(mark.judged(completeness));
    }

    /**
     * Writes this mark, which says how far the storage has written and synced, over both copies in the file, and syncs
     * after each. So no later crash can bring an older mark back.
     */
    private void writeDurably(CommitMark durable) {
        write(durable);
        mapped.force();
        write(durable);
        mapped.force();
    }

    private void write(CommitMark next) {
        MemorySegment.copy(
                MemorySegment.ofBuffer(encode(next)),
                ValueLayout.JAVA_BYTE,
                0,
                mapped,
                ValueLayout.JAVA_BYTE,
                (long) nextMarkSector * Sector.BYTES,
                Sector.BYTES);
        mark = next;
        nextMarkSector = SECTORS - nextMarkSector;
    }

    private static ByteBuffer encode(CommitMark mark) {
        ByteBuffer sector = Sector.begin(MARK_MAGIC)
                .putLong(mark.committed())
                .putLong(mark.synced())
                .putLong(mark.cache().kernel().getMostSignificantBits())
                .putLong(mark.cache().kernel().getLeastSignificantBits())
                .put(mark.completeness() == Completeness.COMPLETE ? COMPLETE : OWES_MERGE)
                .putLong(mark.boot())
                .putLong(mark.cache().mount());
        return Sector.seal(sector);
    }

    private static Optional<CommitMark> decode(ByteBuffer sector) {
        return Sector.open(sector, MARK_MAGIC).map(CommitFile::decodeContent);
    }

    private static CommitMark decodeContent(ByteBuffer in) {
        long committed = in.getLong();
        long synced = in.getLong();
        UUID kernel = new UUID(in.getLong(), in.getLong());
        Completeness completeness = in.get() == COMPLETE ? Completeness.COMPLETE : Completeness.OWES_MERGE;
        long boot = in.getLong();
        return new CommitMark(committed, synced, new PageCache(kernel, in.getLong()), completeness, boot);
    }

    @Override
    public void close() {
        arena.close();
    }
}
