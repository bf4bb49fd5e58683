package dev.kvorum.core.removal;

import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationInput.Scanned;
import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.lane.state.AfterStore;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.lane.state.LocalObjects;
import dev.kvorum.core.lane.state.Settling;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.KvObject;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * Removes the keys of deleted buckets from this node's store, one shard at a time. Unlike a sweep it needs no other
 * replica: the bucket's number is never used again, so no client can see a key that comes back.
 *
 * <p>It stores no progress. A shard is searched again after each start, after each change of its row, which includes
 * every deletion and the end of a copy, and when a late write has stored such a key. The stages of a move bring no keys
 * to a complete replica, which therefore searches only at the move's end.
 */
public final class BucketPurge {

    private static final int RETRY_MS = 1_000;
    private static final int NONE = -1;

    private final LaneState here;
    private final LocalObjects objects;
    private final Settling settling;

    /** The shards whose search has begun since they can last have got a key of a deleted bucket. */
    private final BitSet searched = new BitSet();

    private BitSet searchedBuckets = new BitSet();
    private int shard = NONE;

    /** The search waits for this work, or it could miss a key that is still being written. */
    private Settling.@Nullable Round earlierWork;

    private @Nullable Key after;
    private long scanId;
    private int pendingKeys;
    private long pageBytes;
    private long pageBegunMs;
    private long notBeforeMs = Long.MIN_VALUE;

    public BucketPurge(LaneState here, LocalObjects objects, Settling settling) {
        this.here = here;
        this.objects = objects;
        this.settling = settling;
    }

    public void onTick() {
        if (!here.hasRing() || here.table().deletedBuckets().isEmpty() || !here.serves()) {
            return;
        }
        if (scanId != 0 || pendingKeys > 0 || here.nowMs() < notBeforeMs) {
            return;
        }
        if (earlierWork == null) {
            beginNextShard();
        }
        if (earlierWork != null && settling.isOver(earlierWork) && here.throttle.isOpen(here.nowMs())) {
            scanId = here.nextId();
            pageBegunMs = here.nowMs();
            here.emit(new ReplicationEffect.Scan(
                    scanId,
                    SlotRange.of(here.ring(), shard),
                    after,
                    here.table().deletedBuckets(),
                    null,
                    false));
        }
    }

    private void beginNextShard() {
        for (int next = here.lane.number(); next < here.ring().shards(); next += here.lane.lanes()) {
            if (!searched.get(next) && here.isComplete(next)) {
                searched.set(next);
                shard = next;
                after = null;
                earlierWork = settling.watch(next);
                return;
            }
        }
    }

    public void onStoring(Key key, KvObject object) {
        if (here.table().isDeleted(key) && !object.isAbsent()) {
            searched.clear(here.shardOf(key));
        }
    }

    public void onEntryChanged(int changed) {
        if (!searchedBuckets.equals(here.table().deletedBuckets())) {
            searchedBuckets = here.table().deletedBuckets();
            searched.clear();
        }
        if (changed == shard || here.table().row(changed).move() == null || !here.isComplete(changed)) {
            searched.clear(changed);
        }
        if (changed == shard) {
            endSearch();
        }
    }

    public void onScanned(Scanned page) {
        if (page.scanId() != scanId) {
            return;
        }
        scanId = 0;
        after = page.cursor();
        pageBytes = StoredObject.sizeBytes(page.objects());
        for (StoredObject stored : page.objects()) {
            if (here.table().isDeleted(stored.key())) {
                pendingKeys++;
                objects.modify(new KeyRemoval(stored.key()));
            }
        }
        if (pendingKeys == 0) {
            // Finding nothing costs a seek for each slot.
            here.throttle.spend(1, pageBegunMs, here.nowMs());
        }
        if (after == null) {
            endSearch();
        }
    }

    public void onScanFailed(long id) {
        if (id == scanId) {
            scanId = 0;
            notBeforeMs = here.nowMs() + RETRY_MS;
        }
    }

    public void onKeyDone() {
        if (--pendingKeys == 0) {
            here.throttle.spend(pageBytes, pageBegunMs, here.nowMs());
        }
    }

    public void onKeyFailed() {
        searched.clear(shard);
        notBeforeMs = here.nowMs() + RETRY_MS;
        onKeyDone();
    }

    private void endSearch() {
        earlierWork = null;
        scanId = 0;
    }

    private final class KeyRemoval implements LocalObjects.Task {
        private final Key key;

        KeyRemoval(Key key) {
            this.key = key;
        }

        @Override
        public Key key() {
            return key;
        }

        @Override
        public void onTurn(KvObject object) {
            // A shard that has moved away is dropped with its hashes, which a later removal would spoil.
            if (object.isAbsent() || !here.isComplete(here.shardOf(key))) {
                onKeyDone();
            } else {
                objects.store(key, object, KvObject.ABSENT, Durability.FSYNC, new AfterStore.CountPurged());
                here.trace(ReplicationEffect.Event.KEY_REMOVED, shard);
            }
        }

        @Override
        public void onTurnFailed() {
            onKeyFailed();
        }
    }
}
