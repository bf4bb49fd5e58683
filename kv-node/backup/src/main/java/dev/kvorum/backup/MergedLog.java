package dev.kvorum.backup;

import dev.kvorum.core.backup.catalogue.BackupFailure;
import dev.kvorum.core.backup.catalogue.StoredFile;
import dev.kvorum.core.backup.log.LogReplay;
import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.lane.log.LoggedMark;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.ring.Slots;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.wire.MalformedException;
import dev.kvorum.storage.transfer.PieceReader;
import dev.kvorum.storage.transfer.PieceWriter;
import dev.kvorum.storage.transfer.Scratch;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.stream.Gatherers;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The log of a point in local files, sorted and with one merged object for each key. It is built once, by whichever
 * thread first needs it, and all can read it then. An attempt that fails keeps what it has merged for the next.
 *
 * <p>A few files are downloaded and merged into a run, and as many runs of one generation into a run of the next. So
 * memory and open files are bounded, whatever the number of files and however many keys share a slot.
 */
public final class MergedLog implements AutoCloseable {

    private static final int MAX_OPEN = 16;
    private static final long MAX_DOWNLOADED_BYTES = 64 << 20;
    private static final int WAIT_MS = 100;

    /** Twice what a {@link Backlog} needs beside the disk's reserve. A smaller log leaves its own size free. */
    private static final long MAX_MARGIN_BYTES = 256 << 20;

    /** A local file. {@code source} is null unless it is a copy of a file of the log. */
    private record Piece(Path file, SlotRange slots, long sizeBytes, LoggedPoint.@Nullable Entry source) {}

    /** Pieces whose keys ascend from one to the next. */
    private record Run(int generation, List<Piece> pieces) {}

    private final LoggedPoint point;
    private final Scratch scratch;
    private final BitSet wantedSlots = new BitSet();
    private final Predicate<Key> wantedKeys;
    private final List<LoggedPoint.Entry> files;
    private final long marginBytes;
    private final Lock building = new ReentrantLock();
    private final List<Run> runs = new ArrayList<>();
    private final Map<Key, LoggedMark> marks = new HashMap<>();
    private final long[] highestHlcs = new long[Slots.COUNT];
    private int merged;

    /** It keeps only the wanted keys of the wanted slots, and downloads no file that cannot have any. */
    MergedLog(LoggedPoint point, Scratch scratch, List<SlotRange> slots, Predicate<Key> keys) {
        this.point = point;
        this.scratch = scratch;
        this.wantedKeys = keys;
        slots.forEach(range -> wantedSlots.set(range.first(), range.end()));
        this.files = point.files().stream()
                .filter(entry -> isNeeded(entry.file().stored().slots()))
                .toList();
        long storedBytes = files.stream()
                .mapToLong(entry -> entry.file().stored().sizeBytes())
                .sum();
        this.marginBytes = Math.min(MAX_MARGIN_BYTES, storedBytes);
    }

    /** Marks lie in slot 0, whichever slots they clear. */
    private boolean isNeeded(SlotRange slots) {
        return slots.first() == 0
                || !wantedSlots.get(slots.first(), slots.end()).isEmpty();
    }

