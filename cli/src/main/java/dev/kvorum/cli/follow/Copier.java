package dev.kvorum.cli.follow;

import dev.kvorum.cli.compare.Verify;
import dev.kvorum.cli.destination.Batches;
import dev.kvorum.cli.destination.Bucket;
import dev.kvorum.cli.source.Found;
import dev.kvorum.cli.source.RedisSource;
import dev.kvorum.cli.value.Element;
import dev.kvorum.cli.value.Kind;
import dev.kvorum.cli.value.Location;
import dev.kvorum.cli.value.Pair;
import dev.kvorum.cli.value.StreamPart;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Makes keys of the bucket what they are in Redis now: small ones at once, and large ones through their jobs. */
final class Copier implements Found {

    private static final int MAX_WATCHED = 50_000;

    private final RedisSource redis;
    private final Bucket bucket;
    private final Backlog backlog;
    private final Batches batches;
    private final LargeKeys largeKeys;
    private final Failures failures;
    private final List<Location> large = new ArrayList<>();
    private final Set<Location> watched = new HashSet<>();

    /** Those keys of the present batch that their jobs write. They are read only to learn which have become streams. */
    private final Set<Location> busy = new HashSet<>();

    private ForeignKeys foreign = new ForeignKeys();
    private boolean isComparing;
    private boolean ignoresAbsence;
    private Optional<String> change = Optional.empty();

    Copier(RedisSource redis, Bucket bucket, Backlog backlog, LargeKeys largeKeys, Failures failures) {
        this.redis = redis;
        this.bucket = bucket;
        this.backlog = backlog;
        this.batches = new Batches(bucket);
        this.largeKeys = largeKeys;
        this.failures = failures;
    }

    void spare(ForeignKeys keys) {
        foreign = keys;
    }

    int spared() {
        return foreign.size();
    }

    /** The time is that of the oldest change among the keys. */
    void copy(int database, List<byte[]> keys, long sinceNs) {
        if (keys.isEmpty()) {
            return;
        }
        if (isComparing && change.isEmpty()) {
            change = difference(database, keys);
        }
        keys.stream()
                .map(key -> new Location(database, key))
                .filter(location -> largeKeys.repeat(location, sinceNs))
                .forEach(busy::add);
        bucket.betweenSteps(() -> {
            redis.owners(database, keys).forEach((owner, own) -> owner.read(own, this));
            batches.flush();
        });
        large.forEach(location -> largeKeys.add(location, sinceNs));
        large.clear();
        busy.clear();
    }

    /**
     * Does the work, and names the first key that it copies and that was not the same in the bucket already.
     *
     * @param isEvicting whether keys vanish from Redis although nobody deletes them
     */
    Optional<String> firstChange(boolean isEvicting, Runnable work) {
        change = Optional.empty();
        isComparing = true;
        ignoresAbsence = isEvicting;
        work.run();
        isComparing = false;
        ignoresAbsence = false;
        return change;
    }

    /** Names a key that differs in the bucket. Failing and foreign keys always would, so they do not count. */
    Optional<String> difference(int database, List<byte[]> keys) {
        List<byte[]> copied = keys.stream()
                .filter(key -> !failures.contains(new Location(database, key)))
                .toList();
        return Verify.firstDifference(
                redis, bucket, database, copied, location -> ignoresAbsence || foreign.contains(location));
    }

    /** The streams that have groups or are large; empty if they are too many to remember. */
    Optional<List<Location>> streamsWithGroups() {
        return watched.size() < MAX_WATCHED ? Optional.of(List.copyOf(watched)) : Optional.empty();
    }

    @Override
    public void small(Pair pair) {
        Location location = pair.location();
        if (Batches.isLarge(pair)) {
            large(location, pair.kind());
            return;
        }
        watch(location, pair.kind() == Kind.STREAM && hasGroups(pair));
        foreign.adopt(location);
        if (!busy.contains(location)) {
            largeKeys.forget(location);
            failures.warnOfExpiry(pair);
            batches.put(pair, outcome -> failures.record(location, outcome.problem()));
        }
    }

    private static boolean hasGroups(Pair stream) {
        for (Element element : stream.elements()) {
            if (StreamPart.of(element) instanceof StreamPart.Group) {
                return true;
            }
        }
        return false;
    }

    @Override
    public void large(Location location, Kind kind) {
        watch(location, kind == Kind.STREAM);
        foreign.adopt(location);
        if (!busy.contains(location)) {
            large.add(location);
        }
    }

    /** After a lost connection Redis may have restarted without its keys, so the next pass decides about deletions. */
    @Override
    public void absent(Location location) {
        watch(location, false);
        if (foreign.contains(location)) {
            failures.record(location, Optional.empty());
        } else if (!busy.contains(location) && !backlog.needsPass()) {
            largeKeys.forget(location);
            batches.delete(location, outcome -> failures.record(location, outcome.problem()));
        }
    }

    @Override
    public void problem(Location location, String cause) {
        if (!busy.contains(location)) {
            failures.record(location, Optional.of(cause));
        }
    }

    /** A full set stays full, because it has missed some. */
    private void watch(Location location, boolean isWatched) {
        if (watched.size() >= MAX_WATCHED) {
            return;
        } else if (isWatched) {
            watched.add(location);
        } else {
            watched.remove(location);
        }
    }
}
