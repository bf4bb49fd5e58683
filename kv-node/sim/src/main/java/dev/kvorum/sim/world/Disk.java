package dev.kvorum.sim.world;

import dev.kvorum.core.lane.HashTree;
import dev.kvorum.core.lane.Note;
import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationInput;
import dev.kvorum.core.lane.ReplicationInput.NotesFailed;
import dev.kvorum.core.lane.ReplicationInput.NotesWritten;
import dev.kvorum.core.lane.ReplicationInput.OfNotes;
import dev.kvorum.core.lane.ReplicationInput.Room;
import dev.kvorum.core.lane.state.Horizons;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.sim.engine.Action;
import dev.kvorum.sim.engine.Dice;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SequencedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The disk of one simulated node. Writes wait in a queue of the process, are handed to the operating system several at
 * a time, and are durable once they are synced. A killed process loses its queue. A host that loses power loses
 * everything that was not synced.
 */
public final class Disk {

    /** A write to the disk that has not finished. */
    @SuppressWarnings("ArrayRecordComponent") // compared by identity only
    record Write(Loop asker, long storeId, Key key, byte[] object, Durability durability, long hashChange) {}

    /** The faults that this disk has at the moment. */
    static final class Ailments {
        int slowness = 1;
        Room room = Room.AMPLE;
        int failedReadPerMille;
        boolean nextSyncFails;
        boolean broken;
    }

    final Ailments ailments = new Ailments();

    final Notes notes;
    private final Node node;
    private final DiskSettings settings;
    private final Dice dice;
    private final ArrayDeque<Write> queue = new ArrayDeque<>();

    /** Writes that have failed, of which the lanes have yet to hear. */
    private final ArrayDeque<Write> failed = new ArrayDeque<>();

    /** Writes that can be read already, of which the lanes have yet to hear. */
    private final ArrayDeque<Write> written = new ArrayDeque<>();

    /** The writes of notes that wait for the next batch. */
    private final List<Action> queuedNotes = new ArrayList<>();

    /** Begins the deferred writes of notes. */
    private final List<Action> deferredNotes = new ArrayList<>();

    /** So many writes at the end of the queue are deferred. */
    private int deferredWrites;

    /** How often a deferral has ended. */
    private long deferrals;

    private final ArrayDeque<Write> unsynced = new ArrayDeque<>();
    private final Contents visible = new Contents();
    private final TreeMap<Key, byte[]> durable = new TreeMap<>(Key.STORE_ORDER);
    private boolean busy;
    private @Nullable Action surprise;

    Disk(Node node, DiskSettings settings, Dice dice) {
        this.node = node;
        this.settings = settings;
        this.dice = dice;
        this.notes = new Notes(node, this, 4 * settings.pageObjects());
    }

    /** Everything that can be read from the disk now, synced or not, in the order of keys on disk. */
    public SequencedMap<Key, byte[]> contents() {
        return Collections.unmodifiableSequencedMap(visible.objects);
    }

    /** Whether this disk durably holds the write as a staged one. */
    public boolean hasStaged(Key key, KvObject object) {
        return notes.has(Note.Range.staged(SlotRange.ofSlot(key.slot())), object.encode());
    }

    /** Whether this disk has ever durably held this object as a hint. */
    public boolean hasHadHint(KvObject object) {
        return notes.hasHad(object.encode());
    }

    /**
     * For each shard, the highest horizon that the node has ever tried to write to this disk. Keys that were deleted or
     * expired before that time may have been removed.
     */
    public Horizons horizons() {
        return notes.highest;
    }

    public boolean hasHints() {
        return notes.has(Note.Range.of(Note.HINT));
    }

    public boolean hasStagedWrites(SlotRange slots) {
        return notes.has(Note.Range.staged(slots));
    }

    /** Whether these slots hold no object, and no write of them is queued. */
    boolean isEmpty(SlotRange slots) {
        return visible.of(slots).isEmpty()
                && queue.stream().noneMatch(write -> slots.contains(write.key().slot()));
    }

