package dev.kvorum.sim.check;

import dev.kvorum.core.version.Dot;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The tombstones and expired values that nodes have removed of one key. Checks that no live value was removed, and that
 * no value which they replaced comes back (I7).
 */
final class Removed {
    /** The tombstones and expired values themselves. They may come back, and be removed again. */
    final TreeSet<Dot> dots = new TreeSet<>();

    private Version version = Version.EMPTY;
    /** {@link #version} after each removal, oldest first. */
    private final List<Version> steps = new ArrayList<>();

    private long deadSinceMs;

    @Nullable
    KvObject last;

    void add(KvObject object, long clocksMs) {
        deadSinceMs = Math.max(deadSinceMs, clocksMs);
        Violation.unless(
                object.isAbsent() || object.deadSinceMs() <= clocksMs, "I7: %s is removed but not dead", object);
        object.siblings().forEach(sibling -> dots.add(sibling.dot()));
        version = version.merge(object.version());
        steps.add(version);
        last = object;
    }

    /**
     * Fails if a node stores a deleted value again. A value that expired before the cut-off time of tombstone removal
     * may come back, because it acts as a tombstone.
     */
    void requireStillGone(KvObject stored, LongSupplier horizonMs) {
        if (revives(stored)) {
            deadSinceMs = Math.max(deadSinceMs, horizonMs.getAsLong());
        }
        Violation.unless(!revives(stored), "I7: %s is back after %s was removed", stored, version);
    }

    private boolean revives(KvObject object) {
        return revives(object, version);
    }

    private boolean revives(KvObject object, Version removed) {
        return !removed.isEmpty()
                && object.siblings().stream()
                        .anyMatch(sibling -> removed.covers(sibling.dot()) && sibling.isLive(deadSinceMs));
    }

    Version with(Version known) {
        return known.merge(version);
    }

    /** The writes that an answer takes into account. They include what was removed before its values were. */
    Version shownBy(KvObject object) {
        return steps.reversed().stream()
                .filter(removed -> !revives(object, removed))
                .findFirst()
                .map(object.version()::merge)
                .orElse(object.version());
    }
}
