package dev.kvorum.server.control;

import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.ring.Ring;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.ring.change.Row;
import dev.kvorum.server.thread.Clock;
import dev.kvorum.server.thread.Workers;
import dev.kvorum.storage.NodeStorage;
import dev.kvorum.storage.PageLimits;
import dev.kvorum.storage.Scan;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Estimates how many bytes it takes to copy a shard, by sampling the first objects of some of this node's shards. The
 * sizes of the store's files would mislead: they are compressed, hold overwritten values, and lack data that are still
 * in memory. May be used from any thread.
 */
final class ShardSizes {
    private static final int SAMPLES = 16;
    private static final PageLimits SAMPLE = new PageLimits(1_000, 1 << 20);
    private static final int FRESH_MS = 10_000;

    private final Vertx vertx;
    private final Supplier<@Nullable NodeStorage> store;
    private volatile long allShardsBytes;
    private volatile long dueMs = Long.MIN_VALUE;

    ShardSizes(Vertx vertx, Supplier<@Nullable NodeStorage> store) {
        this.vertx = vertx;
        this.store = store;
    }

    /**
     * Estimates the bytes of an average shard by reading samples from the store. While shards are being moved,
     * monitoring asks all the time, so an estimate is then reused for ten seconds.
     */
    Future<Long> estimate(AuthorityState state) {
        NodeStorage opened = store.get();
        boolean isFresh = state.history().running() != null && Clock.nowMs() < dueMs;
        if (opened == null || !state.isFounded() || isFresh) {
            return Future.succeededFuture(latest(state));
        }
        return Workers.call(vertx, () -> measure(opened, state));
    }

    long latest(AuthorityState state) {
        return Math.ceilDiv(allShardsBytes, Math.max(1, state.shards().size()));
    }

    private long measure(NodeStorage opened, AuthorityState state) {
        List<Row> held = state.rows().stream()
                .filter(row -> row.isComplete(opened.identity().nodeId()))
                .toList();
        int samples = Math.min(SAMPLES, held.size());
        if (samples > 0) {
            Ring ring = state.ring();
            long bytes = 0;
            for (int i = 0; i < samples; i++) {
                bytes += sample(
                        opened,
                        SlotRange.of(ring, held.get(i * held.size() / samples).shard()));
            }
            allShardsBytes = bytes * ring.shards() / samples;
            dueMs = Clock.nowMs() + FRESH_MS;
        }
        return latest(state);
    }

    private static long sample(NodeStorage opened, SlotRange slots) {
        if (!(opened.scan(slots.first(), slots.end(), Optional.empty(), SAMPLE) instanceof Scan.Page page)) {
            return 0;
        }
        int end = page.cursor() == null ? slots.end() : page.entries().getLast().slot();
        long bytes = page.entries().stream()
                .filter(entry -> entry.slot() < end)
                .mapToLong(entry -> (long) entry.key().length + entry.value().length)
                .sum();
        // Extrapolate the shard's size from the slots that were read in full. If there is none, use file sizes.
        return bytes == 0 && page.cursor() != null
                ? opened.upkeep().sizeBytes(slots)
                : bytes * slots.size() / (end - slots.first());
    }
}