    /** Adds an object of a table file. It is durable at once, and syncs no other write. */
    void ingest(Key key, byte[] object) {
        visible.put(key, object, HashTree.hashOf(key, KvObject.decode(object)));
        durable.put(key, object);
    }

    public Contents visible() {
        return visible;
    }

    byte @Nullable [] read(Key key) {
        return visible.objects.get(key);
    }

    /** The object that a read of the key finds now. */
    public KvObject object(Key key) {
        byte[] stored = read(key);
        return stored == null ? KvObject.ABSENT : KvObject.decode(stored);
    }

    /** The object that the key will have when all queued writes are done. */
    public KvObject newest(Key key) {
        byte[] newest = read(key);
        for (Write write : unwritten()) {
            newest = write.key().equals(key) ? write.object() : newest;
        }
        return newest == null ? KvObject.ABSENT : KvObject.decode(newest);
    }

    /** The keys for which {@link #newest} may have an object. */
    SortedSet<Key> newestKeys() {
        SortedSet<Key> keys = new TreeSet<>(visible.objects.keySet());
        unwritten().forEach(write -> keys.add(write.key()));
        return keys;
    }

    /** The hash that these slots will have when all queued writes are done. */
    public long newestHash(SlotRange slots) {
        long hash = visible.tree().hash(slots);
        for (Write write : unwritten()) {
            hash ^= slots.contains(write.key().slot()) ? write.hashChange() : 0;
        }
        return hash;
    }

    /** Whether a lane still waits to hear of a write of this key. */
    public boolean isWriting(Key key) {
        return Stream.concat(written.stream(), unwritten().stream())
                .anyMatch(write -> write.key().equals(key));
    }

    /** The writes that the lanes count on, but that cannot be read. */
    private List<Write> unwritten() {
        return Stream.concat(failed.stream(), queue.stream()).toList();
    }

    /**
     * Whether this version of the key, or a later one that includes it, is synced and would survive a power failure.
     */
    public boolean isDurable(Key key, KvObject object) {
        byte[] stored = durable.get(key);
        return stored != null && KvObject.decode(stored).version().covers(object.version());
    }

    /** One page of a scan: the next keys after {@code after} whose slot is in the given range. */
    List<Key> page(int firstSlot, int lastSlot, @Nullable Key after) {
        List<Key> page = new ArrayList<>();
        for (Key key : (after == null ? visible.objects : visible.objects.tailMap(after, false)).keySet()) {
            if (key.slot() > lastSlot || page.size() == settings.pageObjects()) {
                break;
            }
            if (key.slot() >= firstSlot) {
                page.add(key);
            }
        }
        return page;
    }

    boolean isLastPage(List<Key> page) {
        return page.size() < settings.pageObjects();
    }

    public long readUs() {
        long us = dice.chance(settings.slowReadPerMille()) ? dice.between(50L, 3_000L) * ailments.slowness : 0;
        return node.handicap().accessUs(Handicap.Kind.READS, us);
    }

    public boolean failsRead() {
        return dice.chance(ailments.failedReadPerMille);
    }

    // ---- faults

    /** Makes each sync and read slower by this factor; 1 is a healthy disk. */
    public void slow(int factor) {
        ailments.slowness = factor;
    }

    /** Makes this share of all reads fail from now on. */
    public void failReads(int perMille) {
        ailments.failedReadPerMille = perMille;
    }

    /** Makes the disk full, with some or none of its reserve left. The process notices that a little later. */
    public void fill() {
        // The kept seeds of planted bugs rely on a disk that fails all writes.
        boolean hasNoBug = node.world().settings().flaws().equals(WorldSettings.Flaws.NONE);
        ailments.room = hasNoBug ? dice.pick(List.of(Room.RESERVE, Room.LOW, Room.NONE, Room.NONE)) : Room.NONE;
        node.later(dice.between(0L, 300_000L), this::tellProcess);
    }

    public void free() {
        ailments.room = Room.AMPLE;
        node.later(0, this::tellProcess);
    }

    private void tellProcess() {
        node.tell(
                ailments.room != Room.AMPLE
                        ? new ReplicationInput.DiskFull(ailments.room)
                        : new ReplicationInput.DiskFreed());
    }

