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
 * The number of the last acknowledged batch, in a small mapped file. Updating it costs only a store to memory per
 * batch, and the kernel keeps it when the process is killed.
 *
 * <p>The first sector names the owner of the volume. The mark is written to the other two in turn, so that a kill in
 * the middle of one write leaves the other intact. If a sector is lost, the mark that is left is one batch older.
 */
public final class CommitFile implements AutoCloseable {

    private static final long HEADER_MAGIC = 0x6b766f72756d6366L;
    private static final long MARK_MAGIC = 0x6b766f72756d6d6bL;
    private static final byte COMPLETE = 1;
    private static final byte OWES_MERGE = 2;
    private static final int SECTORS = 3;
    private static final int FILE_BYTES = SECTORS * Sector.BYTES;

    /**
     * Finds the newest mark. Two marks with equal numbers differ if a kill came while the mark's flag for possibly lost
     * writes was changed. Then the more careful one counts, which says that the node has to merge.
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

    /** The content of an undamaged commit file. */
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

    /** The owner and the newest mark in the file; empty when the file is missing or damaged. */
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
     * Replaces the file by one that holds {@code start} in both mark sectors, syncs and maps it. After an open all
     * batches are on the disk, so the mark says that none of them is in the page cache only.
     *
     * @param start with the page cache that the directory has now
     */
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
     * Moves the mark forward to a batch that was synced. The new mark survives a kill of the process at once. It
     * survives a crash of the kernel only when the kernel has written it back.
     */
    public synchronized void reach(long synced) {
        write(mark.reached(synced, synced));
    }

    /**
     * Moves the mark forward to a batch that was not synced. Before the first such batch is acknowledged, the mark is
     * synced once, with the page cache that holds the batch. If the kernel then drops this page cache, it drops the
     * later marks as well, and only the synced one shows that batches are lost.
     */
    public synchronized void reachUnsynced(long committed) {
        CommitMark next = mark.reached(committed, mark.synced());
        if (mark.cache().mount() == PageCache.NOTHING) {
            writeDurably(next.heldBy(cache));
        } else {
            write(next);
        }
    }

    /** Whether a batch was acknowledged that is not synced yet. */
    public synchronized boolean isAhead() {
        return mark.cache().mount() != PageCache.NOTHING;
    }

    /** Records that everything up to the mark is synced by now. Durable on return. */
    public synchronized void catchUp() {
        writeDurably(mark.reached(mark.committed(), mark.committed()).heldBy(cache.holding(PageCache.NOTHING)));
    }

    /** Records whether the volume is complete; durable on return. */
    public synchronized void stand(Completeness completeness) {
        writeDurably(mark.judged(completeness));
    }

    /** Writes the mark to both sectors and syncs after each, so that no older mark can come back. */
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
