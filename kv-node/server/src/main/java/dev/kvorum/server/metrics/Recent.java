package dev.kvorum.server.metrics;

import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.ShardLayout;
import dev.kvorum.server.metrics.RequestMeter.Verb;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Rates and latencies of the last 1, 10 and 60 seconds. They are computed from snapshots of the meters' totals, so that
 * requests pay nothing for them. Used by the thread of the admin API, which calls {@link #look} once a second.
 */
public final class Recent {

    /** How often {@link #look} must be called to take a snapshot of the request counters, for computing rates. */
    public static final int LOOK_MS = 1_000;

    private static final int LOOKS = 61;
    private static final int SHARD_LOOK_EVERY = 10;
    private static final int SHARD_LOOKS = 7;
    private static final int TOP_SHARDS = 10;
    private static final int KEY_LOOKS = 10;
    private static final int TOP_KEYS = 32;

    /** A key with fewer samples may have been drawn by chance. */
    private static final int LEAST_SAMPLES = 4;

    private static final long SECOND_NS = 1_000_000_000;

    /** A key and the estimate of its rate of requests. */
    public record KeyRate(Key key, long perSecond) {}

    private record KeySamples(long sinceNs, Map<Key, Long> counts) {}

    /** A shard and its rate of requests. */
    public record ShardRate(int shard, long tenthsPerSecond) {}

    @SuppressWarnings("ArrayRecordComponent") // equals() would compare the array by identity, but is never called
    record ShardTotals(long atNs, ShardLayout layout, long[] requests) {}

    private final Metrics metrics;
    private final Deque<Totals> looks = new ArrayDeque<>();
    private final Deque<ShardTotals> shardLooks = new ArrayDeque<>();
    private final Deque<KeySamples> keyLooks = new ArrayDeque<>();
    private long looked;

    Recent(Metrics metrics, long nowNs) {
        this.metrics = metrics;
        looks.add(metrics.totals(nowNs));
    }

    /**
     * Takes a snapshot of the request counters, from which rates are computed later.
     *
     * @param shards how the slots are divided into shards; null while the node belongs to no cluster
     */
    public void look(long nowNs, @Nullable ShardLayout shards) {
        if (shards != null && shardLooks.removeIf(look -> !look.layout().equals(shards))) {
            // A shard split has voided the per-shard snapshots for request rates. At 0, this call takes a new one.
            looked = 0;
        } else if (shards != null && shardLooks.isEmpty()) {
            // The node has just joined a cluster. Compute the first per-shard request rates from counts of zero.
            shardLooks.add(new ShardTotals(looks.getLast().atNs(), shards, new long[shards.shards()]));
        }
        keyLooks.add(new KeySamples(looks.getLast().atNs(), metrics.takeKeySamples()));
        if (keyLooks.size() > KEY_LOOKS) {
            keyLooks.remove();
        }
        looks.add(metrics.totals(nowNs));
        if (looks.size() > LOOKS) {
            looks.remove();
        }
        metrics.load = looks.getLast().loadSince(looks.getFirst());
        if (shards != null && looked++ % SHARD_LOOK_EVERY == 0) {
            shardLooks.add(new ShardTotals(nowNs, shards, metrics.byShard(shards)));
            if (shardLooks.size() > SHARD_LOOKS) {
                shardLooks.remove();
            }
        }
        metrics.minuteAgo = shardLooks.peek();
    }

    /**
     * Ten times the requests per second over the last {@code seconds}, or since the start if that is shorter. The
     * factor keeps one decimal place in an integer.
     */
    public long tenthsPerSecond(Verb verb, int seconds, long nowNs) {
        Totals now = metrics.totals(nowNs);
        Totals before = before(seconds, nowNs);
        return tenths(now.requestsSince(before, verb), nowNs - before.atNs());
    }

    /** Ten times the requests per second that ended with {@code overloaded} or {@code timeout}, over ten seconds. */
    public long unservedTenthsPerSecond(long nowNs) {
        Totals before = before(10, nowNs);
        return tenths(metrics.totals(nowNs).unservedSince(before), nowNs - before.atNs());
    }

    /** A latency percentile of the last 60 seconds, in microseconds. A {@code perMille} of 990 gives the p99. */
    public long perMilleUs(Verb verb, int perMille, long nowNs) {
        return metrics.totals(nowNs).perMilleUs(before(60, nowNs), verb, perMille);
    }

    /** Bytes of values read per second over the last ten seconds. */
    public long readPerSecond(long nowNs) {
        Totals before = before(10, nowNs);
        return tenths(metrics.totals(nowNs).bytesRead() - before.bytesRead(), nowNs - before.atNs()) / 10;
    }

    /** Bytes of values written per second over the last ten seconds. */
    public long writtenPerSecond(long nowNs) {
        Totals before = before(10, nowNs);
        return tenths(metrics.totals(nowNs).bytesWritten() - before.bytesWritten(), nowNs - before.atNs()) / 10;
    }

    /** The shards with the most requests in about the last 60 seconds, the busiest first. */
    public List<ShardRate> topShards(long nowNs) {
        ShardTotals before = shardLooks.peek();
        if (before == null) {
            return List.of();
        }
        long[] now = metrics.byShard(before.layout());
        List<ShardRate> rates = new ArrayList<>();
        for (int shard = 0; shard < now.length; shard++) {
            long tenths = tenths(now[shard] - before.requests()[shard], nowNs - before.atNs());
            if (tenths > 0) {
                rates.add(new ShardRate(shard, tenths));
            }
        }
        rates.sort(Comparator.comparingLong(ShardRate::tenthsPerSecond).reversed());
        return List.copyOf(rates.subList(0, Math.min(TOP_SHARDS, rates.size())));
    }

    /** The keys with the most requests in about the last ten seconds, the busiest first. */
    public List<KeyRate> topKeys() {
        Map<Key, Long> sum = new HashMap<>();
        keyLooks.forEach(look -> look.counts().forEach((key, count) -> sum.merge(key, count, Long::sum)));
        long ns = keyLooks.isEmpty()
                ? 0
                : looks.getLast().atNs() - keyLooks.getFirst().sinceNs();
        return sum.entrySet().stream()
                .filter(counted -> counted.getValue() >= LEAST_SAMPLES)
                .map(counted -> new KeyRate(counted.getKey(), tenths(counted.getValue() * KeySketch.ONE_IN, ns) / 10))
                .sorted(Comparator.comparingLong(KeyRate::perSecond).reversed())
                .limit(TOP_KEYS)
                .toList();
    }

    /** The latest snapshot of the request counters that is at least {@code seconds} old, or else the oldest one. */
    private Totals before(int seconds, long nowNs) {
        Totals before = looks.getFirst();
        for (Totals look : looks) {
            // A rate over n seconds needs a snapshot n seconds old. Accept half a second less, because the timer that
            // takes the snapshots is always a little late.
            if (nowNs - look.atNs() < (seconds * 2L - 1) * SECOND_NS / 2) {
                return before;
            }
            before = look;
        }
        return before;
    }

    private static long tenths(long count, long ns) {
        return ns <= 0 ? 0 : Math.round(count * 10.0 * SECOND_NS / ns);
    }
}
