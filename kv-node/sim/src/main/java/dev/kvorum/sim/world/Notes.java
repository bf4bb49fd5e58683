package dev.kvorum.sim.world;

import dev.kvorum.core.lane.Note;
import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationInput.NotesFailed;
import dev.kvorum.core.lane.ReplicationInput.NotesRead;
import dev.kvorum.core.lane.ReplicationInput.NotesWritten;
import dev.kvorum.core.lane.ReplicationInput.OfNotes;
import dev.kvorum.core.lane.ReplicationInput.Room;
import dev.kvorum.core.lane.state.Horizons;
import dev.kvorum.core.leader.journal.KeptJournal;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.sim.engine.Action;
import dev.kvorum.sim.engine.Violation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The notes on a simulated disk, such as hints and horizons. */
final class Notes {
    private final Node node;
    private final Disk disk;
    private final int pageNotes;
    private final TreeMap<byte[], byte[]> kept = new TreeMap<>(Arrays::compareUnsigned);
    private final List<Note> written = new ArrayList<>();
    private final TreeMap<Integer, Long> reportedEpochs = new TreeMap<>();
    final Horizons highest = new Horizons();
    private long busyUntilUs;

    Notes(Node node, Disk disk, int pageNotes) {
        this.node = node;
        this.disk = disk;
        this.pageNotes = pageNotes;
    }

    void write(ReplicationEffect.WriteNotes write, Consumer<OfNotes> out) {
        disk.endDeferral();
        write(write, false, out);
    }

    void write(ReplicationEffect.WriteJournals write, Consumer<OfNotes> out) {
        Action begin = () -> write(new ReplicationEffect.WriteNotes(write.id(), write.notes()), true, out);
        if (write.durability() == Durability.DEFERRED) {
            disk.defer(begin);
        } else {
            disk.endDeferral();
            begin.run();
        }
    }

    private void write(ReplicationEffect.WriteNotes write, boolean isJournal, Consumer<OfNotes> out) {
        write.notes().stream().filter(note -> note.name()[0] == Note.HORIZON).forEach(highest::restore);
        afterSync(() -> {
            if ((disk.ailments.room == Room.NONE && !isJournal) || disk.ailments.broken) {
                out.accept(new NotesFailed(write.id()));
                return;
            }
            disk.sync();
            written.addAll(write.notes());

            write.notes()
                    .forEach(note -> kept.compute(
                            note.name(), (name, former) -> note.content().length == 0 ? null : note.content()));
            if (isJournal) {
                write.notes().stream().map(KeptJournal::shardOf).distinct().forEach(this::showJournal);
            }
            node.later(200, () -> out.accept(new NotesWritten(write.id())));
        });
    }

    /** Most runs sync notes apart from objects, so that either may overtake the other. */
    private void afterSync(Action then) {
        if (node.world().isSteady()) {
            disk.shareNextSync(then);
            return;
        }
        long nowUs = node.world().schedule().nowUs();
        busyUntilUs = Math.max(busyUntilUs, nowUs + disk.syncUs());
        node.later(busyUntilUs - nowUs, then);
    }

    private void showJournal(int shard) {
        List<Note> notes = in(Note.Range.of(Note.JOURNAL, (byte) (shard >> Byte.SIZE), (byte) shard))
                .toList();
        if (!notes.isEmpty()) {
            node.world().witness().onSynced(node, notes);
        }
    }

    void read(ReplicationEffect.ReadNotes read, Consumer<OfNotes> out) {
        OfNotes answer = disk.failsRead()
                ? new NotesFailed(read.id())
                : new NotesRead(read.id(), in(read.range()).limit(pageNotes).toList());
        node.later(disk.readUs() + 20, () -> out.accept(answer));
    }

    void onReported(int shard, long epoch) {
        reportedEpochs.put(shard, epoch);
    }

    /** Fails the run if any process on this disk has reported a copy in this epoch, which may yet make it complete. */
    void onStaged(int shard, long epoch) {
        if (epoch <= reportedEpochs.getOrDefault(shard, 0L)) {
            throw new Violation("copy: " + node + " stages a write of shard " + shard + " after its report");
        }
    }

    List<Note> restored() {
        return Note.RESTORED.stream().flatMap(kind -> in(Note.Range.of(kind))).toList();
    }

    boolean hasHad(byte[] end) {
        return anyEndsWith(written.reversed().stream().filter(note -> note.name()[0] == Note.HINT), end);
    }

    boolean has(Note.Range range, byte[] end) {
        return anyEndsWith(in(range), end);
    }

    private static boolean anyEndsWith(Stream<Note> notes, byte[] end) {
        return notes.map(Note::content)
                .anyMatch(content -> content.length >= end.length
                        && Arrays.equals(content, content.length - end.length, content.length, end, 0, end.length));
    }

    boolean has(Note.Range range) {
        return in(range).findAny().isPresent();
    }

    void delete(Note.Range range) {
        kept.subMap(range.from(), range.to()).clear();
    }

    private Stream<Note> in(Note.Range range) {
        return kept.subMap(range.from(), range.to()).entrySet().stream()
                .map(note -> new Note(note.getKey(), note.getValue()));
    }

    void wipe() {
        kept.clear();
        reportedEpochs.clear();
    }
}
