package dev.kvorum.backup;

import dev.kvorum.core.backup.catalogue.BackupFailure;
import dev.kvorum.core.backup.catalogue.Merge;
import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.wire.MalformedException;
import dev.kvorum.storage.transfer.ObjectVisitor;
import dev.kvorum.storage.transfer.PieceReader;
import dev.kvorum.storage.transfer.PieceWriter;
import dev.kvorum.storage.transfer.Scratch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * Merges the pieces of a chain for one range of slots. A long chain is merged in groups through local files, so that
 * only a few pieces are open at a time. Those files hold only objects that are restored.
 */
final class RangeReading {

    private static final int MAX_OPEN = 8;

    private final SlotRange slots;
    private final Merge merge;
    private final Downloads downloads;
    private final Scratch scratch;
    private final Meter meter;

    private sealed interface Piece {}

    private record Stored(ListedFile file) implements Piece {}

    private record Merged(Path file) implements Piece {}

    RangeReading(SlotRange slots, Merge merge, Downloads downloads, Scratch scratch, Meter meter) {
        this.slots = slots;
        this.merge = merge;
        this.downloads = downloads;
        this.scratch = scratch;
        this.meter = meter;
    }

    /** @param parts newest first */
    void read(List<ChainIndex.Part> parts, ObjectVisitor to) throws IOException {
        List<Run> runs = new ArrayList<>(parts.stream()
                .flatMap(part -> part.layers().reversed().stream())
                .map(this::runOf)
                .filter(run -> !run.pieces.isEmpty())
                .toList());
        while (runs.size() > MAX_OPEN) {
            List<Run> group = runs.subList(0, Math.min(MAX_OPEN, runs.size() - MAX_OPEN + 1));
            Run merged = merged(group);
            group.clear();
            // The full backup stays last, and is never copied.
            runs.add(runs.size() - 1, merged);
        }
        drain(runs, to);
    }

    private Run runOf(List<ListedFile> layer) {
        var run = new Run();
        layer.stream()
                .filter(file -> !file.isHashList() && file.touches(slots))
                .forEach(file -> run.pieces.add(new Stored(file)));
        return run;
    }

    private Run merged(List<Run> group) throws IOException {
        var run = new Run();
        try (var writer = new PieceWriter(
                scratch,
                (piece, _) -> run.pieces.add(new Merged(Files.move(piece, scratch.newFile(Files.size(piece))))))) {
            drain(group, writer::put);
            writer.finish();
        }
        return run;
    }

    private static void drain(List<Run> runs, ObjectVisitor to) throws IOException {
        var waiting =
                new PriorityQueue<Run>(Comparator.comparing(run -> run.head().key(), Key.STORE_ORDER));
        try {
            for (Run run : runs) {
                run.advance(waiting);
            }
            for (Run run = waiting.poll(); run != null; run = waiting.poll()) {
                to.visit(run.head().key(), run.head().object());
                run.advance(waiting);
            }
        } finally {
            runs.forEach(Run::closePiece);
        }
    }

    /** Pieces whose keys ascend from one to the next. */
    private final class Run {

        private final Deque<Piece> pieces = new ArrayDeque<>();
        private @Nullable PieceReader reader;
        private @Nullable StoredObject head;

        StoredObject head() {
            return Objects.requireNonNull(head);
        }

        /** Joins the queue with the next object that is restored, if there is one. */
        void advance(PriorityQueue<Run> waiting) throws IOException {
            while (!pieces.isEmpty()) {
                Piece piece = pieces.getFirst();
                StoredObject next = next(piece);
                if (next == null) {
                    endPiece();
                } else if (piece instanceof Merged || isRestored(next)) {
                    head = next;
                    waiting.add(this);
                    return;
                }
            }
        }

        private boolean isRestored(StoredObject next) {
            meter.count(next.key(), next.object());
            return merge.offer(next.key(), next.object());
        }

        private @Nullable StoredObject next(Piece piece) throws IOException {
            try {
                if (reader == null) {
                    reader = new PieceReader(local(piece), slots);
                }
                return reader.next();
            } catch (MalformedException malformed) {
                if (piece instanceof Stored(ListedFile file)) {
                    throw BackupFailure.damaged(file.name(), String.valueOf(malformed.getMessage()));
                }
                throw new IOException(malformed);
            }
        }

        private Path local(Piece piece) throws IOException {
            meter.tell();
            return switch (piece) {
                case Stored(ListedFile file) -> downloads.get(file, meter);
                case Merged(Path file) -> file;
            };
        }

        private void endPiece() throws IOException {
            closePiece();
            switch (pieces.removeFirst()) {
                case Stored(ListedFile file) -> downloads.release(file, slots);
                case Merged(Path file) -> Files.delete(file);
            }
        }

        void closePiece() {
            if (reader != null) {
                reader.close();
                reader = null;
            }
        }
    }
}
