package dev.kvorum.server.access;

import dev.kvorum.core.ring.RedisConfig;
import dev.kvorum.core.ring.RedisSetting;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.LongSupplier;

/**
 * The latest slow commands of a node, which each user sees only as far as they are its own. Of a command it keeps the
 * name and one key, and never a value. May be used from any thread.
 */
public final class SlowLog {

    public static final int MAX_ENTRIES = 1_024;

    /** Of a longer key, an entry holds only the beginning. */
    public static final int MAX_KEY_BYTES = 1_024;

    private static final long SPACING_NS = 1_000_000;

    /** A command that ended at {@code atMs} on the cluster's clock. */
    public record Entry(long id, long atMs, long tookNs, Sent sent) {}

    /** Who sent what. */
    public record Sent(String user, String address, String clientName, List<String> words) {}

    /**
     * What is set for a bucket, or below feature level 23 for a user.
     *
     * @param slowUs from how many microseconds on a command is slow; negative for never
     */
    public record Limits(long slowUs, int entries) {
        static final Limits STANDARD = new Limits(Long.parseLong(RedisSetting.SLOW_US.standard()), MAX_ENTRIES);

        /** These limits, as far as the bucket has none. */
        public Limits under(RedisConfig config) {
            return new Limits(config.number(RedisSetting.SLOW_US, slowUs), (int)
                    config.number(RedisSetting.SLOW_ENTRIES, entries));
        }

        public boolean isSlow(long tookNs) {
            return slowUs >= 0 && tookNs / 1_000 >= slowUs;
        }
    }

    private final LongSupplier clusterMs;
    private final Map<String, Deque<Entry>> byUser = new HashMap<>();
    private volatile Map<String, Limits> limitsByUser = Map.of();
    private volatile long lowestUs = Limits.STANDARD.slowUs;

    /** Faster commands are spaced apart, so that a user with a low limit does not crowd out the slow ones of others. */
    private final AtomicLongArray lastNs = new AtomicLongArray(2);

    private int size;
    private long nextId;

    SlowLog(LongSupplier clusterMs) {
        this.clusterMs = clusterMs;
    }

    public Limits limits(String user) {
        return limitsByUser.getOrDefault(user, Limits.STANDARD);
    }

    /** Replaces the limits of all users. */
    public void limitBy(Map<String, Limits> next) {
        limitsByUser = next;
        lowestUs = next.values().stream()
                .mapToLong(Limits::slowUs)
                .filter(slowUs -> slowUs >= 0)
                .reduce(Limits.STANDARD.slowUs, Math::min);
    }

    /**
     * Whether some limit may make this command slow. Under load all are, so only one in a millisecond is noted.
     *
     * @param lowestOfBucketsUs the lowest limit that any bucket has
     */
    public boolean mayTake(long lowestOfBucketsUs, long startNs, long endNs) {
        return (endNs - startNs) / 1_000 >= Math.min(lowestUs, lowestOfBucketsUs)
                && Math.abs(endNs - lastNs.get(speed(endNs - startNs))) >= SPACING_NS;
    }

    /** A full log drops an entry of the user that has the most. */
    public synchronized void add(Sent sent, long startNs, long endNs) {
        lastNs.set(speed(endNs - startNs), endNs);
        byUser.computeIfAbsent(sent.user, _ -> new ArrayDeque<>())
                .addFirst(new Entry(nextId++, clusterMs.getAsLong(), endNs - startNs, sent));
        if (++size > MAX_ENTRIES) {
            size--;
            Collections.max(byUser.values(), Comparator.comparingInt(Deque::size))
                    .removeLast();
            byUser.values().removeIf(Deque::isEmpty);
        }
    }

    /** The user's entries, newest first. */
    public synchronized List<Entry> of(String user) {
        return List.copyOf(byUser.getOrDefault(user, new ArrayDeque<>()));
    }

    public synchronized void reset(String user) {
        size -= of(user).size();
        byUser.remove(user);
    }

    private static int speed(long tookNs) {
        return tookNs / 1_000 < Limits.STANDARD.slowUs ? 0 : 1;
    }
}
