package dev.kvorum.core.removal;

import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationInput.Scanned;
import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.lane.state.AfterStore;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.lane.state.LocalObjects;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.ring.change.Row;
import dev.kvorum.core.version.Hlc;
import dev.kvorum.core.version.KvObject;
import java.util.ArrayDeque;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Replaces this node's expired values by tombstones while a replica of their shard is full. A {@link Sweep} cannot be
 * relied on then: it finds only the keys of the replica that leads it, and fails while any replica is away or lacks
 * room for the writes that it has missed. So each replica scans its own store, one shard at a time.
 *
 * <p>In a quorum bucket the replica stores the tombstone itself. In a leader bucket only the leader may change a key,
 * so the replica sends it a read, which deletes an expired value.
 */
public final class ExpiredValues {
    private static final int LOOK_EVERY_MS = 250;
    private static final int MAX_PENDING_READS = 64;

    /** Compactions free a nearly full disk for moments. What is known of the shards outlasts these. */
    private static final int FORGET_AFTER_MS = 60_000;

    private final LaneState here;
    private final LocalObjects objects;
    private final BiConsumer<ClientRequest, Consumer<ClientReply>> requests;
    private final TreeMap<Integer, SweepPlan> plans = new TreeMap<>();
    private @Nullable Search search;
    private long nextLookMs = Long.MIN_VALUE;
    private long lastFullMs;

    /** The keys whose tombstones are being stored, or whose reads are not answered. They may outlast their search. */
    private int pendingKeys;

    /**
     * Creates the part of one lane.
     *
     * @param requests carries out a request of this node like a client's, and always answers it
     */
    public ExpiredValues(
            LaneState here, LocalObjects objects, BiConsumer<ClientRequest, Consumer<ClientReply>> requests) {
        this.here = here;
        this.objects = objects;
        this.requests = requests;
    }

    public void onStoring(Key key, KvObject object) {
        SweepPlan plan = plans.isEmpty() ? null : plans.get(here.shardOf(key));
        if (plan != null && expiryMs(object) != Long.MAX_VALUE) {
            plan.onWritten(expiryMs(object), object.valueBytes(), horizonMs());
        }
    }

    /** From when on the object's values take space in vain; {@link Long#MAX_VALUE} for never. */
    private long expiryMs(KvObject object) {
        return object.valueBytes() == 0
                ? Long.MAX_VALUE
                : object.deadSinceMs(Hlc.leadMs(here.wallMs(), Hlc.millis(object.highestHlc())));
    }

    /** Sweeps get a head start. Where one succeeds, it removes the key without leaving a tombstone. */
    private long horizonMs() {
        return here.wallMs() - removeAfterMs() - removeAfterMs() / 16;
    }

    private long removeAfterMs() {
        return here.config.repair().removeAfterMs();
    }

    public void onTick() {
        if (here.disks.isAnyFull(here.nowMs())) {
            lastFullMs = here.nowMs();
            if (search == null && here.hasRing() && here.nowMs() >= nextLookMs) {
                nextLookMs = here.nowMs() + LOOK_EVERY_MS;
                beginDueSearch();
            }
        } else if (search == null && here.nowMs() - lastFullMs > FORGET_AFTER_MS) {
            plans.clear();
        }
        if (search != null) {
            search.goOn();
        }
    }

    /** Takes the shard that was searched longest ago. A node with room first waits whether the other one stays full. */
    private void beginDueSearch() {
        int next = -1;
        SweepPlan oldest = null;
        for (int shard = here.lane.number(); shard < here.ring().shards(); shard += here.lane.lanes()) {
            if (mayFree(shard) && needsSpace(here.table().row(shard))) {
                SweepPlan plan = plans.computeIfAbsent(shard, _ -> new SweepPlan(here.nowMs() + removeAfterMs()));
                if (isDue(plan) && (oldest == null || plan.begunMs() < oldest.begunMs())) {
                    next = shard;
                    oldest = plan;
                }
            }
        }
        if (oldest != null) {
            oldest.onBegun(here.nowMs(), horizonMs());
            search = new Search(next, oldest);
        }
    }

    /** A node with room cannot fill up while the full ones block all writes, and they may not store its tombstones. */
    private boolean needsSpace(Row row) {
        return here.isDiskFull()
                || (row.replicas().stream().anyMatch(here::isDiskFull)
                        && !here.disks.blockMajority(row, here.view(), here.nowMs()));
    }

