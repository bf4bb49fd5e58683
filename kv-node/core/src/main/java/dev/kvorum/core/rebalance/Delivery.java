package dev.kvorum.core.rebalance;

import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationInput.Scanned;
import dev.kvorum.core.lane.ReplicationMessage.HandOver;
import dev.kvorum.core.lane.ReplicationMessage.Refused;
import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.lane.ReplicationMessage.WriteReplica;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.ring.change.Row;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Sends all objects of one stray to the complete replicas of its shard, page by page. They take them like hints, so
 * they refuse a value whose tombstone they may have removed.
 */
final class Delivery {

    private static final int ANSWER_MS = 3_000;

    private record Parcel(NodeId replica, StoredObject stored) {}

    final Row row;
    final SlotRange slots;
    private final LaneState here;
    private final TreeMap<Long, Parcel> unanswered = new TreeMap<>();
    private @Nullable Key after;

    /** The id of the scan in progress, or 0. */
    private long scanId;

    private long scannedMs;
    private long dueMs = Long.MIN_VALUE;
    private boolean isRead;
    private boolean wasRefused;

    Delivery(LaneState here, Row row) {
        this.here = here;
        this.row = row;
        this.slots = SlotRange.of(here.ring(), row.shard());
    }

    /** Whether each replica has stored each object, or refused it for good. */
    boolean isOver() {
        return isRead && unanswered.isEmpty();
    }

    /** Whether a replica has refused an object for good, so that this node may have its only copy. */
    boolean wasRefused() {
        return wasRefused;
    }

    void onTick() {
        if (!unanswered.isEmpty() && here.nowMs() >= dueMs) {
            List<Parcel> again = List.copyOf(unanswered.values());
            unanswered.clear();
            again.forEach(this::send);
        } else if (unanswered.isEmpty() && !isRead && scanId == 0 && mayScan()) {
            scanId = here.nextId();
            scannedMs = here.nowMs();
            here.emit(new ReplicationEffect.Scan(scanId, slots, after));
        }
    }

    private boolean mayScan() {
        return here.nowMs() >= dueMs && here.throttle.isOpen(here.nowMs());
    }

    void onScanned(Scanned page) {
        if (page.scanId() != scanId) {
            return;
        }
        scanId = 0;
        after = page.cursor();
        isRead = after == null;
        here.throttle.spend(
                StoredObject.sizeBytes(page.objects()) * row.complete().size(), scannedMs, here.nowMs());
        for (StoredObject stored : page.objects()) {
            row.complete().forEach(replica -> send(new Parcel(replica, stored)));
        }
    }

    void onScanFailed(long id) {
        if (id == scanId) {
            scanId = 0;
            dueMs = here.nowMs() + ANSWER_MS;
        }
    }

    private void send(Parcel parcel) {
        long id = here.nextId();
        unanswered.put(id, parcel);
        dueMs = here.nowMs() + ANSWER_MS;
        StoredObject stored = parcel.stored();
        here.recorder.recordRepair(stored.key(), stored.object());
        var write = new WriteReplica(id, row.epoch(), stored.key(), stored.object(), Durability.FSYNC, ANSWER_MS);
        here.send(parcel.replica(), new HandOver(write));
    }

    void onAck(long id) {
        if (unanswered.remove(id) != null && unanswered.isEmpty()) {
            dueMs = Long.MIN_VALUE;
        }
    }

    void onRefused(Refused refused) {
        boolean isFinal =
                refused.reason() == Refused.Reason.BEFORE_HORIZON || refused.reason() == Refused.Reason.TOO_LARGE;
        if (isFinal && unanswered.containsKey(refused.id())) {
            wasRefused = true;
            onAck(refused.id());
        }
    }
}
