package dev.kvorum.core.feed;

import dev.kvorum.core.lane.Leading;
import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationInput.Scanned;
import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.lane.clear.ClearMarks;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Deletes the values that marks hide in the shards that a lane leads, and then drops the marks (rule F6). It scans this
 * node's store, and reads each hidden key, which deletes it like an expired one. The marks take turns with their pages.
 */
final class ClearedKeys implements Leading.Listener {
    /** A page loads the lane like this many clients. */
    private static final int READS_AT_ONCE = 128;

    /** Reads that queue for longer show saturated nodes. Clients then wait as long at each step of a transaction. */
    private static final int MAX_QUEUED_MS = 10;

    private static final int SLOW_READS_AT_ONCE = 16;

    private static final int RETRY_MS = 500;
    private static final int PROBE_EVERY_MS = 100;

    private enum Stage {
        DUE,
        FLUSHING,
        SCANNING,
        /** The leader had not caught up, so its store may have lacked hidden values. It scans again when it has. */
        CATCHING_UP
    }

    /** The work for one mark in one term. */
    private static final class Walk {
        final int shard;
        final int bucket;
        final SlotRange slots;
        final Leading.OwnStore store;
        Stage stage = Stage.DUE;
        long restsUntilMs = Long.MIN_VALUE;

        /** The scan finds the values up to this revision. */
        long flushed;

        /** Whether the store has had all of them since the scan began. */
        boolean isWhole;

        @Nullable
        Key after;

        Walk(int shard, int bucket, SlotRange slots, Leading.OwnStore store) {
            this.shard = shard;
            this.bucket = bucket;
            this.slots = slots;
            this.store = store;
        }
    }

    private static final class Page {
        final long scanId;
        final Walk walk;
        final long askedMs;
        final ArrayDeque<Key> unread = new ArrayDeque<>();
        final List<OwnRead> reads = new ArrayList<>();
        boolean isScanned;
        boolean hasFailed;
        long bytes;

        /** Null at the end of the slots. */
        @Nullable
        Key reached;

        Page(long scanId, Walk walk, long askedMs) {
            this.scanId = scanId;
            this.walk = walk;
            this.askedMs = askedMs;
        }
    }

    private final LaneState here;
    private final Leading leading;
    private final ArrayDeque<Walk> walks = new ArrayDeque<>();
    private @Nullable Page page;

    /** How many reads may be in flight. After a failure, as for lack of memory, it grows again from one. */
    private int window = 1;

    private long fastestMs = Long.MAX_VALUE;
    private boolean mayGoOn;

    ClearedKeys(LaneState here, Leading leading) {
        this.here = here;
        this.leading = leading;
    }

    @Override
    public void onDecided(int shard, long time, List<StoredObject> objects) {}

    /** A walk under way goes on to its end first, or frequent marks would keep it from ever reaching the last keys. */
    @Override
    public void onCleared(int shard, int bucket) {
        here.beingCleared.set(Key.baseOf(bucket));
        for (Walk walk : walks) {
            if (walk.shard == shard && walk.bucket == bucket) {
                walk.stage = walk.stage == Stage.CATCHING_UP ? Stage.DUE : walk.stage;
                return;
            }
        }
        onMarkAdopted(shard, bucket);
    }

    @Override
    public void onMarkAdopted(int shard, int bucket) {
        SlotRange slots = Key.hasSlot(bucket) ? Key.slotsOf(bucket) : SlotRange.of(here.ring(), shard);
        walks.add(new Walk(shard, bucket, slots, Objects.requireNonNull(leading.ownStore(shard))));
    }

    @Override
    public void onTermEnded(int shard) {
        walks.removeIf(walk -> walk.shard == shard);
        if (page != null && page.walk.shard == shard) {
            page = null;
        }
    }

    void onStoreFailed() {
        walks.forEach(walk -> walk.isWhole = false);
    }

    void onTick() {
        here.beingCleared.clear();
        if (!walks.isEmpty()) {
            List.copyOf(walks).forEach(this::look);
            walks.stream()
                    .filter(walk -> walk.stage != Stage.CATCHING_UP)
                    .forEach(walk -> here.beingCleared.set(Key.baseOf(walk.bucket)));
            mayGoOn = true;
        }
    }

