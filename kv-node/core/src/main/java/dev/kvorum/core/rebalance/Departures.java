package dev.kvorum.core.rebalance;

import dev.kvorum.core.lane.Lane;
import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationInput.NotesWritten;
import dev.kvorum.core.lane.ReplicationInput.OfNotes;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.lane.state.Settling;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.ring.change.Row;
import java.util.BitSet;
import java.util.TreeMap;
import java.util.function.LongPredicate;

/**
 * Deletes this node's data of shards that have moved to other nodes, and reports each deletion to the authority. Until
 * that report the shard does not move again, and its replicas keep their tombstones. Otherwise the shard could return
 * to this node, and deleted values that are still stored here would come back.
 */
public final class Departures {

    private static final int RETRY_MS = 500;

    /** After its last report a node may be retired, so it first waits this long for its spilled answers to be read. */
    private static final int MAX_REPLY_WAIT_MS = 300_000;

    private static final class Departure {
        final long epoch;
        /**
         * The work on the shard that was in progress when it left this node. The deletion waits for this work, which
         * might otherwise store a value after the shard's data was deleted.
         */
        final Settling.Round earlierWork;

        final long firstLaterId;
        final long sinceMs;
        long dropId;
        long dueMs = Long.MIN_VALUE;

        Departure(long epoch, Settling.Round earlierWork, long firstLaterId, long sinceMs) {
            this.firstLaterId = firstLaterId;
            this.sinceMs = sinceMs;
            this.epoch = epoch;
            this.earlierWork = earlierWork;
        }
    }

    private final LaneState here;
    private final Settling settling;
    private final Lane lane;
    private final Strays strays;
    private final LongPredicate owesRepliesBefore;
    private final TreeMap<Integer, Departure> departures = new TreeMap<>();
    /**
     * The slots whose data this event loop has deleted since it last took a new actor. If one of these slots moves back
     * to this node, the loop must take a new actor again. Otherwise its next write would claim to include earlier
     * writes that the node no longer has.
     */
    private final BitSet forgotten = new BitSet();

    public Departures(LaneState here, Settling settling, Lane lane, Strays strays, LongPredicate owesRepliesBefore) {
        this.owesRepliesBefore = owesRepliesBefore;
        this.here = here;
        this.settling = settling;
        this.lane = lane;
        this.strays = strays;
    }

    public void onRingChanged() {
        for (int shard = lane.number(); shard < here.ring().shards(); shard += lane.lanes()) {
            Row row = here.table().row(shard);
            Departure known = departures.get(shard);
            if (!row.isLeftBy(here.self)) {
                departures.remove(shard);
            } else if (known == null || known.epoch != row.epoch()) {
                departures.put(shard, new Departure(row.epoch(), settling.watch(shard), here.nextId(), here.nowMs()));
            }
            if (forgotten.get(here.ring().firstSlot(shard)) && row.entry().isReplica(here.self)) {
                // This node deleted the shard when it moved away, and is now made its replica again. The data that it
                // copies from others may lack some of its own earlier writes. A new write under the old actor would
                // claim to include those, so switch to a new one.
                here.renewActor();
                forgotten.clear();
            }
        }
    }

    public void onTick() {
        departures.forEach((shard, departure) -> {
            boolean isDue = here.nowMs() >= departure.dueMs && !strays.has(shard) && !awaitsReaders(departure);
            if (isDue && here.serves() && settling.isOver(departure.earlierWork)) {
                SlotRange slots = SlotRange.of(here.ring(), shard);
                forgotten.set(slots.first(), slots.end());
                departure.dueMs = Long.MAX_VALUE;
                departure.dropId = here.nextId();
                here.hashes.suspend(departure.dropId, slots);
                here.emit(new ReplicationEffect.Drop(departure.dropId, slots));
            }
        });
    }

    private boolean awaitsReaders(Departure departure) {
        return owesRepliesBefore.test(departure.firstLaterId) && here.nowMs() - departure.sinceMs < MAX_REPLY_WAIT_MS;
    }

    public void onStoreAnswer(OfNotes answer) {
        departures.forEach((shard, departure) -> {
            if (departure.dropId == answer.id() && answer instanceof NotesWritten) {
                here.emit(new ReplicationEffect.Rebuilt(shard, departure.epoch));
            } else if (departure.dropId == answer.id()) {
                departure.dueMs = here.nowMs() + RETRY_MS;
            }
        });
    }
}