    private boolean isDue(SweepPlan plan) {
        return plan.mayHaveDead(horizonMs())
                && ((here.isDiskFull() && plan.mayHurry(here.nowMs())) || plan.hasRested(here.nowMs(), horizonMs()));
    }

    /**
     * A shard that has moved away is dropped with its hashes, which a later store would spoil. One that may have lost
     * writes takes no new ones until a person has decided.
     */
    private boolean mayFree(int shard) {
        return here.votes()
                && here.isComplete(shard)
                && !here.hasStopped(shard)
                && here.clocks.isSure()
                && !here.disks.isExhausted();
    }

    /** A split or a copy may have changed the shard's keys without {@link #onStoring}. */
    public void onEntryChanged(int shard) {
        plans.remove(shard);
        if (search != null && search.shard == shard) {
            search = null;
        }
    }

    public void onScanned(Scanned page) {
        if (search != null && search.scanId == page.scanId()) {
            search.onPage(page);
        }
    }

    public void onScanFailed(long scanId) {
        if (search != null && search.scanId == scanId) {
            search.hasFailed = true;
        }
    }

    public void onKeyDone() {
        pendingKeys--;
    }

    public void onKeyFailed() {
        pendingKeys--;
        if (search != null) {
            search.hasFailed = true;
        }
    }

    /** One scan of a shard. It asks for the next page when all keys of the last one are done. */
    private final class Search {
        final int shard;
        long scanId;
        boolean hasFailed;
        private final SweepPlan plan;
        private final ArrayDeque<Key> toRead = new ArrayDeque<>();
        private @Nullable Key after;
        private boolean isScanned;
        private long askedMs;
        private long stayedBytes;

        Search(int shard, SweepPlan plan) {
            this.shard = shard;
            this.plan = plan;
        }

        void goOn() {
            while (!hasFailed && !toRead.isEmpty() && pendingKeys < MAX_PENDING_READS) {
                pendingKeys++;
                requests.accept(PageDeletion.read(toRead.remove(), here.ring()), this::onRead);
            }
            boolean isIdle = scanId == 0 && pendingKeys == 0;
            if (hasFailed || !mayFree(shard)) {
                plan.onAborted(here.nowMs(), stayedBytes, removeAfterMs());
                end();
            } else if (isIdle && isScanned) {
                plan.onDone(here.nowMs(), stayedBytes, removeAfterMs());
                end();
            } else if (isIdle && here.throttle.isOpen(here.nowMs())) {
                scanId = here.nextId();
                askedMs = here.nowMs();
                here.emit(new ReplicationEffect.Scan(scanId, SlotRange.of(here.ring(), shard), after));
            }
        }

        private void end() {
            search = null;
            nextLookMs = here.nowMs();
        }

        void onPage(Scanned page) {
            here.throttle.spend(StoredObject.sizeBytes(page.objects()), askedMs, here.nowMs());
            scanId = 0;
            after = page.cursor();
            isScanned = after == null;
            page.objects().forEach(stored -> sort(stored.key(), stored.object()));
        }

        private void sort(Key key, KvObject object) {
            long expiryMs = expiryMs(object);
            if (!here.table().knowsBucket(key) || here.table().isDeleted(key) || expiryMs > horizonMs()) {
                stayedBytes += key.bytes().length + object.sizeBytes();
                if (expiryMs != Long.MAX_VALUE) {
                    plan.onLeft(expiryMs, object.valueBytes(), horizonMs());
                }
            } else if (here.table().isLed(key)) {
                toRead.add(key);
            } else {
                pendingKeys++;
                objects.modify(new Replacement(key));
            }
        }

        /** Without a leader, the shard's keys of quorum buckets can still be freed. So the scan goes on. */
        private void onRead(ClientReply reply) {
            onKeyDone();
            if (reply instanceof ClientReply.Failed) {
                toRead.clear();
                plan.onLeft(horizonMs(), 0, horizonMs());
            }
        }
    }

    private final class Replacement implements LocalObjects.Task {
        private final Key key;

        Replacement(Key key) {
            this.key = key;
        }

        @Override
        public Key key() {
            return key;
        }

        @Override
        public void onTurn(KvObject object) {
            if (expiryMs(object) <= horizonMs() && mayFree(here.shardOf(key))) {
                objects.store(
                        key, object, object.withoutExpiredValues(), Durability.FSYNC, new AfterStore.CountExpired());
            } else {
                onKeyDone();
            }
        }

        @Override
        public void onTurnFailed() {
            onKeyFailed();
        }
    }
}
