package dev.kvorum.core.repair;

import dev.kvorum.core.lane.Lane;
import dev.kvorum.core.lane.Note;
import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationEffect.Event;
import dev.kvorum.core.lane.ReplicationInput.NotesWritten;
import dev.kvorum.core.lane.ReplicationInput.OfNotes;
import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.lane.ReplicationMessage.WriteReplica;
import dev.kvorum.core.lane.StreamEffect;
import dev.kvorum.core.lane.state.AfterStore;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.lane.state.LocalObjects;
import dev.kvorum.core.lane.state.LongMap;
import dev.kvorum.core.lane.state.Replica;
import dev.kvorum.core.lane.state.Settling;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Keeps the writes of an incomplete shard out of its range, because a stream can be ingested only into an empty one.
 * Each write becomes a note, without a look-up, and is acknowledged when that is durable. Nobody reads an incomplete
 * replica, so nobody misses these staged writes until they are replayed.
 *
 * <p>A shard is <em>open</em> once its writes take the usual way again, and stays so until its epoch changes. It must
 * be open in every epoch for which the node may have reported a copy, even after a restart. Otherwise the report could
 * make the replica complete while it stages a write, which nothing would replay.
 */
public final class WriteBacklog {

    /** Staged writes of one key do not replace each other. So at this size a shard is replayed, and copied by pages. */
    private static final long MAX_SHARD_BYTES = 256L << 20;

    private record Unsynced(Key key, KvObject object, AfterStore.AckTo ack) {}

    private final LaneState here;
    private final LocalObjects objects;
    private final Replica replica;
    private final long mostLaneBytes;
    private final LongMap<Unsynced> unsynced = new LongMap<>();
    private final LongMap<SlotRange> ingestions = new LongMap<>();
    private final TreeMap<Integer, Long> openEpochs = new TreeMap<>();
    private final TreeMap<Integer, Long> stagedBytes = new TreeMap<>();
    private final TreeMap<Integer, Replay> replays = new TreeMap<>();

    /** The shards that are open, and have no staged write left. */
    private final BitSet replayed = new BitSet();

    /** The sum of {@link #stagedBytes}. */
    private long laneBytes;

    WriteBacklog(LaneState here, LocalObjects objects, Replica replica, Lane lane) {
        this.here = here;
        this.objects = objects;
        this.replica = replica;
        this.mostLaneBytes = here.config.repair().stagedBytes() / lane.lanes();
    }

    /** The note of the kind {@link Note#OPEN} that keeps the shard open in its present epoch after a restart. */
    Note openNote(int shard) {
        return new Note(
                new WireWriter().putByte(Note.OPEN).putShort(shard).toBytes(),
                new WireWriter().putLong(here.entry(shard).epoch()).toBytes());
    }

    /** Loads a note of the kind {@link Note#OPEN} at the start of the process. */
    public void restore(Note note) {
        openEpochs.put(
                new WireReader(note.name(), 1, Short.BYTES).getShort(), new WireReader(note.content()).getLong());
    }

    /** Whether the writes of the shard are staged. */
    boolean stages(int shard) {
        return here.table().has(Feature.STREAMS)
                && !here.isComplete(shard)
                && here.entry(shard).epoch() > openEpochs.getOrDefault(shard, 0L);
    }

    private void open(int shard) {
        openEpochs.merge(shard, here.entry(shard).epoch(), Math::max);
    }

    // ---- writes

    /** Takes a write of a shard in which this node is not complete. */
    public void onWrite(NodeId from, WriteReplica write) {
        int shard = here.shardOf(write.key());
        if (!stages(shard)) {
            // Also while the feature is off: if it came on, a stream could be ingested before this write is stored.
            open(shard);
            replica.onWrite(from, write);
        } else if (replica.takes(from, write)) {
            stage(write, new AfterStore.AckTo(from, write.id(), shard, write.epoch()));
        }
    }

