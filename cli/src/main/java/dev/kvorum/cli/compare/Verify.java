package dev.kvorum.cli.compare;

import dev.kvorum.cli.destination.Bucket;
import dev.kvorum.cli.format.Texts;
import dev.kvorum.cli.source.Database;
import dev.kvorum.cli.source.Found;
import dev.kvorum.cli.source.RedisSource;
import dev.kvorum.cli.source.Walk;
import dev.kvorum.cli.transfer.Tally;
import dev.kvorum.cli.value.Bytes;
import dev.kvorum.cli.value.Kind;
import dev.kvorum.cli.value.Location;
import dev.kvorum.cli.value.Pair;
import dev.kvorum.cli.value.PairSink;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Compares each key of a Redis with its copy, and then looks for keys that only the bucket has. */
public final class Verify implements PairSink {

    private static final int MAX_BATCH_PAIRS = 1_000;
    private static final int MAX_BATCH_BYTES = 4 << 20;
    private static final int CLOCK_ERROR_MS = 1_000;
    private static final String MISSING = "it is missing in the bucket";

    private final RedisSource redis;
    private final Bucket bucket;
    private final Tally tally;
    private final Map<Location, Pair> batch = new LinkedHashMap<>();
    private final long startMs;
    private final long startNs = System.nanoTime();
    private final long toleranceMs;
    private long batchBytes;

    public Verify(RedisSource redis, Bucket bucket, Tally tally) {
        this.redis = redis;
        this.bucket = bucket;
        this.tally = tally;
        this.startMs = Math.max(redis.nowMs(), bucket.nowMs());
        this.toleranceMs = redis.expiryErrorMs();
    }

    /** Each difference is a problem in the tally. */
    public void run() {
        redis.fitTo(bucket.databases());
        redis.read(RedisSource.Place.START, this, _ -> flush());
        redis.libraries().ifPresent(this::compareLibraries);
        for (int i = 0; i < redis.room(); i++) {
            int number = i;
            bucket.database(number)
                    .eachPage(keys -> redis.lacking(number, keys).forEach(key -> surplus(new Location(number, key))));
        }
    }

    /** Compares only these keys of one database. The test names those that may be only in the bucket. */
    public static Optional<String> firstDifference(
            RedisSource redis, Bucket bucket, int number, List<byte[]> keys, Predicate<Location> mayBeSurplus) {
        List<String> differences = new ArrayList<>();
        if (!keys.isEmpty()) {
            new Verify(redis, bucket, new Tally(differences::add, _ -> {})).compareKeys(number, keys, mayBeSurplus);
        }
        return differences.stream().findFirst();
    }

    private void compareKeys(int number, List<byte[]> keys, Predicate<Location> mayBeSurplus) {
        List<byte[]> absent = new ArrayList<>();
        redis.owners(number, keys).forEach((owner, own) -> absent.addAll(new Walk(owner, this).read(own)));
        flush();
        Set<Bytes> nowhere =
                bucket.database(number).lacking(absent).stream().map(Bytes::new).collect(Collectors.toSet());
        absent.stream()
                .map(key -> new Location(number, key))
                .filter(location -> !nowhere.contains(location.name()) && !mayBeSurplus.test(location))
                .forEach(this::surplus);
    }

    private void surplus(Location location) {
        long atMs = bucket.session(location.database())
                .ask("PEXPIRETIME", location.key())
                .number();
        if (atMs == Pair.NEVER || atMs > expiredMs()) {
            differs(location, "it is only in the bucket");
        }
    }

    @Override
    public void pair(long line, Pair pair) {
        if (pair.kind() == Kind.LIBRARY) {
            return;
        }
        tally.add(1, 0, 0);
        if (pair.elements().isInFile() || pair.elements().count() > MAX_BATCH_PAIRS) {
            compareWhole(pair);
            return;
        }
        batch.put(pair.location(), pair);
        batchBytes += pair.elements().sizeBytes();
        if (batch.size() >= MAX_BATCH_PAIRS || batchBytes >= MAX_BATCH_BYTES) {
            flush();
        }
    }

    private void compareLibraries(List<Pair> originals) {
        Database.Libraries held = bucket.database(0).libraries();
        if (held.refusal().isPresent()) {
            problem("the functions of the bucket cannot be read: "
                    + held.refusal().get());
            return;
        }
        Map<Location, Pair> copies = new LinkedHashMap<>();
        held.all().forEach(copy -> copies.put(copy.location(), copy));
        for (Pair original : originals) {
            Pair copy = copies.remove(original.location());
            if (copy == null || Comparison.of(original, copy, 0, 0).isPresent()) {
                problem("the library " + Texts.quoted(original.key())
                        + (copy == null ? " is missing in the bucket" : " differs"));
            }
        }
        copies.values().forEach(copy -> problem("the library " + Texts.quoted(copy.key()) + " is only in the bucket"));
    }

    /** A batch ends with its page, so it lies in one database. */
    private void flush() {
        if (batch.isEmpty()) {
            return;
        }
        List<Pair> pairs = List.copyOf(batch.values());
        List<Location> large = new ArrayList<>();
        bucket.database(pairs.getFirst().location().database()).readLike(pairs, new Found() {
            @Override
            public void small(Pair copy) {
                compare(original(copy.location()), Optional.of(copy));
            }

            @Override
            public void large(Location location, Kind kind) {
                large.add(location);
            }

            @Override
            public void absent(Location location) {
                compare(original(location), Optional.empty());
            }

            @Override
            public void problem(Location location, String cause) {
                unreadable(location, cause);
            }
        });
        large.forEach(location -> compareWhole(original(location)));
        batch.clear();
        batchBytes = 0;
    }

    private Pair original(Location location) {
        return Objects.requireNonNull(batch.get(location));
    }

    private void compareWhole(Pair original) {
        Database.Whole copy = bucket.database(original.location().database()).readWhole(original.key());
        copy.problem()
                .ifPresentOrElse(cause -> unreadable(original.location(), cause), () -> compare(original, copy.pair()));
        copy.pair().ifPresent(Pair::close);
    }

    private void compare(Pair original, Optional<Pair> copy) {
        if (copy.isPresent()) {
            Comparison.of(original, copy.get(), expiredMs(), toleranceMs)
                    .ifPresent(difference -> differs(original.location(), difference));
        } else if (!original.isGoneAt(expiredMs())) {
            differs(original.location(), MISSING);
        }
    }

    /** What expires by this time may have gone on one side already. */
    private long expiredMs() {
        return startMs + Duration.ofNanos(System.nanoTime() - startNs).toMillis() + CLOCK_ERROR_MS;
    }

    private void unreadable(Location location, String cause) {
        differs(location, "it cannot be read in the bucket: " + cause);
    }

    private void differs(Location location, String difference) {
        problem(Texts.about(0, location, difference));
    }

    @Override
    public void problem(String message) {
        tally.problem(message);
    }

    @Override
    public void note(String message) {
        tally.note(message);
    }
}
