package dev.kvorum.sim.check;

import dev.kvorum.core.version.Dot;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Version;
import dev.kvorum.sim.engine.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The tombstones and expired values of one key that nodes have removed from their disks. Checks that no live value was
 * removed, and that no deleted or overwritten value comes back afterwards.
 */
final class Removed {
    /** The dots of the removed tombstones and expired values. These may legally come back and be removed again. */
    final TreeSet<Dot> dots = new TreeSet<>();

    private Version version = Version.EMPTY;
    /** For each removal of the key, oldest first, the merged version of all objects that were removed up to then. */
    private final List<Version> steps = new ArrayList<>();

    private long deadSinceMs;

    @Nullable
    KvObject last;

    void add(KvObject object, long clocksMs) {
        deadSinceMs = Math.max(deadSinceMs, clocksMs);
        Violation.unless(
                object.isAbsent() || object.live(clocksMs).isEmpty(), "I7: %s is removed but not dead", object);
        object.siblings().forEach(sibling -> dots.add(sibling.dot()));
        version = version.merge(object.version());
        steps.add(version);
        last = object;
    }

    /**
     * Fails if a node stores a deleted value again after the key's tombstone was removed. An expired value may come
     * back, because no read returns it.
     *
     * @param horizonMs nodes may remove keys that were deleted or expired before this time; a value that expired before
     *     it counts as expired here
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

    /**
     * The writes that a read reflects when it returns this object, for the check that reads miss no acknowledged write.
     * Besides the object's version, these include the versions of the key's removed tombstones: a read rightly finds no
     * trace of those writes. A tombstone is left out if the object still has a value that it deleted, because the read
     * then came before the removal.
     */
    Version shownBy(KvObject object) {
        return steps.reversed().stream()
                .filter(removed -> !revives(object, removed))
                .findFirst()
                .map(object.version()::merge)
                .orElse(object.version());
    }
}
