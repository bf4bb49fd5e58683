package dev.kvorum.core.lane.state;

import dev.kvorum.core.command.Shrinking;
import dev.kvorum.core.lane.ReplicationInput;
import dev.kvorum.core.lane.ReplicationInput.Room;
import dev.kvorum.core.request.DiskUse;
import dev.kvorum.core.request.Growth;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.change.Row;
import dev.kvorum.core.version.KvObject;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Knows whose disks are full: this node's from the shell, a peer's from its refusals. A full node cannot store the
 * writes that it coordinates, so it gives up its homes, as a node does that warms up.
 *
 * <p>Near the reserve, each compaction takes the free space across the limit and back, and each change of a home makes
 * it read keys from other replicas again. So a node with room waits before it takes its homes back, and waits longer if
 * its disk was full again soon.
 */
public final class FullDisks {
    static final int SHORTEST_WAIT_MS = 5_000;
    static final int LONGEST_WAIT_MS = 160_000;

    /** A disk that had room for this long is treated as if it had never been full. */
    static final int FORGIVEN_AFTER_MS = 600_000;

    /** How long a peer counts as full after its last refusal. A full peer refuses several probes in this time. */
    private static final int BELIEVED_MS = Links.SILENT_MS;

    /** For each lane. The smallest reserve holds this for all lanes of several leaders. */
    private static final int ALLOWANCE_BYTES = 4 << 20;

    private final Allowance allowance = new Allowance();
    private final NodeId self;
    private final TreeMap<NodeId, Long> fullUntilMs = new TreeMap<>();
    private long anyFullUntilMs = Long.MIN_VALUE;
    private Room room = Room.AMPLE;
    private long freedMs = Long.MIN_VALUE / 2;
    private long waitMs;
    private long waitsUntilMs = Long.MIN_VALUE;

    FullDisks(NodeId self) {
        this.self = self;
    }

    public void onRoom(ReplicationInput.OfRoom change, long nowMs) {
        switch (change) {
            case ReplicationInput.DiskFull(Room left) -> onFull(left, nowMs);
            case ReplicationInput.DiskFreed() -> onFreed(nowMs);
        }
    }

    private void onFull(Room left, long nowMs) {
        if (room == Room.AMPLE) {
            boolean again = nowMs - freedMs < FORGIVEN_AFTER_MS;
            waitMs = again ? Math.min(2 * waitMs, LONGEST_WAIT_MS) : SHORTEST_WAIT_MS;
        }
        room = left;
    }

    private void onFreed(long nowMs) {
        if (room != Room.AMPLE) {
            room = Room.AMPLE;
            freedMs = nowMs;
            waitsUntilMs = nowMs + waitMs;
        }
    }

    /**
     * Called when a peer has said that its disk is full. This ends the own wait: if no replica were steady, the first
     * would be the home, and it may be the full one.
     */
    public void onPeerFull(NodeId peer, long nowMs) {
        anyFullUntilMs = nowMs + BELIEVED_MS;
        fullUntilMs.put(peer, anyFullUntilMs);
        waitsUntilMs = Long.MIN_VALUE;
    }

    boolean isOwnFull() {
        return room != Room.AMPLE;
    }

    public boolean isFull(NodeId node, long nowMs) {
        return isAnyFull(nowMs)
                && (node.equals(self) ? isOwnFull() : nowMs < fullUntilMs.getOrDefault(node, Long.MIN_VALUE));
    }

    /** Whether a leader that depends on a full disk may decide such a write. */
    public boolean admits(Growth growth) {
        return growth.use() == DiskUse.READS || (!isExhausted() && allowance.admits(growth, ALLOWANCE_BYTES));
    }

    /** The former object is null if it was not looked up, which a leader always does. */
    public void onStoring(Key key, @Nullable KvObject former, KvObject object, long nowMs) {
        if (!isAnyFull(nowMs)) {
            allowance.reset();
        } else if (former != null && allowance.isInUse()) {
            allowance.onStoring(Shrinking.sizeBytes(key, object) - Shrinking.sizeBytes(key, former));
        }
    }

    /** Whether this node cannot even store a deletion. */
    public boolean isExhausted() {
        return room == Room.NONE;
    }

    /** Whether this node has room for writes that it has missed. Sweeps and backups need them on a full disk too. */
    public boolean mayFetch() {
        return room == Room.AMPLE || room == Room.RESERVE;
    }

    /** Whether a majority of the shard can only be had with a full replica. */
    public boolean blockMajority(Row row, LiveView view, long nowMs) {
        return isAnyFull(nowMs)
                && row.replicas().stream().anyMatch(node -> isFull(node, nowMs))
                && !row.isEnoughToWrite(
                        row.replicas().stream()
                                .filter(node -> !isFull(node, nowMs) && (node.equals(self) || view.isOpen(node)))
                                .toList(),
                        row.majority());
    }

    public boolean isAnyFull(long nowMs) {
        return room != Room.AMPLE || nowMs < anyFullUntilMs;
    }

    /** Whether this node leaves its homes to other replicas, because its disk is full or was so a moment ago. */
    boolean givesUpHomes(long nowMs) {
        return room != Room.AMPLE || nowMs < waitsUntilMs;
    }
}
