package dev.kvorum.core.node.tracking;

import dev.kvorum.core.lane.WatchMessage.KeyChange;
import dev.kvorum.core.request.KeyUse;
import dev.kvorum.core.ring.Key;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * Tells the clients of one event loop which keys they must drop from their caches. It follows a bucket only while one
 * of them uses it. Buckets are named by the key number of all their databases.
 *
 * <p>A <b>mark</b> orders events on this loop. The shell takes one before a request begins, and hands it in with the
 * keys that the reply shows. After each call and each burst of answers, it must call {@link #settle}.
 */
public final class Tracker {

    public static final int TICK_MS = 25;

    /** After this time and a tick, a changed value is invalidated whatever has failed. */
    public static final int MAX_STALE_MS = 5_000;

    private static final int WAIT_MS = 1_000;

    /** Such a client loses more by a wait that fails: {@code import --follow} reads all keys again. */
    private static final int WAIT_WITH_PREFIXES_MS = 3_000;

    /** Dropping a whole cache is not worth less. */
    static final int MIN_BACKLOG_BYTES = 4 << 10;

    /** What is tracked now. An item is a key of one client. */
    public record Counts(long keys, long items, long prefixes, long bytes) {}

    private final TrackingShell shell;
    private final TreeMap<Integer, TrackedBucket> buckets = new TreeMap<>();
    private final Set<ClientCache> caches = new LinkedHashSet<>();
    private final List<LogReaders> logs = new ArrayList<>();
    private final RecentChanges recent = new RecentChanges();
    private long mark;

    /** A client that has not taken what was due at this mark has had {@link #MAX_STALE_MS} for it. */
    private long overdueMark;

    private long agedMark;
    private long agedMs;
    private long cacheBytes;

    public Tracker(TrackingShell shell) {
        this.shell = shell;
    }

    public long mark() {
        return mark;
    }

    /** Whether it needs no ticks. */
    public boolean isIdle() {
        return buckets.isEmpty();
    }

    public Counts counts() {
        return new Counts(
                sum(bucket -> bucket.table.keys()),
                sum(bucket -> bucket.table.entries()),
                sum(TrackedBucket::prefixes),
                bytes());
    }

    public ClientCache open(ClientCache.Client client) {
        var cache = new ClientCache(client, bytes -> cacheBytes += bytes);
        caches.add(cache);
        return cache;
    }

    public void close(ClientCache cache) {
        caches.remove(cache);
        buckets.values().forEach(bucket -> bucket.remove(cache));
        cache.close();
    }

    /** Whether the client has joined the bucket, or could join it without waiting for its logs. */
    public boolean isReadyFor(ClientCache cache, int bucket) {
        TrackedBucket tracked = buckets.get(Key.baseOf(bucket));
        return tracked != null && (tracked.clients.contains(cache) || tracked.isOpen());
    }

    /** Whether the client would miss an invalidation if it were closed now. */
    public boolean mayHaveCached(ClientCache cache) {
        return cache.isDue()
                || cache.prefixCount() > 0
                || buckets.values().stream().anyMatch(bucket -> bucket.table.hasAnyOf(cache));
    }

    /** Lets the client's reads in the bucket be tracked, as soon as its logs are open. */
    public void join(ClientCache cache, int bucket) {
        if (caches.contains(cache)) {
            buckets.computeIfAbsent(Key.baseOf(bucket), _ -> follow(bucket))
                    .clients
                    .add(cache);
        }
    }

    private TrackedBucket follow(int bucket) {
        LogReaders readers = readersFor(bucket);
        var tracked = new TrackedBucket(shell, bucket, readers, recent, () -> makeRoom(0));
        readers.add(tracked);
        return tracked;
    }

    /** A reader for each bucket and shard would be too many questions for a node with hundreds of both. */
    private LogReaders readersFor(int bucket) {
        long own = logs.stream()
                .filter(each -> !each.isShared && each.slots.size() > 1)
                .count();
        boolean shares = Key.slotsOf(bucket).size() > 1 && own >= shell.maxOwnLogs();
        return logs.stream().filter(each -> shares && each.isShared).findAny().orElseGet(() -> {
            logs.add(
                    shares
                            ? LogReaders.ofSharedLogs(shell, () -> ++mark)
                            : LogReaders.ofOwnLogs(shell, () -> ++mark, bucket));
            return logs.getLast();
        });
    }

    /**
     * Joins the bucket, and runs the task once the invalidations of all writes that were acknowledged before are due.
     * If that takes too long, the client is told to forget what it has of the slow shards instead.
     */
    public void catchUp(ClientCache cache, int bucket, Runnable done) {
        join(cache, bucket);
        TrackedBucket tracked = buckets.get(Key.baseOf(bucket));
        if (tracked == null) {
            done.run();
        } else {
            tracked.await(cache, cache.prefixCount() == 0 ? WAIT_MS : WAIT_WITH_PREFIXES_MS, done);
        }
    }

    /** Returns false if there is no memory for them. Only the empty one may overlap with those of the client. */
    public boolean addPrefixes(ClientCache cache, int bucket, List<byte[]> prefixes) {
        join(cache, bucket);
        TrackedBucket tracked = buckets.get(Key.baseOf(bucket));
        if (tracked == null || !caches.contains(cache) || !makeRoom(ClientCache.weight(prefixes))) {
            return false;
        }
        tracked.addPrefixes(cache, prefixes);
        return true;
    }

    /** Takes a key from the reply to a request that began at this mark. */
    public void onUse(ClientCache cache, KeyUse use, long begunMark) {
        if (!caches.contains(cache)) {
            return;
        }
        TrackedBucket tracked = buckets.get(use.key().baseBucket());
        if (use.kind() == KeyUse.Kind.CHANGE) {
            if (tracked != null) {
                tracked.onOwnChange(cache, new KeyChange(use.key(), use.revision()));
            }
        } else if (use.kind() == KeyUse.Kind.READ && tracked != null && tracked.clients.contains(cache)) {
            tracked.onRead(cache, use, begunMark);
        } else {
            cache.invalidate(new KeyChange(use.key(), 0), ++mark);
        }
    }

    /** Tells the client to forget everything, and then each key that it has read. */
    public void invalidateAll(ClientCache cache) {
        cache.invalidateAll();
        buckets.values().forEach(bucket -> bucket.table.invalidateOf(cache, _ -> true));
    }

    public void onTick() {
        if (shell.nowMs() - agedMs >= MAX_STALE_MS) {
            agedMs = shell.nowMs();
            overdueMark = agedMark;
            agedMark = mark;
        }
        recent.trim(shell.nowMs());
        logs.forEach(LogReaders::onTick);
        buckets.forEach((number, bucket) -> {
            if (shell.isDeleted(number)) {
                bucket.onDeleted();
            }
            bucket.onTick();
        });
    }

    /** Keeps within the limits, and ends the waits that are over. Their tasks may use the tracker. */
    public void settle() {
        buckets.forEach((number, bucket) -> {
            for (long over = bucket.table.keys() - shell.maxKeys(number); over > 0; over--) {
                bucket.table.evict();
            }
        });
        makeRoom(0);
        List<Runnable> tasks = buckets.values().stream()
                .flatMap(bucket -> bucket.endWaits().stream())
                .toList();
        buckets.values().removeIf(this::closeIfUnused);
        if (buckets.isEmpty()) {
            recent.clear();
        }
        tasks.forEach(Runnable::run);
    }

    private boolean closeIfUnused(TrackedBucket bucket) {
        if (bucket.isUnused() && bucket.logs.remove(bucket)) {
            logs.remove(bucket.logs);
        }
        return bucket.isUnused();
    }

    /**
     * The name of an evicted key is due for a while, and takes almost half as much as its entry. A client without
     * prefixes that reads its connection loses names only if nothing else is left to free.
     */
    private boolean makeRoom(long moreBytes) {
        while (!shell.tryHold(bytes() + moreBytes)) {
            KeyTable<ClientCache> largest = buckets.values().stream()
                    .map(bucket -> bucket.table)
                    .filter(table -> table.keys() > 0)
                    .max(Comparator.comparingLong(KeyTable::bytes))
                    .orElse(null);
            if ((largest == null || largest.bytes() < cacheBytes)
                    && dropLargestBacklog(cache -> cache.prefixCount() > 0 || cache.isDueAt(overdueMark))) {
                continue;
            }
            if (largest != null) {
                largest.evict();
            } else if (!dropLargestBacklog(_ -> true)) {
                return false;
            }
        }
        return true;
    }

    private boolean dropLargestBacklog(Predicate<ClientCache> among) {
        Optional<ClientCache> slowest = caches.stream()
                .filter(cache -> cache.dueBytes() > MIN_BACKLOG_BYTES && among.test(cache))
                .max(Comparator.comparingLong(ClientCache::dueBytes));
        slowest.ifPresent(ClientCache::dropBacklog);
        return slowest.isPresent();
    }

    private long bytes() {
        long bytes = cacheBytes + recent.bytes() + sum(TrackedBucket::bytes);
        for (LogReaders each : logs) {
            bytes += each.bytes();
        }
        return bytes;
    }

    private long sum(ToLongFunction<TrackedBucket> figure) {
        long sum = 0;
        for (TrackedBucket bucket : buckets.values()) {
            sum += figure.applyAsLong(bucket);
        }
        return sum;
    }
}