    public void failNextSync() {
        ailments.nextSyncFails = true;
    }

    /** Ends all slowness and failed reads, and cancels faults that were to happen later. */
    public void heal() {
        ailments.slowness = 1;
        ailments.failedReadPerMille = 0;
        ailments.nextSyncFails = false;
        surprise = null;
    }

    /**
     * Runs the action in the middle of the next sync, for example to kill the process then. Only the last action that
     * was set is run.
     */
    public void surprise(Action action) {
        surprise = action;
    }

    // ---- the committer

    void submit(Write write) {
        if (failed.stream().anyMatch(former -> former.key().equals(write.key()))) {
            failed.add(write);
            return;
        }
        queue.add(write);
        if (node.has(ShellFlaw.STORED_BEFORE_SYNC)) {
            node.later(10, () -> write.asker().step(new ReplicationInput.Stored(write.storeId())));
        }
        if (write.durability() == Durability.DEFERRED) {
            beginDeferral();
            deferredWrites++;
        } else {
            endDeferral();
            wake();
        }
    }

    /** Runs the action when the next other write comes, or after a while. */
    void defer(Action writeNotes) {
        beginDeferral();
        deferredNotes.add(writeNotes);
    }

    private void beginDeferral() {
        if (deferredWrites == 0 && deferredNotes.isEmpty()) {
            long former = deferrals;
            node.later(Durability.DEFERRED_MS * 1_000L, () -> {
                if (deferrals == former) {
                    endDeferral();
                }
            });
        }
    }

    void endDeferral() {
        if (deferredWrites > 0) {
            wake();
        }
        deferredNotes.forEach(Action::run);
        forgetDeferral();
    }

    private void forgetDeferral() {
        deferredNotes.clear();
        deferredWrites = 0;
        deferrals++;
    }

    /** Runs the action when the next batch is synced. Only for a steady world, whose disks do not fail. */
    void shareNextSync(Action then) {
        queuedNotes.add(then);
        wake();
    }

    private void wake() {
        if (!busy) {
            busy = true;
            node.later(dice.between(5L, 50L), this::commit);
        }
    }

    /**
     * Deletes all objects and staged writes in a range of slots, as a node does when a shard has moved away. The
     * deletion is durable with the next sync. It fails at random now and then.
     */
    void drop(ReplicationEffect.Drop drop, Consumer<OfNotes> out) {
        if (ailments.broken || dice.chance(20)) {
            node.later(50, () -> out.accept(new NotesFailed(drop.id())));
            return;
        }
        for (Key key : List.copyOf(visible.objects.keySet())) {
            if (drop.slots().contains(key.slot())) {
                visible.objects.remove(key);
                unsynced.add(new Write(node.loop(0), drop.id(), key, KvObject.ABSENT.encode(), Durability.FSYNC, 0));
            }
        }
        visible.rehash(drop.slots());
        notes.delete(Note.Range.staged(drop.slots()));
        node.later(syncUs(), () -> {
            sync();
            out.accept(new NotesWritten(drop.id()));
        });
    }

    private void commit() {
        if (queue.size() <= deferredWrites && queuedNotes.isEmpty()) {
            busy = false;
            return;
        }
        endDeferral();
        List<Write> batch = new ArrayList<>(queue);
        queue.clear();
        List<Action> ofNotes = List.copyOf(queuedNotes);
        queuedNotes.clear();
        if (ailments.room == Room.NONE || ailments.broken) {
            failed.addAll(batch);
            node.later(50, this::finish);
            return;
        }
        if (node.has(ShellFlaw.STORES_OUT_OF_ORDER)) {
            Collections.reverse(batch);
        }
        batch.forEach(this::write);
        written.addAll(batch);
        boolean sync = !ofNotes.isEmpty() || batch.stream().anyMatch(write -> write.durability() != Durability.OS);
        long tookUs = sync ? syncUs() : 20;
        ofNotes.forEach(then -> node.later(tookUs, then));
        node.later(tookUs, () -> onWritten(batch, sync));
        if (sync && surprise != null) {
            node.world().schedule().after(dice.between(0L, tookUs), surprise);
            surprise = null;
        }
    }

