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
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.lane.state.LocalObjects;
import dev.kvorum.core.lane.state.LocalObjects.Look;
import dev.kvorum.core.lane.state.LongMap;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.version.KvObject;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Hinted handoff: keeps on the disk the writes that a replica has missed, until a {@link Mailbox} has delivered them. A
 * hint for a write that this node coordinated contains only the key, because the node has the object anyway. A hint for
 * a shard that this node does not replicate contains the whole object. Hints are dropped beyond a total size or an age;
 * anti-entropy then repairs their keys.
 */
public final class Hints {
    /** How long the coordinator waits for a late acknowledgement of a write before it stores a hint for the replica. */
    public static final int PATIENCE_MS = 1_000;

    /**
     * A hint that is being written to the disk. If another node asked for it, the answer must carry {@code askerId}.
     */
    private record Writing(Hint hint, NodeId asker, long askerId) {}

    private final LaneState here;
    private final LocalObjects objects;
    private final Lane lane;
    private final LateWrites late = new LateWrites();
    private final TreeMap<NodeId, Mailbox> mailboxes = new TreeMap<>();
    private final LongMap<Writing> writing = new LongMap<>();

    /**
     * After a start, this node scans the hints on its disk to learn their number and size. This is the range of store
     * keys that remains to be scanned; null when the scan is done.
     */
    private Note.@Nullable Range uncounted;

    private long countingId;
    private volatile int count;
    private volatile long bytes;

    public Hints(LaneState here, LocalObjects objects, Lane lane) {
        this.here = here;
        this.objects = objects;
        this.lane = lane;
        this.uncounted = Hint.rangeOf(lane);
    }

    /** The number of hints at the last tick. May be called from any thread. */
    public int size() {
        return count;
    }

    /** The total size of the hints at the last tick. May be called from any thread. */
    public long bytes() {
        return bytes;
    }

    /**
     * Whether every write that this node has answered as coordinator has reached all replicas, or has had its hints
     * written. If so, the process can stop without losing a hint.
     */
    public boolean areDurable() {
        return late.isEmpty() && !writing.anyUpTo(Long.MAX_VALUE, one -> one.asker.equals(here.self));
    }

    /**
     * Called when the client of a write has been answered. Stores a hint for each replica that is not in {@code
     * served}. No hint is needed if, within {@link #PATIENCE_MS}, the replica acknowledges the write or another node
     * confirms a hint for it.
     */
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

    /**
     * Stores a hint at the request of a write's coordinator. If that fails, this node does not answer, and the
     * coordinator stores a hint itself.
     */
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
            mailbox.onNotWritten(written.hint.toNote(lane, answer.id()));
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

    /** Called with the durable local object that was looked up to deliver a hint which contains only the key. */
    public void onSeen(Look.ForHint look, KvObject object) {
        Mailbox mailbox = mailboxes.get(look.replica());
        if (mailbox != null) {
            mailbox.onSeen(look, object);
        }
    }
}
