package dev.kvorum.core.repair;

import dev.kvorum.core.lane.Leading;
import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationInput.Scanned;
import dev.kvorum.core.lane.ReplicationMessage.FetchAnswer;
import dev.kvorum.core.lane.ReplicationMessage.PageAnswer;
import dev.kvorum.core.lane.Standing;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.lane.state.LocalObjects;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.change.Loss;
import dev.kvorum.core.ring.change.Row;
import java.util.TreeMap;
import java.util.function.IntPredicate;

/**
 * Decides which shards of one lane must be copied from other replicas, and reports when they have been. There are three
 * reasons to copy:
 *
 * <ul>
 *   <li><b>Merge.</b> After the kernel restarted, writes that were not synced may be missing. After a recovery by
 *       force, so may shards that the node had deleted. The node copies all shards of which it is a complete replica,
 *       and votes only after that.
 *   <li><b>Rebuild.</b> On a new volume everything is missing. The node copies each of its shards and reports it to the
 *       authority, which then lets the replica serve reads. The copy begins only when no replica works under an earlier
 *       epoch of the shard any more. Otherwise it could miss a write whose quorum still counts an acknowledgement from
 *       the lost volume.
 *   <li><b>Move.</b> When a replica moves to this node, the node copies the shard from the replica that it replaces.
 * </ul>
 */
public final class MissingShards {

    private final LaneState here;
    private final Leading leading;
    final Copies copies;

    /** Whether this node still holds an outdated copy of a shard, into which nothing may be merged. */
    private final IntPredicate hasStray;

    /**
     * Shards that this node has copied in full and reported to the authority, each with its epoch at that time. They
     * are not copied again while the report is processed.
     */
    private final TreeMap<Integer, Long> rebuilt = new TreeMap<>();

    /** Those of them whose report waits for a journal, or for this node to get warmer. */
    private final TreeMap<Integer, Long> unreported = new TreeMap<>();

    private boolean merging;

    /**
     * Whether this lane has merged its shards from other replicas. The node is merging until all its lanes are done.
     * This flag keeps a finished lane from copying again meanwhile.
     */
    private boolean merged;

    MissingShards(LaneState here, LocalObjects objects, WriteBacklog staging, Leading leading, IntPredicate hasStray) {
        this.hasStray = hasStray;
        this.here = here;
        this.leading = leading;
        this.copies = new Copies(here, objects, staging, this::onCopied);
    }

    /**
     * Starts, continues or stops the copying of shards from other replicas. Called when the ring, the live nodes or
     * this node's standing has changed.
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
        // Copy missing shards even while merging. A merge reads from complete replicas, so two merging nodes could
        // otherwise each wait for ever for the other to copy a shard that it lacks.
        if (here.coordinates() && here.hasRing()) {
            here.table().lacking().stream()
                    .filter(shard -> !hasStray.test(shard))
                    .forEach(this::expectRebuild);
        } else if (!merging) {
            copies.clear();
        }
        copies.start();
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
        if (here.lane.owns(shard) && here.isComplete(shard)) {
            copies.add(shard);
        }
    }

    private void expectRebuild(int shard) {
        Row row = here.table().row(shard);
        boolean isSettled = here.table().isSettled(shard);
        boolean isReported = rebuilt.getOrDefault(shard, 0L) == row.epoch();
        if (!isSettled || isReported || row.loss() == Loss.POSSIBLE || copies.has(shard)) {
            return;
        }
        copies.add(shard);
    }

    private void onCopied(int shard) {
        if (here.isComplete(shard)) {
            endIfMerged();
        } else {
            long epoch = here.entry(shard).epoch();
            rebuilt.put(shard, epoch);
            unreported.put(shard, epoch);
            report();
        }
    }

    /** Reports the copied shards that have their journals. Otherwise a voter would lack unpublished writes. */
    void report() {
        for (var next = unreported.firstEntry(); next != null; next = unreported.higherEntry(next.getKey())) {
            int shard = next.getKey();
            if (next.getValue() != here.entry(shard).epoch()) {
                unreported.remove(shard);
            } else if (!leading.lacksJournal(shard) && isAdmitted(shard)) {
                unreported.remove(shard);
                here.emit(new ReplicationEffect.Rebuilt(shard, next.getValue()));
            }
        }
    }

    /** Only a move may wait for the slow start, and only while the shard has all its replicas without it. */
    private boolean isAdmitted(int shard) {
        Row row = here.table().row(shard);
        return row.predecessorOf(here.self) == null
                || here.liveReplicas(shard) < here.ring().factor()
                || here.admitsArrival(shard);
    }

    private void endIfMerged() {
        if (merging && !copies.hasAny(here::isComplete)) {
            merging = false;
            merged = true;
            here.emit(new ReplicationEffect.Merged());
        }
    }

    /**
     * Called when the replicas of a shard have changed. Drops an unfinished copy of the shard, so that it starts again
     * from the replicas that are complete now. If the node is merging, the shard's merge is queued again here, provided
     * the ring still lists its replica as complete. Otherwise the node has left the shard, or {@link #reconsider}
     * copies it as a missing one.
     */
    void onEntryChanged(int shard) {
        if (copies.remove(shard) && merging) {
            expectMerge(shard);
        }
    }

    /**
     * Discards all progress in copying shards. Called when shards were split, or when a bucket's write quorum was
     * lowered. Acknowledged writes may then be on fewer replicas than the copying so far assumed.
     */
    public void startOver() {
        copies.clear();
        merging = false;
    }

    /** Handles objects copied from a replica in the older protocol, used while some node runs an older build. */
    public void onPage(NodeId from, PageAnswer page) {
        Key through = new Scanned(page.id(), page.objects(), page.end()).cursor();
        copies.onAnswer(from, new FetchAnswer(page.id(), page.objects(), through, 0));
    }

    public void onObjectMerged(long id) {
        copies.onObjectMerged(id);
    }

    public void onFailed(long id) {
        copies.onFailed(id);
    }
}
