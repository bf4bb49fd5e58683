package dev.kvorum.core.handoff;

import dev.kvorum.core.lane.Lane;
import dev.kvorum.core.lane.Note;
import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationEffect.Event;
import dev.kvorum.core.lane.ReplicationInput.NotesFailed;
import dev.kvorum.core.lane.ReplicationInput.NotesRead;
import dev.kvorum.core.lane.ReplicationInput.NotesWritten;
import dev.kvorum.core.lane.ReplicationInput.OfNotes;
import dev.kvorum.core.lane.ReplicationMessage.HandOver;
import dev.kvorum.core.lane.ReplicationMessage.HintsDropped;
import dev.kvorum.core.lane.ReplicationMessage.Refused;
import dev.kvorum.core.lane.ReplicationMessage.WriteReplica;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.lane.state.LocalObjects;
import dev.kvorum.core.lane.state.LocalObjects.Look;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.change.Row;
import dev.kvorum.core.version.KvObject;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;

/**
 * Delivers the hints for one replica: reads a page of them from the disk, sends them, and deletes those that were
 * acknowledged. The others are sent again later. While the replica is unreachable, this class only deletes obsolete
 * hints.
 */
final class Mailbox {
    private static final int ANSWER_MS = 3_000;
    private static final int RETRY_MS = 500;
    private static final int MAX_NOTED = 4_096;

    private static final int MAX_NOTED_BYTES = 256 << 10;

    /** In a bucket with large values, no further object is looked up while so many bytes are unanswered. */
    private static final int MAX_UNANSWERED_BYTES = 1 << 20;

    private enum Phase {
        RESTING,
        READING,
        SENDING,
        DELETING
    }

    private final LaneState here;
    private final LocalObjects objects;
    private final NodeId replica;
    private final Note.Range all;

    /**
     * Keys that already have a hint on the disk that names only the key. Delivery sends the key's newest local object,
     * so one such hint covers any number of missed writes.
     */
    private final Set<Key> noted = new HashSet<>();

    /**
     * Shards for which hints were dropped. When the replica is reachable again, it is told to run anti-entropy on them
     * first.
     */
    private final BitSet dirty = new BitSet();

    private final TreeMap<Long, Note> sent = new TreeMap<>();
    private final List<Note> done = new ArrayList<>();

    /** The look-ups of this page that may find megabytes, and so run one at a time. */
    private final ArrayDeque<Look.ForHint> unlooked = new ArrayDeque<>();

    /** The look-up among them that is running; 0 if none is. */
    private long lookId;

    /** What they have sent since the replica last had answered everything. */
    private long unansweredBytes;

    private Note.Range left;
    private Phase phase = Phase.RESTING;
    private long storeId;
    private long begunMs;
    private long untilMs;
    private long oldestExpiresMs;
    private long pageBytes;

    /** False once a read has found no hints for the replica on the disk, until another one is written. */
    private boolean mayHaveMore = true;

    private int writing;
    private int notedBytes;
    int count;
    long bytes;

    Mailbox(LaneState here, LocalObjects objects, Lane lane, NodeId replica) {
        this.here = here;
        this.objects = objects;
        this.replica = replica;
        this.all = Hint.rangeOf(lane, replica);
        this.left = all;
    }

    boolean isEmpty() {
        return phase == Phase.RESTING && !mayHaveMore && writing == 0 && dirty.isEmpty();
    }

    /** Returns false if this key is known to have an undelivered hint. Otherwise remembers that it gets one now. */
    boolean needsHint(Key key) {
        if (noted.size() >= MAX_NOTED || notedBytes >= MAX_NOTED_BYTES) {
            forgetNoted();
        }
        boolean isNew = noted.add(key);
        notedBytes += isNew ? key.bytes().length : 0;
        return isNew;
    }

    private void forgetNoted() {
        noted.clear();
        notedBytes = 0;
    }

    void onFound(Note note) {
        count++;
        bytes += note.sizeBytes();
    }

    void onWriting(Note note) {
        onFound(note);
        writing++;
    }

    void onWriteEnded() {
        writing--;
        mayHaveMore = true;
    }

    void onNotWritten(Note note) {
        count = Math.max(0, count - 1);
        bytes = Math.max(0, bytes - note.sizeBytes());
    }

    void onDropped(Key key) {
        noted.remove(key);
        dirty.set(here.shardOf(key));
        here.trace(Event.HINT_DROPPED, here.shardOf(key));
    }

    /**
     * Makes the next timer tick read the hints, even if their replica is unreachable. Hints for shards that it no
     * longer holds are then deleted, to free their space.
     */
    void onRingChanged() {
        oldestExpiresMs = 0;
    }

    void onTick() {
        if (here.view().isLive(replica) && phase == Phase.RESTING && here.nowMs() >= untilMs && !dirty.isEmpty()) {
            tellDirty();
        }
        if (here.nowMs() < untilMs) {
            return;
        }
        boolean hasWork = mayHaveMore && (here.view().isLive(replica) || here.wallMs() >= oldestExpiresMs);
        if (phase == Phase.SENDING) {
            endPage();
        } else if (phase == Phase.RESTING && hasWork && here.throttle.isOpen(here.nowMs())) {
            readPage();
        }
    }

