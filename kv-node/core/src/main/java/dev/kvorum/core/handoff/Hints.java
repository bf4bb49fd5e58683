package dev.kvorum.core.handoff;

import dev.kvorum.core.lane.Lane;
import dev.kvorum.core.lane.Note;
import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationInput.NotesFailed;
import dev.kvorum.core.lane.ReplicationInput.NotesRead;
import dev.kvorum.core.lane.ReplicationInput.OfNotes;
import dev.kvorum.core.lane.ReplicationMessage.HintKept;
import dev.kvorum.core.lane.ReplicationMessage.KeepHint;
import dev.kvorum.core.lane.ReplicationMessage.Refused;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.shard.LocalObjects;
import dev.kvorum.core.shard.LocalObjects.Look;
import dev.kvorum.core.shard.LongMap;
import dev.kvorum.core.shard.Surroundings;
import dev.kvorum.core.version.KvObject;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Hinted handoff: keeps on the disk the writes that a replica has missed, until its {@link Mailbox} has handed them
 * over. As a fallback, this node keeps whole objects. As the home, it notes the keys of writes that neither the replica
 * nor a fallback has acknowledged. Hints are bounded in bytes and age; anti-entropy finds what was dropped.
 */
public final class Hints {
    /** How long a replica or its fallback may take to acknowledge a write before it counts as missing there. */
    public static final int PATIENCE_MS = 1_000;

    /** A hint on its way to the disk. If another node asked for it, that one waits for an answer with this id. */
    private record Writing(Hint hint, NodeId asker, long askerId) {}

    private final Surroundings here;
    private final LocalObjects objects;
    private final Lane lane;
    private final LateWrites late = new LateWrites();
    private final TreeMap<NodeId, Mailbox> mailboxes = new TreeMap<>();
    private final LongMap<Writing> writing = new LongMap<>();

    /** The hints of earlier processes that are not counted yet; null when all are. */
    private Note.@Nullable Range uncounted;

    private long countingId;
    private volatile int count;
    private volatile long bytes;

    public Hints(Surroundings here, LocalObjects objects, Lane lane) {
        this.here = here;
        this.objects = objects;
        this.lane = lane;
        this.uncounted = Hint.rangeOf(lane);
    }

    /** How many hints there were at the last tick. For any thread. */
    public int size() {
        return count;
    }

    /** How large they were. For any thread. */
    public long bytes() {
        return bytes;
    }

    /** Whether no hint for a write of this node would be lost if the process ended now. */
    public boolean areDurable() {
        return late.isEmpty() && !writing.anyUpTo(Long.MAX_VALUE, one -> one.asker.equals(here.self));
    }

    /** Called when the clients of a write have their answers. Waits a little longer for those who may still answer. */
    public void onAnswered(long id, Key key, List<NodeId> served) {
        int shard = here.shardOf(key);
        List<NodeId> missing = new ArrayList<>(2);
        for (NodeId replica : here.entry(shard).replicas()) {
            if (replica.equals(here.self) || served.contains(replica)) {
                continue;
            }
            if (here.view().isOpen(replica)
                    || !here.table().fallbacks(shard, replica).isEmpty()) {
                missing.add(replica);
            } else {
                note(replica, key);
            }
        }
        if (!missing.isEmpty()) {
            late.await(id, key, missing, here.nowMs() + PATIENCE_MS);
        }
    }

    private void note(NodeId replica, Key key) {
        if (mailbox(replica).needsHint(key)) {
            keep(new Writing(new Hint(replica, here.wallMs(), here.session(), key, KvObject.ABSENT), here.self, 0));
        }
    }

    /** If the hint cannot be kept, the home gets no answer, and notes the key itself. */
    public void onKeepHint(NodeId home, KeepHint asked) {
        if (here.serves()) {
            keep(new Writing(
                    new Hint(asked.replica(), here.wallMs(), here.session(), asked.key(), asked.object()),
                    home,
                    asked.id()));
        }
    }

    private void keep(Writing wanted) {
        long id = here.nextId();
        Note note = wanted.hint.toNote(lane, id);
        Mailbox mailbox = mailbox(wanted.hint.replica());
        if (here.isDiskFull()
                || sumBytes() + note.sizeBytes() > here.config.repair().hintBytes() / lane.lanes()) {
            mailbox.onDropped(wanted.hint.key());
            return;
        }
        mailbox.onWriting(note);
        writing.put(id, wanted);
        here.emit(new ReplicationEffect.WriteNotes(id, List.of(note)));
    }

    private long sumBytes() {
        long sum = 0;
        for (Mailbox mailbox : mailboxes.values()) {
            sum += mailbox.bytes;
        }
        return sum;
    }

    private Mailbox mailbox(NodeId replica) {
        return mailboxes.computeIfAbsent(replica, first -> new Mailbox(here, objects, lane, replica));
    }

    public void onRingChanged() {
        mailboxes.values().forEach(Mailbox::onRingChanged);
    }

    public void onTick() {
        late.onTick(here.nowMs(), this::note);
        if (!here.hasRing() || !here.serves()) {
            return;
        }
        if (uncounted != null) {
            countOn(uncounted);
        } else if (!mailboxes.isEmpty()) {
            mailboxes.values().forEach(Mailbox::onTick);
            mailboxes.values().removeIf(Mailbox::isEmpty);
            count = mailboxes.values().stream()
                    .mapToInt(mailbox -> mailbox.count)
                    .sum();
            bytes = sumBytes();
        }
    }

    private void countOn(Note.Range range) {
        if (countingId == 0) {
            countingId = here.nextId();
            here.emit(new ReplicationEffect.ReadNotes(countingId, range));
        }
    }

    public void onNotes(OfNotes answer) {
        Writing written = writing.remove(answer.id());
        if (written != null) {
            onWritten(written, answer);
        } else if (answer.id() == countingId) {
            countingId = 0;
            if (answer instanceof NotesRead read) {
                count(read.notes());
            }
        } else {
            mailboxes.values().forEach(mailbox -> mailbox.onNotes(answer));
        }
    }

    private void onWritten(Writing written, OfNotes answer) {
        Mailbox mailbox = mailbox(written.hint.replica());
        mailbox.onWriteEnded();
        if (answer instanceof NotesFailed) {
            mailbox.onDropped(written.hint.key());
        } else if (!written.asker.equals(here.self)) {
            here.send(written.asker, new HintKept(written.askerId, written.hint.replica()));
        }
    }

    private void count(List<Note> page) {
        uncounted = page.isEmpty() ? null : Hint.rangeOf(lane).after(page.getLast());
        for (Note note : page) {
            Hint hint = Hint.of(note);
            if (hint.session() != here.session()) {
                mailbox(hint.replica()).onFound(note);
            }
        }
    }

    public void onHintKept(HintKept kept) {
        late.onServed(kept.replica(), kept.id());
    }

    public void onAck(NodeId from, long id) {
        late.onServed(from, id);
        Mailbox mailbox = mailboxes.get(from);
        if (mailbox != null) {
            mailbox.onAck(id);
        }
    }

    public void onRefused(NodeId from, Refused refused) {
        Mailbox mailbox = mailboxes.get(from);
        if (mailbox != null) {
            mailbox.onRefused(refused);
        }
    }

    /** The present object of a key that the replica lacks is there, and durable. */
    public void onSeen(Look.ForHint look, KvObject object) {
        Mailbox mailbox = mailboxes.get(look.replica());
        if (mailbox != null) {
            mailbox.onSeen(look, object);
        }
    }
}