    private void look(Walk walk) {
        if (here.nowMs() < walk.restsUntilMs || (walk.stage != Stage.DUE && walk.stage != Stage.CATCHING_UP)) {
            return;
        }
        // After a split, one half has the mark of a single-shard bucket without its slot.
        if (here.table().isDeleted(new Key(walk.bucket, new byte[1]))
                || Watching.shardOf(here, walk.slots) != walk.shard) {
            drop(walk, Long.MAX_VALUE);
            return;
        }
        walk.store.catchUp(walk.bucket, walk.slots);
        walk.restsUntilMs = walk.stage == Stage.DUE ? walk.restsUntilMs : here.nowMs() + PROBE_EVERY_MS;
        if (walk.stage == Stage.DUE || isComplete(walk)) {
            flush(walk, time -> {
                walk.stage = Stage.SCANNING;
                walk.flushed = time;
                walk.isWhole = isComplete(walk);
                walk.after = null;
            });
        }
    }

    private boolean isComplete(Walk walk) {
        return here.votes() && walk.store.isComplete(walk.slots);
    }

    private void flush(Walk walk, LongConsumer then) {
        walk.stage = Stage.FLUSHING;
        leading.flush(walk.shard, time -> {
            if (time.isPresent()) {
                then.accept(time.getAsLong());
            } else {
                walk.stage = Stage.DUE;
                walk.restsUntilMs = here.nowMs() + RETRY_MS;
            }
        });
    }

    /** Called after each input, because answers arrive while a leader is in the middle of its own work. */
    void goOn() {
        if (mayGoOn) {
            mayGoOn = false;
            if (page != null && page.isScanned) {
                read(page);
            }
            if (page == null && here.throttle.isOpen(here.nowMs())) {
                scan();
            }
        }
    }

    private void scan() {
        for (int left = walks.size(); left > 0 && page == null; left--) {
            Walk walk = walks.remove();
            walks.add(walk);
            if (walk.stage == Stage.SCANNING && here.nowMs() >= walk.restsUntilMs) {
                page = new Page(here.nextId(), walk, here.nowMs());
                here.emit(new ReplicationEffect.Scan(page.scanId, walk.slots, walk.after, null, walk.bucket, true));
            }
        }
    }

    void onScanned(Scanned scanned) {
        if (page == null || page.scanId != scanned.scanId()) {
            return;
        }
        ClearMarks marks = page.walk.store.marks();
        for (StoredObject stored : scanned.objects()) {
            if (Key.covers(page.walk.bucket, stored.key().bucket()) && marks.hides(stored.key(), stored.object())) {
                page.unread.add(stored.key());
            }
        }
        page.bytes = StoredObject.sizeBytes(scanned.objects());
        page.reached = scanned.cursor();
        page.isScanned = true;
        mayGoOn = true;
    }

    void onScanFailed(long scanId) {
        if (page != null && page.scanId == scanId) {
            page.isScanned = true;
            page.hasFailed = true;
        }
    }

    private void read(Page of) {
        of.reads.forEach(OwnRead::failIfLate);
        of.reads.removeIf(OwnRead::isAnswered);
        while (!of.hasFailed && !of.unread.isEmpty() && of.reads.size() < window) {
            long askedMs = here.nowMs();
            var read = new OwnRead(here, of.unread.remove(), found -> {
                window = found.isEmpty() ? 1 : windowAfter(here.nowMs() - askedMs);
                of.hasFailed |= found.isEmpty();
                mayGoOn = true;
            });
            leading.take(of.walk.shard, read.among(of.reads));
        }
        if (of.reads.isEmpty()) {
            onPageEnded(of);
        }
    }

    private int windowAfter(long readMs) {
        fastestMs = Math.min(fastestMs, readMs);
        int wanted = readMs - fastestMs <= MAX_QUEUED_MS ? READS_AT_ONCE : SLOW_READS_AT_ONCE;
        return Math.clamp(wanted, window - 1, window + 1);
    }

    private void onPageEnded(Page ended) {
        Walk walk = ended.walk;
        page = null;
        here.throttle.spend(ended.bytes, ended.askedMs, here.nowMs());
        if (here.table().isDeleted(new Key(walk.bucket, new byte[1]))) {
            walk.stage = Stage.DUE;
        } else if (ended.hasFailed) {
            walk.restsUntilMs = here.nowMs() + RETRY_MS;
        } else if (ended.reached != null) {
            walk.after = ended.reached;
        } else if (walk.isWhole) {
            // Listings and backups of later terms need the tombstones in the stores.
            flush(walk, _ -> drop(walk, walk.flushed));
        } else {
            walk.stage = walk.store.marks().revisionOf(walk.bucket) > walk.flushed ? Stage.DUE : Stage.CATCHING_UP;
        }
    }

    private void drop(Walk walk, long upTo) {
        if (walk.store.dropMark(walk.bucket, upTo)) {
            walks.remove(walk);
        } else {
            walk.stage = Stage.DUE;
        }
    }
}