    private void tellDirty() {
        if (here.table().has(Feature.FALLBACKS)) {
            dirty.stream().forEach(shard -> here.send(replica, new HintsDropped(here.nextId(), shard)));
        }
        dirty.clear();
    }

    private void readPage() {
        mayHaveMore = !left.equals(all);
        phase = Phase.READING;
        begunMs = here.nowMs();
        storeId = here.nextId();
        here.emit(new ReplicationEffect.ReadNotes(storeId, left));
    }

    void onNotes(OfNotes answer) {
        if (answer.id() != storeId) {
            return;
        }
        switch (answer) {
            case NotesRead read -> onPage(read.notes());
            case NotesWritten ignored -> onDeleted();
            case NotesFailed ignored -> {
                mayHaveMore = true;
                done.clear();
                endPass();
            }
        }
    }

    private void onPage(List<Note> notes) {
        if (notes.isEmpty()) {
            endPass();
            return;
        }
        forgetNoted();
        mayHaveMore = true;
        left = here.view().isLive(replica) ? left.after(notes.getLast()) : all;
        oldestExpiresMs = expiresMs(Hint.of(notes.getFirst()));
        pageBytes = notes.stream().mapToLong(Note::sizeBytes).sum();
        phase = Phase.SENDING;
        untilMs = here.nowMs() + ANSWER_MS;
        notes.forEach(this::handOver);
        lookOn();
        if (sent.isEmpty()) {
            endPage();
        }
    }

    private long expiresMs(Hint hint) {
        return hint.createdMs() + here.config.repair().hintMs();
    }

    private void handOver(Note note) {
        Hint hint = Hint.of(note);
        Row row = here.table().row(here.shardOf(hint.key()));
        if (!row.entry().isReplica(replica)) {
            // Delete the hint: its node no longer holds the shard, and the new replica copies all data anyway.
            done.add(note);
        } else if (here.wallMs() >= expiresMs(hint)) {
            onDropped(hint.key());
            done.add(note);
        } else if (here.view().isLive(replica) && row.isComplete(replica)) {
            long id = here.nextId();
            sent.put(id, note);
            if (hint.object().isAbsent() && here.table().mayBeLarge(hint.key())) {
                unlooked.add(new Look.ForHint(replica, id, hint.key()));
            } else if (hint.object().isAbsent()) {
                objects.look(new Look.ForHint(replica, id, hint.key()));
            } else {
                here.send(replica, new HandOver(write(id, hint.key(), hint.object())));
            }
        }
    }

    void onSeen(Look.ForHint look, KvObject object) {
        if (object.isAbsent()) {
            onAck(look.id());
        } else if (here.serves() && sent.containsKey(look.id())) {
            here.send(replica, write(look.id(), look.key(), object));
        }
        if (look.id() == lookId) {
            lookId = 0;
            unansweredBytes += object.valueBytes();
            lookOn();
        }
    }

    private void lookOn() {
        if (sent.size() == unlooked.size()) {
            unansweredBytes = 0;
        }
        if (lookId == 0 && !unlooked.isEmpty() && unansweredBytes < MAX_UNANSWERED_BYTES) {
            Look.ForHint look = unlooked.remove();
            lookId = look.id();
            untilMs = here.nowMs() + ANSWER_MS;
            objects.look(look);
        }
    }

    private WriteReplica write(long id, Key key, KvObject object) {
        int shard = here.shardOf(key);
        here.trace(Event.HINT_SENT, shard);
        pageBytes += object.sizeBytes();
        return new WriteReplica(id, here.entry(shard).epoch(), key, object, Durability.FSYNC, ANSWER_MS);
    }

    void onAck(long id) {
        Note note = sent.get(id);
        if (note != null) {
            done.add(note);
            onAnswered(id);
        }
    }

    void onRefused(Refused refused) {
        Note note = sent.get(refused.id());
        if (note != null
                && (refused.reason() == Refused.Reason.BEFORE_HORIZON
                        || refused.reason() == Refused.Reason.TOO_LARGE)) {
            onDropped(Hint.of(note).key());
            done.add(note);
        }
        onAnswered(refused.id());
    }

    private void onAnswered(long id) {
        if (sent.remove(id) != null && sent.isEmpty()) {
            endPage();
        } else {
            lookOn();
        }
    }

    private void endPage() {
        sent.clear();
        unlooked.clear();
        lookId = 0;
        here.throttle.spend(pageBytes, begunMs, here.nowMs());
        untilMs = here.nowMs() + (done.isEmpty() ? RETRY_MS : 0);
        phase = done.isEmpty() ? Phase.RESTING : Phase.DELETING;
        if (!done.isEmpty()) {
            storeId = here.nextId();
            here.emit(new ReplicationEffect.WriteNotes(
                    storeId, done.stream().map(Note::deleted).toList()));
        }
    }

    private void onDeleted() {
        oldestExpiresMs = 0;
        count = Math.max(0, count - done.size());
        bytes = Math.max(0, bytes - done.stream().mapToLong(Note::sizeBytes).sum());
        done.clear();
        phase = Phase.RESTING;
    }

    private void endPass() {
        left = all;
        phase = Phase.RESTING;
        untilMs = here.nowMs() + RETRY_MS;
    }
}