    /** Returns once all files are downloaded, checked and merged. Blocks, and throws {@link BackupFailure}. */
    public void build(Pacing pacing) {
        var meter = new Meter(pacing);
        try {
            while (!building.tryLock(WAIT_MS, TimeUnit.MILLISECONDS)) {
                meter.tell();
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new BackupFailure(BackupFailure.Code.CANCELLED, "the work was interrupted");
        }
        try {
            while (merged < files.size() || runs.size() > 1) {
                if (merged == files.size() || isGenerationFull()) {
                    mergeLastRuns(meter);
                } else {
                    mergeNextFiles(meter);
                }
                meter.tell();
            }
        } catch (IOException | UncheckedIOException failure) {
            throw Chain.nodeDisk(failure);
        } finally {
            building.unlock();
        }
    }

    /** How many of the files are merged. For the thread that builds. */
    public int percent() {
        return files.isEmpty() ? 100 : (int) (100L * merged / files.size());
    }

    private boolean isGenerationFull() {
        return runs.size() >= MAX_OPEN && runs.get(runs.size() - MAX_OPEN).generation == runs.getLast().generation;
    }

    private void mergeLastRuns(Meter meter) throws IOException {
        List<Run> group = runs.subList(Math.max(0, runs.size() - MAX_OPEN), runs.size());
        List<Run> inputs = List.copyOf(group);
        List<Piece> pieces = merge(inputs.stream().map(Run::pieces).toList(), meter);
        group.clear();
        runs.add(new Run(inputs.getFirst().generation + 1, pieces));
        for (Run run : inputs) {
            delete(run.pieces);
        }
    }

    private void mergeNextFiles(Meter meter) throws IOException {
        List<Piece> copies = new ArrayList<>();
        try {
            long bytes = 0;
            while (copies.size() < MAX_OPEN && bytes < MAX_DOWNLOADED_BYTES && merged + copies.size() < files.size()) {
                LoggedPoint.Entry entry = files.get(merged + copies.size());
                StoredFile stored = entry.file().stored();
                bytes += stored.sizeBytes();
                copies.add(new Piece(newFile(bytes), stored.slots(), stored.sizeBytes(), entry));
            }
            copies.stream()
                    .gather(Gatherers.mapConcurrent(LoggedPoint.AT_ONCE, this::download))
                    .forEach(copy -> meter.count(copy.sizeBytes));
            runs.add(new Run(0, merge(copies.stream().map(List::of).toList(), meter)));
            merged += copies.size();
        } finally {
            delete(copies);
        }
    }

    private Piece download(Piece copy) {
        point.download(Objects.requireNonNull(copy.source), copy.file);
        return copy;
    }

    private List<Piece> merge(List<List<Piece>> inputs, Meter meter) throws IOException {
        List<Piece> output = new ArrayList<>();
        List<Cursor> cursors = new ArrayList<>();
        var waiting = new PriorityQueue<Cursor>(
                Comparator.comparing(each -> each.head().key(), Key.STORE_ORDER));
        try (var writer = new PieceWriter(scratch, (piece, slots) -> output.add(keep(piece, slots)))) {
            for (List<Piece> input : inputs) {
                cursors.add(new Cursor(input, SlotRange.ALL, meter));
                cursors.getLast().advanceIn(waiting);
            }
            while (!waiting.isEmpty()) {
                Key key = waiting.element().head().key();
                KvObject object = KvObject.ABSENT;
                while (!waiting.isEmpty() && waiting.element().head().key().equals(key)) {
                    Cursor next = waiting.remove();
                    object = object.isAbsent()
                            ? next.head().object()
                            : object.merge(next.head().object());
                    next.advanceIn(waiting);
                }
                writer.put(key, object);
            }
            writer.finish();
            return output;
        } catch (IOException | RuntimeException failure) {
            delete(output);
            throw failure;
        } finally {
            cursors.forEach(Cursor::close);
        }
    }

    private Piece keep(Path piece, SlotRange slots) throws IOException {
        long sizeBytes = Files.size(piece);
        return new Piece(Files.move(piece, newFile(sizeBytes)), slots, sizeBytes, null);
    }

    /** All nodes of a job merge the same log at once. If they took their reserves, no client could write any more. */
    private Path newFile(long sizeBytes) throws IOException {
        if (scratch.spareBytes() - sizeBytes < marginBytes) {
            throw new IOException("no room for the change log; take backups more often, or enlarge the volume");
        }
        return scratch.newFile(sizeBytes);
    }

    private static void delete(List<Piece> pieces) throws IOException {
        for (Piece piece : pieces) {
            Files.deleteIfExists(piece.file);
        }
    }

    /** Notes the mark or the timestamp of an entry of the log, and says whether it goes into a run. */
    private boolean admit(Key key, KvObject object) {
        if (LoggedMark.isMark(key)) {
            marks.merge(
                    key, LoggedMark.of(key, object), (one, other) -> one.revision() > other.revision() ? one : other);
            return false;
        }
        highestHlcs[key.slot()] = Math.max(highestHlcs[key.slot()], object.highestHlc());
        return wants(key);
    }

    // ---- once it is built

    /** The highest timestamp or revision that the log has in these wanted slots, also of dead keys and marks. */
    public long highestHlc(SlotRange slots) {
        return LongStream.concat(
                        Arrays.stream(highestHlcs, slots.first(), slots.end()),
                        marks.values().stream()
                                .filter(mark -> mark.slots().overlaps(slots))
                                .mapToLong(LoggedMark::revision))
                .max()
                .orElse(0);
    }

    /** The size of the local files that have any of these slots. */
    public long sizeBytes(List<SlotRange> slots) {
        return pieces().stream()
                .filter(piece -> slots.stream().anyMatch(piece.slots::overlaps))
                .mapToLong(Piece::sizeBytes)
                .sum();
    }

    long timeMs() {
        return point.timeMs();
    }

    /** The rules, with the marks of these slots. */
    LogReplay replayOf(SlotRange slots) {
        var replay = new LogReplay(timeMs());
        marks.values().stream()
                .filter(mark -> mark.slots().overlaps(slots))
                .forEach(mark -> replay.addMark(mark.key(), mark.object()));
        return replay;
    }

    boolean wants(Key key) {
        return wantedSlots.get(key.slot()) && wantedKeys.test(key);
    }

    Cursor read(SlotRange slots, Meter meter) {
        return new Cursor(
                pieces().stream().filter(piece -> piece.slots.overlaps(slots)).toList(), slots, meter);
    }

    private List<Piece> pieces() {
        return runs.isEmpty() ? List.of() : runs.getFirst().pieces;
    }

    @Override
    public void close() {
        scratch.close();
    }

    /** Reads a run, with one open file. */
    final class Cursor implements AutoCloseable {

        private final Deque<Piece> pieces;
        private final SlotRange slots;
        private final Meter meter;
        private @Nullable PieceReader reader;
        private @Nullable StoredObject head;

        private Cursor(List<Piece> pieces, SlotRange slots, Meter meter) {
            this.pieces = new ArrayDeque<>(pieces);
            this.slots = slots;
            this.meter = meter;
        }

        private StoredObject head() {
            return Objects.requireNonNull(head);
        }

        private void advanceIn(PriorityQueue<Cursor> waiting) throws IOException {
            head = next();
            if (head != null) {
                waiting.add(this);
            }
        }

        /** Null at the end. */
        @Nullable
        StoredObject next() throws IOException {
            while (!pieces.isEmpty()) {
                LoggedPoint.Entry source = pieces.getFirst().source;
                try {
                    reader = reader != null ? reader : new PieceReader(pieces.getFirst().file, slots);
                    for (StoredObject next = reader.next(); next != null; next = reader.next()) {
                        meter.count(next.key(), next.object());
                        if (source == null || admit(next.key(), next.object())) {
                            return next;
                        }
                    }
                } catch (MalformedException malformed) {
                    if (source == null) {
                        throw new IOException(malformed);
                    }
                    throw point.withLastGood(
                            source.sequence(),
                            BackupFailure.damaged(source.file().name(), String.valueOf(malformed.getMessage())));
                }
                close();
                pieces.removeFirst();
            }
            return null;
        }

        @Override
        public void close() {
            if (reader != null) {
                reader.close();
                reader = null;
            }
        }
    }
}
