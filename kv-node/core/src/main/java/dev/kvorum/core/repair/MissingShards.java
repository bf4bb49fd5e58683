package dev.kvorum.core.repair;

import dev.kvorum.core.lane.Lane;
import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationMessage.PageAnswer;
import dev.kvorum.core.lane.Standing;
import dev.kvorum.core.ring.Loss;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.Row;
import dev.kvorum.core.shard.LocalObjects;
import dev.kvorum.core.shard.MachineContext;
import java.util.TreeMap;

/**
 * Decides which shards of this lane (group of shards) must be copied from other replicas, and reports those that have
 * been:
 *
 * <ul>
 *   <li><b>Merge.</b> After the kernel restarted, writes that were not synced may be missing. The node copies all
 *       shards of which it is a complete replica, and votes in reads only after that.
 *   <li><b>Rebuild.</b> On a new volume everything is missing. The node copies the shards of which it is an incomplete
 *       replica. When it has one, it reports that, and the authority (the cluster's Raft group) makes its replica
 *       complete. It begins a shard only when no replica works under an earlier epoch any more. Otherwise a write that
 *       was still being acknowledged by the lost volume could be missing in the copy.
 *   <li><b>Move.</b> The target of a move is an incomplete replica, too. It copies from the replica that it replaces.
 * </ul>
 */
public final class MissingShards {

    private final MachineContext here;
    private final Lane lane;
    final Copies copies;

    /** Shards that were rebuilt and reported, each with the epoch of its entry. */
    private final TreeMap<Integer, Long> rebuilt = new TreeMap<>();

    private boolean merging;

    /**
     * Whether this lane has recovered the unsynced writes that it may have lost. It must not start again while the node
     * waits for its other lanes.
     */
    private boolean merged;

    MissingShards(MachineContext here, LocalObjects objects, Lane lane) {
        this.here = here;
        this.lane = lane;
        this.copies = new Copies(here, objects, this::onCopied);
    }

    /**
     * Starts, continues or stops copying. Called when the node's standing (what it may do with its data), the ring or
     * the reachable nodes changed.
     */
    public void reconsider() {
        boolean mustMerge = here.standing() == Standing.MERGING && here.hasRing();
        merged &= mustMerge;
        if (mustMerge && !merging && !merged) {
            beginMerge();
        }
        if (merging && !mustMerge) {
            merging = false;
            copies.clear();
        }
        // Rebuild even while recovering unsynced writes, or two such nodes could wait for each other for ever.
        if (here.coordinates() && here.hasRing()) {
            here.table().lacking().forEach(this::expectRebuild);
        } else if (!merging) {
            copies.clear();
        }
        copies.openStreams();
        endIfMerged();
    }

    private void beginMerge() {
        merging = true;
        copies.clear();
        for (int shard = 0; shard < here.ring().shards(); shard++) {
            expectMerge(shard);
        }
    }

    private void expectMerge(int shard) {
        if (lane.owns(shard) && here.isComplete(shard) && here.table().copySources(shard) > 0) {
            copies.add(shard);
        }
    }

    private void expectRebuild(int shard) {
        Row row = here.table().row(shard);
        boolean isSettled = here.table().isSettled(shard);
        boolean isReported = rebuilt.getOrDefault(shard, 0L) == row.epoch();
        if (!lane.owns(shard) || !isSettled || isReported || row.loss() == Loss.POSSIBLE || copies.has(shard)) {
            return;
        }
        if (here.table().copySources(shard) > 0) {
            copies.add(shard);
        } else {
            // No replica is left to copy from, and a person has accepted the loss.
            onCopied(shard);
        }
    }

    private void onCopied(int shard) {
        if (here.isComplete(shard)) {
            endIfMerged();
        } else {
            long epoch = here.entry(shard).epoch();
            rebuilt.put(shard, epoch);
            here.emit(new ReplicationEffect.Rebuilt(shard, epoch));
        }
    }

    private void endIfMerged() {
        if (merging && !copies.hasAny(here::isComplete)) {
            merging = false;
            merged = true;
            here.emit(new ReplicationEffect.Merged());
        }
    }

    /**
     * Called when the replicas of a shard have changed. Drops the running transfers of the shard and starts again with
     * the replicas that are complete now. Shards already merged stay merged. If this node is no longer a complete
     * replica, it does not merge the shard.
     */
    void onEntryChanged(int shard) {
        if (copies.remove(shard) && merging) {
            expectMerge(shard);
        }
    }

    /**
     * Called when shards were split, or when a bucket's write level fell. Acknowledged writes may then be on fewer
     * replicas than the copying so far relied on.
     */
    public void startOver() {
        copies.clear();
        merging = false;
    }

    public void onPage(NodeId from, PageAnswer page) {
        copies.onPage(from, page);
    }

    public void onObjectMerged(long streamId) {
        copies.onObjectMerged(streamId);
    }

    public void onFailed(long streamId) {
        copies.onFailed(streamId);
    }

    /** Called from time to time while shards are copied. */
    public void onRetry(long streamId) {
        boolean wasStreaming = copies.onRetry(streamId);
        reconsider();
        if (!wasStreaming) {
            copies.retryIfIdle();
        }
    }
}