    long syncUs() {
        long us = dice.between((long) settings.syncLeastUs(), settings.syncMostUs()) * ailments.slowness;
        return node.handicap().accessUs(Handicap.Kind.SYNCS, us);
    }

    private void write(Write write) {
        visible.put(write.key(), write.object(), write.hashChange());
        unsynced.add(write);
    }

    private void onWritten(List<Write> batch, boolean sync) {
        if (sync && ailments.nextSyncFails) {
            ailments.nextSyncFails = false;
            ailments.broken = true;
            keepSome(batch);
            failed.addAll(batch);
            failed.addAll(queue);
            written.clear();
            queue.clear();
            finish();
            node.onFailedSync();
            return;
        }
        if (sync) {
            sync();
            node.world().witness().onBatchSynced();
        }
        finish();
    }

    private void finish() {
        for (Write write = written.poll(); write != null; write = written.poll()) {
            write.asker().step(new ReplicationInput.Stored(write.storeId()));
        }
        for (Write write = failed.poll(); write != null; write = failed.poll()) {
            if (node.has(ShellFlaw.FAILED_STORE_IS_STORED)) {
                write.asker().step(new ReplicationInput.Stored(write.storeId()));
            } else {
                write.asker().step(new ReplicationInput.StoreFailed(write.storeId()));
            }
        }
        commit();
    }

    /**
     * Simulates a failed sync, after which any part of the batch may be on the disk: a random half of its writes is
     * lost. Earlier writes stay in the kernel's cache.
     */
    private void keepSome(List<Write> batch) {
        List<Write> lost = batch.stream().filter(write -> dice.chance(500)).toList();
        unsynced.removeAll(lost);
        showAllBut(batch);
    }

    /**
     * Makes all writes readable except the given ones, whose sync has failed. This mimics RocksDB, which shows a write
     * only after its log was synced, so such writes appear only after a restart.
     */
    private void showAllBut(List<Write> hidden) {
        TreeMap<Key, byte[]> kept = new TreeMap<>(durable);
        unsynced.stream()
                .filter(write -> !hidden.contains(write))
                .forEach(write -> kept.put(write.key(), write.object()));
        visible.become(kept);
    }

    /**
     * Called when a new process opens the disk. The process first syncs the writes that its predecessor left in the
     * kernel's cache. Otherwise a power failure could undo a write that a client has read. If a sync had failed before,
     * the disk accepts writes again.
     */
    void onOpened() {
        if (ailments.broken) {
            showAllBut(List.of());
        }
        ailments.broken = false;
        if (!node.has(ShellFlaw.OPENED_WITHOUT_SYNC)) {
            sync();
        }
    }

    void sync() {
        node.authority().volume().onSynced();
        unsynced.forEach(write -> durable.put(write.key(), write.object()));
        unsynced.clear();
    }

    // ---- crashes

    /**
     * Called when the process is killed. Of the writes in its queue, a random number of the first ones had reached the
     * kernel; the others are lost.
     */
    void onKilled() {
        for (int kept = dice.below(queue.size() + 1); kept > 0; kept--) {
            write(queue.removeFirst());
        }
        forgetProcess();
    }

    private void forgetProcess() {
        forgetDeferral();
        queue.clear();
        failed.clear();
        written.clear();
        busy = false;
    }

    /** Called when the host loses power, and with it all writes that were not synced. */
    void onPowerLost() {
        if (!unsynced.isEmpty()) {
            node.world().onDataLost();
        }
        unsynced.clear();
        forgetProcess();
        visible.become(durable);
    }

    /** Called when the host loses power, but a random part of the writes that were not synced survives. */
    void onTorn() {
        for (Write write : unsynced) {
            if (dice.chance(500)) {
                durable.put(write.key(), write.object());
            }
        }
        onPowerLost();
    }

    void wipe() {
        durable.clear();
        notes.wipe();
        node.world().onDataLost();
        onPowerLost();
    }
}
