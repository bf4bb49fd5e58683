package dev.kvorum.cli.transfer;

import dev.kvorum.cli.destination.Batches;
import dev.kvorum.cli.destination.Bucket;
import dev.kvorum.cli.destination.Outcome;
import dev.kvorum.cli.destination.RedisDestination;
import dev.kvorum.cli.format.Texts;
import dev.kvorum.cli.resp.Session;
import dev.kvorum.cli.resp.TransferException;
import dev.kvorum.cli.source.Census;
import dev.kvorum.cli.source.Database;
import dev.kvorum.cli.source.RedisSource;
import dev.kvorum.cli.source.Walk;
import dev.kvorum.cli.value.Kind;
import dev.kvorum.cli.value.Pair;
import dev.kvorum.cli.value.PairSink;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** One run of an export into a Redis. It throws {@link TransferException} if it cannot reach its end. */
public final class RedisExport implements PairSink {

    /** The pauses between them add up to about a minute. */
    private static final int MAX_RETRIES = 12;

    private final RedisSource redis;
    private final RedisDestination destination;
    private final Batches batches;
    private final Tally tally;
    private final List<Interrupted> interrupted = new ArrayList<>();
    private boolean overwrites;
    private boolean hasToldOfContentTypes;

    private record Interrupted(Pair pair, String cause) {}

    public RedisExport(RedisSource redis, Tally tally) {
        this.redis = redis;
        this.destination = new RedisDestination(redis);
        this.batches = new Batches(destination);
        this.tally = tally;
    }

    /** Replaces keys and libraries of the same name. Otherwise the databases must have no key with the prefix. */
    public void overwrite() {
        overwrites = true;
    }

    /** The bucket's other databases must have no keys with the prefix. */
    public void from(Extract keys) {
        Bucket bucket = keys.bucket();
        redis.fitTo(keys.databases());
        redis.awaitLoaded();
        bucket.clockProblem(redis).ifPresent(problem -> {
            throw new TransferException(problem);
        });
        keys.eachUsedDatabase(1, this, number -> requireDatabase(bucket, number));
        if (!overwrites) {
            requireEmpty(keys.prefix());
        }
        Census before = redis.census();
        long evictedBefore = redis.evictedKeys();
        keys.read(this, () -> {});
        flush();
        redis.findMasters();
        for (Census.Master gone : redis.census().goneSince(before)) {
            problem("Redis at " + gone.address() + " has restarted or was replaced meanwhile, so keys may be missing;"
                    + " export again with --overwrite");
        }
        if (redis.evictedKeys() > evictedBefore) {
            problem("Redis has evicted keys meanwhile, so some may be missing; raise its maxmemory");
        }
    }

    private void requireDatabase(Bucket bucket, int number) {
        String advice = "; export each database by itself, as with --bucket " + bucket.name() + ":" + number;
        if (number >= redis.room()) {
            throw new TransferException("database " + number + " has keys, and only one is to be written" + advice);
        }
        try {
            redis.databases(number).forEach(part -> part.session().ask("TIME"));
        } catch (TransferException e) {
            throw new TransferException("database " + number + " has keys, but " + e.getMessage() + advice);
        }
    }

    /** A Redis that was left behind by a migration still has the keys that were deleted in the bucket since then. */
    private void requireEmpty(String prefix) {
        for (int number : redis.sizes().keySet()) {
            for (Database part : redis.databases(number)) {
                if (new Walk(part, this).findsAny(prefix)) {
                    throw new TransferException("Redis has keys" + (prefix.isEmpty() ? "" : " with this prefix")
                            + (number > 0 ? " in database " + number : "") + " already; delete them, or add"
                            + " --overwrite, which replaces those of the same name and keeps the others");
                }
            }
        }
    }

    @Override
    public void pair(long line, Pair pair) {
        if (pair.kind() == Kind.LIBRARY) {
            load(pair);
        } else if (pair.location().database() >= redis.room()) {
            problem(Texts.about(0, pair.location(), "it is left out, because only one database is written"));
        } else {
            if (!pair.contentType().equals(Pair.OCTETS) && !hasToldOfContentTypes) {
                hasToldOfContentTypes = true;
                note(Texts.about(0, pair.location(), "Redis keeps no content type; further such keys are not named"));
            }
            put(new Pair(pair.location(), pair.elements(), Pair.OCTETS, pair.expiresAtMs()));
            // The file of a large value is closed after this call.
            if (!interrupted.isEmpty()) {
                flush();
            }
        }
    }

    private void put(Pair pair) {
        batches.put(pair, outcome -> {
            if (outcome instanceof Outcome.Failed(String cause) && RedisDestination.isTransient(cause)) {
                interrupted.add(new Interrupted(pair, cause));
            } else {
                outcome.problem().ifPresent(problem -> problem(Texts.about(0, pair.location(), problem)));
                tally.add(outcome instanceof Outcome.Stored ? 1 : 0, 0, 0);
            }
        });
    }

    /** Returns when each key so far is written or reported. */
    void flush() {
        batches.flush();
        for (int retries = 1; !interrupted.isEmpty(); retries++) {
            if (retries > MAX_RETRIES) {
                Interrupted first = interrupted.getFirst();
                throw new TransferException(Texts.about(0, first.pair().location(), first.cause()) + ", also after "
                        + MAX_RETRIES + " retries; export again with --overwrite once Redis is stable");
            }
            Session.pause(100L * retries * retries);
            redis.findMasters();
            List<Interrupted> again = List.copyOf(interrupted);
            interrupted.clear();
            again.forEach(each -> put(each.pair()));
            batches.flush();
        }
    }

    private void load(Pair library) {
        String name = "the library " + Texts.quoted(library.key());
        Optional<String> error = overwrites ? destination.replace(library) : destination.add(library);
        if (error.isEmpty()) {
            note(name + " is loaded");
        } else {
            boolean isTaken = !overwrites && error.get().endsWith("already exists");
            problem(name + " is not loaded: " + error.get() + (isTaken ? "; --overwrite replaces a library" : ""));
        }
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