    private void stage(WriteReplica write, AfterStore.AckTo ack) {
        long id = here.nextId();
        Note note = Replay.note(new StoredObject(write.key(), write.object()), here.session(), id);
        unsynced.put(id, new Unsynced(write.key(), write.object(), ack));
        here.trace(Event.WRITE_STAGED, ack.shard());
        here.emit(new ReplicationEffect.WriteNotes(id, List.of(note)));
        count(ack.shard(), note.sizeBytes());
    }

    /** Replays a shard while there is room for that. A full disk would refuse both the replay and the stream. */
    private void count(int shard, long bytes) {
        laneBytes += bytes;
        if (stagedBytes.merge(shard, bytes, Long::sum) > MAX_SHARD_BYTES || laneBytes > mostLaneBytes) {
            stagedBytes.entrySet().stream()
                    .max(Map.Entry.comparingByValue())
                    .map(Map.Entry::getKey)
                    .filter(largest -> !isIngesting(largest))
                    .ifPresent(this::replay);
        }
    }

    private void uncount(int shard) {
        laneBytes -= Objects.requireNonNullElse(stagedBytes.remove(shard), 0L);
    }

    void onNotes(OfNotes answer) {
        Unsynced write = unsynced.remove(answer.id());
        if (write != null && answer instanceof NotesWritten) {
            here.recorder.copy(write.ack.node(), write.key, write.object);
            replica.onDurable(write.ack);
        } else if (write != null) {
            replica.onNotDurable(write.ack);
        }
        replays.values().forEach(replay -> replay.onNotes(answer));
        goOn();
    }

    /** Whether a staged write or an ingestion from before the round is still on its way to the disk. */
    public boolean hasAny(Settling.Round round, long lastId) {
        IntPredicate concerns = slot -> round.concerns(here.ring().shardOf(slot));
        return unsynced.anyUpTo(lastId, write -> concerns.test(write.key.slot()))
                || ingestions.anyUpTo(
                        lastId,
                        slots -> IntStream.range(slots.first(), slots.end()).anyMatch(concerns));
    }

    // ---- ingestion

    void ingest(long streamId, SlotRange slots) {
        ingestions.put(streamId, slots);
        here.hashes.suspend(streamId, slots);
        here.emit(new StreamEffect.Ingest(streamId));
    }

    void onStreamEnded(long streamId) {
        ingestions.remove(streamId);
        here.hashes.resume(streamId);
    }

    /** Whether files may enter the shard's range at any moment. That can outlast the copy that pulled them. */
    boolean isIngesting(int shard) {
        int first = here.ring().firstSlot(shard);
        return ingestions.anyUpTo(Long.MAX_VALUE, slots -> slots.contains(first));
    }

    // ---- replay

    /**
     * Opens the shard and begins to replay its staged writes, unless that has happened. Returns true once they are all
     * merged and their notes deleted. Must not be called during an ingestion of the shard.
     */
    public boolean replay(int shard) {
        if (!replayed.get(shard) && !replays.containsKey(shard)) {
            uncount(shard);
            open(shard);
            replays.put(shard, new Replay(here, objects, SlotRange.of(here.ring(), shard)));
            goOn();
        }
        return replayed.get(shard);
    }

    /** Lets each replay read on when it is due, and no staged write of its shard may still appear behind it. */
    void goOn() {
        if (replays.isEmpty()) {
            return;
        }
        replays.forEach((shard, replay) -> {
            if (replay.isDue() && !unsynced.anyUpTo(Long.MAX_VALUE, write -> replay.slots.contains(write.key.slot()))) {
                replay.read();
            }
            replayed.set(shard, replay.isDone());
        });
        replays.values().removeIf(Replay::isDone);
    }

    void onMerged(long id) {
        replays.values().forEach(replay -> replay.onMerged(id));
    }

    void onFailed(long id) {
        replays.values().forEach(replay -> replay.onFailed(id));
    }

    void onEntryChanged(int shard) {
        replays.remove(shard);
        replayed.clear(shard);
        if (!here.entry(shard).isReplica(here.self)) {
            uncount(shard);
        }
    }
}
