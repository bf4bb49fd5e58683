package dev.kvorum.cli.follow;

import dev.kvorum.cli.destination.Bucket;
import dev.kvorum.cli.destination.LargeWrite;
import dev.kvorum.cli.destination.Outcome;
import dev.kvorum.cli.source.Database;
import dev.kvorum.cli.source.RedisSource;
import dev.kvorum.cli.value.Elements;
import dev.kvorum.cli.value.Location;
import dev.kvorum.cli.value.Pair;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Copies large values on threads of their own, so that small keys do not wait for them. A round reads the value from
 * Redis and writes what differs from the bucket's. A read of a changing value is no snapshot, but each change causes
 * another round, and the first round after the last change reads the true value.
 *
 * <p>While a key has a job here, nobody else writes it, so an old value cannot overtake a newer one.
 */
final class LargeKeys implements AutoCloseable {

    private static final int THREADS = 4;
    private static final int LOOK_EVERY_MS = 50;

    private final Failures failures;
    private final Predicate<RedisSource> isStillFollowed;
    private final Shadows shadows = new Shadows();
    private final Map<Location, Job> jobs = new LinkedHashMap<>();
    private @Nullable Throwable failure;
    private long hurriedNs;
    private boolean isHurried;
    private volatile boolean isClosed;

    /** A key's round, and the one after it if the key has changed since this one began. */
    private static final class Job {
        final Location location;
        long sinceNs;
        long notBeforeNs;
        long startedNs;
        long readNs;
        long againSinceNs;
        boolean isRunning;
        boolean isAgain;

        Job(Location location, long sinceNs) {
            this.location = location;
            this.sinceNs = sinceNs;
            this.notBeforeNs = sinceNs;
        }
    }

    /** What was read from a Redis that fails the test is dropped, and left to the next pass. */
    LargeKeys(Failures failures, Predicate<RedisSource> isStillFollowed) {
        this.failures = failures;
        this.isStillFollowed = isStillFollowed;
    }

    void start(RedisSource redis, Bucket bucket) {
        for (int i = 0; i < THREADS; i++) {
            RedisSource ownRedis = redis.another();
            Bucket ownBucket = bucket.another();
            Thread.ofPlatform()
                    .daemon()
                    .name("large keys")
                    .uncaughtExceptionHandler((_, cause) -> fail(cause))
                    .start(() -> work(ownRedis, ownBucket));
        }
    }

    synchronized void add(Location location, long sinceNs) {
        if (!repeat(location, sinceNs)) {
            jobs.put(location, new Job(location, sinceNs));
            notifyAll();
        }
    }

    /** If the key has a job, makes sure that a round begins after now, and returns true. */
    synchronized boolean repeat(Location location, long sinceNs) {
        Job job = jobs.get(location);
        if (job != null && job.isRunning && !job.isAgain) {
            job.isAgain = true;
            job.againSinceNs = sinceNs;
        }
        return job != null;
    }

    synchronized void repeatAll(long sinceNs) {
        jobs.keySet().forEach(location -> repeat(location, sinceNs));
    }

    /** Somebody else is about to write this key. */
    void forget(Location location) {
        shadows.drop(location);
    }

    /** Ends the rests between rounds, and the reads under way whose keys have changed again. */
    synchronized void hurry() {
        isHurried = true;
        hurriedNs = System.nanoTime();
        notifyAll();
    }

    /** Also throws what has ended a thread. */
    synchronized int size() {
        if (failure instanceof Error error) {
            throw error;
        } else if (failure instanceof RuntimeException exception) {
            throw exception;
        }
        return jobs.size();
    }

    /** The time of the oldest change that is not yet copied, or else the given time. */
    synchronized long oldestNs(long otherwiseNs) {
        return jobs.values().stream().mapToLong(job -> job.sinceNs).reduce(otherwiseNs, Math::min);
    }

    private synchronized void fail(Throwable cause) {
        failure = failure == null ? cause : failure;
    }

    private void work(RedisSource redis, Bucket bucket) {
        try (redis;
                bucket) {
            for (Job job = next(); job != null; job = next()) {
                end(job, round(job, redis, bucket));
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized @Nullable Job next() throws InterruptedException {
        while (!isClosed) {
            long nowNs = System.nanoTime();
            for (Job job : jobs.values()) {
                if (!job.isRunning && (isHurried || nowNs >= job.notBeforeNs)) {
                    job.isRunning = true;
                    job.startedNs = nowNs;
                    return job;
                }
            }
            wait(LOOK_EVERY_MS);
        }
        return null;
    }

    private synchronized void end(Job job, boolean isCopied) {
        jobs.remove(job.location);
        if (job.isAgain) {
            Job next = new Job(job.location, isCopied ? job.againSinceNs : job.sinceNs);
            // Redis spends at most half of its time on a key that never rests.
            next.notBeforeNs = System.nanoTime() + job.readNs;
            jobs.put(job.location, next);
        }
    }

    private synchronized boolean isOutdated(Job job) {
        return isClosed || (isHurried && job.isAgain && job.startedNs < hurriedNs);
    }

    /** False if it was given up for a newer round. */
    private boolean round(Job job, RedisSource redis, Bucket bucket) {
        Location location = job.location;
        redis.findMasters();
        Database.Whole read =
                redis.owner(location.database(), location.key()).readWhole(location.key(), () -> isOutdated(job));
        job.readNs = System.nanoTime() - job.startedNs;
        if (!isStillFollowed.test(redis)) {
            read.pair().ifPresent(Pair::close);
            return false;
        } else if (read.pair().isPresent()) {
            Optional<String> problem = write(read.pair().get(), bucket).problem();
            failures.record(location, problem.or(read::problem));
        } else if (isOutdated(job)) {
            return false;
        } else {
            shadows.drop(location);
            failures.record(
                    location,
                    read.problem()
                            .or(() -> bucket.session(location.database())
                                    .attempt("DEL", location.key())
                                    .error()));
        }
        return true;
    }

    private Outcome write(Pair pair, Bucket bucket) {
        Location location = pair.location();
        boolean isCollection = pair.kind().isCollection();
        Optional<Elements> held = shadows.take(location)
                .or(() -> isCollection
                        ? bucket.database(location.database())
                                .readWhole(location.key())
                                .pair()
                                .map(Pair::elements)
                        : Optional.empty());
        failures.warnOfExpiry(pair);
        LargeWrite write = new LargeWrite(bucket, pair);
        Outcome outcome = held.map(write::update).orElseGet(write::overwrite);
        held.ifPresent(Elements::close);
        if (isCollection && outcome.problem().isEmpty() && !isClosed) {
            shadows.keep(location, pair.elements());
        } else {
            pair.close();
        }
        return outcome;
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        shadows.close();
    }
}
