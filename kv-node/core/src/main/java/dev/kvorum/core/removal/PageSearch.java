package dev.kvorum.core.removal;

import dev.kvorum.core.lane.Leading;
import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationInput;
import dev.kvorum.core.lane.ReplicationMessage;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.KvObject;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Finds the values again for which {@link PageDeletion} has had no room, by scanning the leader's store. A sweep would
 * find them too, but it reads all pages, waits for every replica, and yields to clients, who could then outrun it.
 */
final class PageSearch {
    private static final int LEAST_REST_MS = 1_000;

    /** A scan may read so many times the bytes that it will free before it has to obey the throttle. */
    private static final int SCANNED_PER_DUE = 5;

    /** What it costs to scan a key, besides its bytes. */
    private static final int KEY_BYTES = 128;

    /**
     * The keys that one scan reads.
     *
     * @param bucket null for all, because orphan lists have another bucket number in each slot
     */
    private record Area(
            int shard, SlotRange slots, @Nullable Integer bucket) {}

    private final LaneState here;
    private final Leading leading;
    private final BiConsumer<Key, KvObject> found;

    /** The search that has read a page last is at the end, so that a long one holds up no other. */
    private final SequencedMap<Area, Search> searches = new LinkedHashMap<>(0);

    private @Nullable Search reading;
    private long scanId;
    private long askedMs;

    PageSearch(LaneState here, Leading leading, BiConsumer<Key, KvObject> found) {
        this.here = here;
        this.leading = leading;
        this.found = found;
    }

    /** The key's deletion would free about this many bytes from {@code dueMs} on. */
    void onForgotten(Key key, long dueMs, long bytes) {
        int shard = here.shardOf(key);
        var area = new Area(shard, SlotRange.of(here.ring(), shard), key.isHidden() ? null : key.bucket());
        searches.computeIfAbsent(area, Search::new).plan.onWritten(dueMs, bytes, here.wallMs());
    }

    /** After a split or a move, the shard's next sweep notes its values. */
    void onEntryChanged() {
        searches.keySet()
                .removeIf(area -> !here.table().hasShard(area.shard)
                        || !area.slots.equals(SlotRange.of(here.ring(), area.shard))
                        || !here.entry(area.shard).isReplica(here.self));
    }

    /** Asks for one more page, if any search is due. */
    void goOn() {
        if (reading != null || searches.isEmpty()) {
            return;
        }
        Search next =
                searches.values().stream().filter(Search::isDue).findFirst().orElse(null);
        if (next != null) {
            reading = next;
            searches.putLast(next.area, next);
            next.ask();
        }
    }

    void onScanned(ReplicationInput.Scanned page) {
        if (reading != null && scanId == page.scanId()) {
            reading.onPage(page);
            reading = null;
        }
    }

    void onScanFailed(long failedId) {
        if (reading != null && scanId == failedId) {
            reading.notBeforeMs = here.nowMs() + LEAST_REST_MS;
            reading = null;
        }
    }

    private final class Search {
        final Area area;
        final SweepPlan plan = new SweepPlan(here.nowMs() + LEAST_REST_MS);
        long notBeforeMs = here.nowMs() + LEAST_REST_MS;
        private @Nullable Key after;
        private long scannedBytes;

        Search(Area area) {
            this.area = area;
        }

        boolean isDue() {
            return leading.leads(area.shard)
                    && here.nowMs() >= notBeforeMs
                    && (after != null
                            || (plan.oldestDeathMs() <= here.wallMs() && plan.hasRested(here.nowMs(), here.wallMs())))
                    && (!isThrottled() || here.throttle.isOpen(here.nowMs()));
        }

        private boolean isThrottled() {
            return scannedBytes / SCANNED_PER_DUE >= plan.dueBytes(here.wallMs());
        }

        void ask() {
            if (after == null) {
                plan.onBegun(here.nowMs(), here.wallMs());
            }
            scanId = here.nextId();
            askedMs = here.nowMs();
            here.emit(new ReplicationEffect.Scan(scanId, area.slots, after, null, area.bucket, true));
        }

        void onPage(ReplicationInput.Scanned page) {
            long bytes = ReplicationMessage.StoredObject.sizeBytes(page.objects())
                    + (long) KEY_BYTES * page.objects().size();
            if (isThrottled()) {
                here.throttle.spend(bytes, askedMs, here.nowMs());
            }
            scannedBytes += bytes;
            after = page.cursor();
            page.objects().forEach(stored -> found.accept(stored.key(), stored.object()));
            if (after == null) {
                // A scan of all buckets has also read the pages that are now deleted.
                long goneBytes = area.bucket == null ? plan.dueBytes(here.wallMs()) : 0;
                plan.onDone(here.nowMs(), Math.max(0, scannedBytes - goneBytes), LEAST_REST_MS);
                scannedBytes = 0;
                notBeforeMs = here.nowMs() + LEAST_REST_MS;
            }
        }
    }
}
