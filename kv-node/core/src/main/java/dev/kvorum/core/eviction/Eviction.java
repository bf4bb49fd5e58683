package dev.kvorum.core.eviction;

import dev.kvorum.core.command.Purpose;
import dev.kvorum.core.lane.Evicting;
import dev.kvorum.core.lane.ReplicationInput.Scanned;
import dev.kvorum.core.lane.ReplicationMessage.CacheNews;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.lane.state.LocalObjects;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.Growth;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.CacheLimit;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.version.KvObject;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Eviction in one lane. It passes each input to the {@link Cache} that it concerns, and does nothing without one. */
public final class Eviction implements Evicting {
    private static final int LOOK_EVERY_MS = 100;

    private final LaneState here;
    private final LocalObjects objects;
    private final BiConsumer<ClientRequest, Consumer<ClientReply>> requests;
    private final TreeMap<Integer, Cache> caches = new TreeMap<>();
    private int shards;
    private long nextLookMs = Long.MIN_VALUE;
    private volatile List<CacheUsage> usage = List.of();

    /**
     * Creates the part of one lane.
     *
     * @param requests carries out a request of this node like a client's, and always answers it
     */
    public Eviction(LaneState here, LocalObjects objects, BiConsumer<ClientRequest, Consumer<ClientReply>> requests) {
        this.here = here;
        this.objects = objects;
        this.requests = requests;
    }

    /** The figures of each cache that can have keys in this lane. May be called from any thread. */
    public List<CacheUsage> usage() {
        return usage;
    }

    public void onRingChanged() {
        if (shards != here.ring().shards()) {
            shards = here.ring().shards();
            caches.values().forEach(Cache::forgetCounts);
        }
        List<BucketSettings> buckets = here.table().buckets();
        for (int number = 0; number < buckets.size(); number++) {
            CacheLimit limit = buckets.get(number).cacheLimit();
            int keyNumber = buckets.get(number).keyNumberOfAll(number);
            if (limit == null) {
                caches.remove(number);
            } else if (caches.containsKey(number) || isInLane(buckets.get(number))) {
                caches.computeIfAbsent(
                                number, _ -> new Cache(here, objects, new Victims(here, requests), keyNumber, limit))
                        .limitTo(limit);
            }
        }
        look();
    }

    /** Hundreds of caches with one slot would otherwise keep all lanes busy while they are idle. */
    private boolean isInLane(BucketSettings bucket) {
        return !bucket.oneSlot()
                || here.lane.owns(here.ring().shardOf(bucket.slots().first()));
    }

    /** A copy may have brought keys without {@link #onStoring}. The stages of a move bring none to a home. */
    public void onEntryChanged(int shard) {
        if (here.table().row(shard).move() == null) {
            caches.values().forEach(cache -> cache.recount(shard));
        }
    }

    public void onTick() {
        if (caches.isEmpty()) {
            return;
        }
        if (here.nowMs() >= nextLookMs) {
            look();
        }
        caches.values().forEach(Cache::onTick);
    }

    private void look() {
        nextLookMs = here.nowMs() + LOOK_EVERY_MS;
        caches.values().forEach(Cache::followHomes);
        usage = caches.values().stream().map(Cache::usage).toList();
    }

    @Override
    public Verdict onRequest(int shard, ClientRequest request) {
        Cache cache = caches.get(request.key().baseBucket());
        if (cache == null) {
            // A split has just given the key to another lane.
            return Verdict.PROCEED;
        }
        NodeId home = here.home(shard);
        if (here.self.equals(home)) {
            keysOf(request).forEach(key -> cache.recency.onUsed(key.hashCode()));
            if (request.key().isHidden() && !(request.operation() instanceof Operation.Participate)) {
                return Verdict.PROCEED;
            }
            Purpose purpose = Purpose.of(request.operation(), Purpose.CONSUMES);
            boolean isJudgedLater = purpose == Purpose.CONSUMES && cache.isFull();
            return purpose == Purpose.REMOVES || isJudgedLater ? Verdict.PROCEED : cache.judge(request.timeoutMs());
        }
        if (home != null && mayBypassHome(request)) {
            cache.peers.onRead(home, request.key().hashCode());
        }
        return Verdict.PROCEED;
    }

    private boolean mayBypassHome(ClientRequest request) {
        return request.operation().isRead()
                && (!here.table().isLed(request.key()) || request.levels().read() == 1);
    }

    private static Collection<Key> keysOf(ClientRequest request) {
        if (request.operation() instanceof Operation.Call call) {
            return call.keys();
        }
        if (request.operation() instanceof Operation.Participate(var message)) {
            return message.keys();
        }
        return request.operation() instanceof Operation.Program program ? program.keys() : List.of(request.key());
    }

    @Override
    public boolean isFull(Key inBucket) {
        Cache cache = caches.isEmpty() ? null : caches.get(inBucket.baseBucket());
        return cache != null && cache.isFull();
    }

    @Override
    public boolean admits(Key inBucket, Growth growth) {
        return !isFull(inBucket)
                || Objects.requireNonNull(caches.get(inBucket.baseBucket())).admits(growth);
    }

    /**
     * Called for each object that is handed to the disk.
     *
     * @param former the object that it replaces; null if that was not looked up
     */
    public void onStoring(Key key, @Nullable KvObject former, KvObject object) {
        Cache cache = caches.isEmpty() ? null : caches.get(key.baseBucket());
        if (cache != null && cache.holds(key)) {
            cache.onStoring(key, former, object);
        }
    }

    /** The refused object is counted already. */
    public void onStoreFailed() {
        caches.values().forEach(Cache::recountAll);
    }

    public void onScanned(Scanned page) {
        caches.values().forEach(cache -> cache.onScanned(page));
    }

    public void onScanFailed(long scanId) {
        caches.values().forEach(cache -> cache.onScanFailed(scanId));
    }

    public void onNews(NodeId from, CacheNews news) {
        Cache cache = caches.get(news.bucket());
        if (cache != null) {
            news.usedKeys().forEach(cache.recency::onUsed);
            cache.peers.onNews(from, news);
        }
    }
}
