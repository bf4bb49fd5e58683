package dev.kvorum.server.volume;

import dev.kvorum.core.authority.state.ShardState;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.ring.Slots;
import dev.kvorum.core.ring.change.Row;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.door.NodeView;
import dev.kvorum.server.thread.Clock;
import dev.kvorum.storage.NodeStorage;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Frees the disk space of shards that have moved to other nodes. It finds them in the current ring and keeps no list of
 * its own, so a restart cannot make it miss one. Blocks; used by one worker thread at a time.
 */
final class DroppedShards {
    private static final Logger LOG = LoggerFactory.getLogger(DroppedShards.class);
    private static final long LOOK_MS = 1_000;
    private static final long AFTER_FAILURE_MS = 30_000;

    /**
     * While shards are being moved away, their space is freed at most this often. Many shards share the same RocksDB
     * table files, so it is cheaper to compact them together.
     */
    private static final long GATHER_MS = 60_000;

    /** The same while moves yield to clients. A compaction cannot yield, and takes more CPU time than the moves. */
    private static final long YIELDING_GATHER_MS = 600_000;

    private final NodeStorage store;
    private final NodeView node;
    private final BooleanSupplier hasClients;
    private List<ShardState> handled = List.of();
    private long handledMs = Clock.nowMs();

    DroppedShards(NodeStorage store, NodeView node, BooleanSupplier hasClients) {
        this.store = store;
        this.node = node;
        this.hasClients = hasClients;
    }

    /**
     * Frees the disk space of shards that have moved away, if that is due. Returns the milliseconds to wait before the
     * next call.
     */
    long look() {
        CurrentRing founded = node.founded();
        if (founded == null
                || founded.state().history().changes().isEmpty()
                || founded.state().shards().equals(handled)) {
            handledMs = Clock.nowMs();
            return LOOK_MS;
        }
        var history = founded.state().history();
        long gatherMs = history.yielding().isEmpty() || !hasAmpleRoom() ? GATHER_MS : YIELDING_GATHER_MS;
        boolean gathers = history.running() != null && Clock.nowMs() - handledMs < gatherMs;
        return gathers && !store.full() ? LOOK_MS : reclaim(founded);
    }

    /** With less, the dead shards could fill the volume, or make the operator enlarge it for good. */
    private boolean hasAmpleRoom() {
        var metrics = store.metrics();
        return metrics.freeBytes() - metrics.reserveBytes() > metrics.tableBytes();
    }

    private long reclaim(CurrentRing founded) {
        try {
            store.upkeep().reclaim(foreign(founded), this::rest);
        } catch (InterruptedIOException stopping) {
            return AFTER_FAILURE_MS;
        } catch (IOException failed) {
            LOG.warn("the space of shards that have moved away is not free yet: {}", failed.getMessage());
            return AFTER_FAILURE_MS;
        }
        handled = founded.state().shards();
        handledMs = Clock.nowMs();
        return LOOK_MS;
    }

    /** Beside clients, the node compacts only for a fifth of the time, unless it needs the space. */
    private void rest(Duration compacted) throws InterruptedIOException {
        long endMs = Clock.nowMs() + VolumeWatch.REST_FACTOR * compacted.toMillis();
        try {
            while (Clock.nowMs() < endMs && hasClients.getAsBoolean() && hasAmpleRoom() && !store.full()) {
                Thread.sleep(Math.clamp(endMs - Clock.nowMs(), 0, LOOK_MS));
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the node is stopping");
        }
    }

    /** The ranges of slots whose data this node does not hold. Adjacent ranges are merged. */
    private List<SlotRange> foreign(CurrentRing founded) {
        NodeId self = store.identity().nodeId();
        List<SlotRange> ranges = new ArrayList<>();
        int width = Slots.COUNT / founded.ring().shards();
        for (int slot = 0; slot < Slots.COUNT; slot += width) {
            Row row = founded.rowOf(slot);
            if (!row.entry().isReplica(self) && !row.isLeftBy(self)) {
                int first = !ranges.isEmpty() && ranges.getLast().end() == slot
                        ? ranges.removeLast().first()
                        : slot;
                ranges.add(new SlotRange(first, slot + width));
            }
        }
        return ranges;
    }
}
