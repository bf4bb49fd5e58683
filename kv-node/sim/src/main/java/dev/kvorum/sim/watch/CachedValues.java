package dev.kvorum.sim.watch;

import dev.kvorum.core.node.tracking.ClientCache;
import dev.kvorum.core.node.tracking.Tracker;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.sim.engine.Violation;
import java.util.LinkedHashMap;
import java.util.Map;

/** The cache of one client, and the check that it keeps nothing stale (L16). */
final class CachedValues {

    /** Covers a tick, and the drift of a node's clock. */
    private static final long MAX_STALE_US = (Tracker.MAX_STALE_MS + 200) * 1_000L;

    private record Cached(KvObject object, long sinceUs) {}

    private final Histories histories;
    private final Map<Key, Cached> values = new LinkedHashMap<>();

    CachedValues(Histories histories) {
        this.histories = histories;
    }

    boolean has(Key key) {
        return values.containsKey(key);
    }

    void put(Key key, KvObject object, long nowUs) {
        values.putIfAbsent(key, new Cached(object, nowUs));
    }

    void invalidate(ClientCache.Invalidations due) {
        if (due.isAll()) {
            values.clear();
        }
        due.messages().forEach(keys -> keys.forEach(values::remove));
    }

    boolean hasAnyFromBefore(long us) {
        return values.values().stream().anyMatch(cached -> cached.sinceUs < us);
    }

    boolean hasExpiringValue() {
        return values.values().stream().anyMatch(cached -> histories.expiresSoon(cached.object));
    }

    void checkAge(long nowUs) {
        requireNoneReplacedBefore(nowUs - MAX_STALE_US, "for too long");
    }

    void requireNoneReplacedBefore(long us, String when) {
        values.forEach((key, cached) -> Violation.unless(
                isCurrent(key, cached.object, us)
                        || !histories.areWhole()
                        || !histories.keys().contains(key),
                "L16: a client keeps %s = %s %s; it was replaced before %d µs",
                key,
                cached.object,
                when,
                us));
    }

    /** A key that a sweep has removed is read without a revision. */
    private boolean isCurrent(Key key, KvObject object, long us) {
        if (object.isAbsent()) {
            return histories.wasDeadSince(key, us);
        }
        return histories.since(key, us).getLast().highestHlc() <= object.highestHlc()
                && !histories.isOutdated(key, object, us);
    }
}
