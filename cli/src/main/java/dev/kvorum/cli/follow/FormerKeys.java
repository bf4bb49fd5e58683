package dev.kvorum.cli.follow;

import dev.kvorum.cli.destination.Batches;
import dev.kvorum.cli.destination.Bucket;
import dev.kvorum.cli.format.Texts;
import dev.kvorum.cli.resp.TransferException;
import dev.kvorum.cli.source.RedisSource;
import dev.kvorum.cli.transfer.Tally;
import dev.kvorum.cli.value.Location;
import dev.kvorum.cli.value.Pair;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** What a bucket holds before a migration. After a rehearsal, that includes all that Redis has deleted since. */
public record FormerKeys(RedisSource redis, Bucket bucket) {

    /** Fails if the databases that the migration fills have a key, or the bucket has a library that Redis lacks. */
    public void requireNone() {
        redis.fitTo(bucket.databases());
        for (int number = 0; number < redis.room(); number++) {
            if (bucket.database(number)
                    .findInPages(keys -> keys.stream().findAny())
                    .isPresent()) {
                throw refusal("keys already" + (number > 0 ? ", in database " + number : ""));
            }
        }
        if (redis.room() > 1
                && redis.libraries().filter(this::hasOtherLibraries).isPresent()) {
            throw refusal("functions that Redis lacks");
        }
    }

    private boolean hasOtherLibraries(List<Pair> originals) {
        List<Location> names = originals.stream().map(Pair::location).toList();
        return bucket.database(0).libraries().all().stream().anyMatch(held -> !names.contains(held.location()));
    }

    private TransferException refusal(String what) {
        return new TransferException("the bucket " + bucket.name() + " has " + what + ", so nothing was imported."
                + " After a rehearsal or an aborted run, add --prune, which deletes all that Redis lacks."
                + " To add Redis's keys to other data, add --keep");
    }

    /** How to mend an inexact copy. Pruning would delete the keys that the user has asked to keep. */
    static String remedy(boolean keeps) {
        return keeps
                ? "import again with --keep (keys that Redis has deleted meanwhile may remain in the bucket)"
                : "import again with --prune";
    }

    /** Deletes the keys that Redis lacks, as long as Redis has this identity: after a restart it may lack all. */
    void prune(String identity, Tally tally) {
        Batches batches = new Batches(bucket);
        AtomicLong deleted = new AtomicLong();
        for (int i = 0; i < redis.room(); i++) {
            int number = i;
            bucket.database(number).eachPage(keys -> {
                List<byte[]> lacking = redis.lacking(number, keys);
                if (!lacking.isEmpty() && !redis.identity().equals(identity)) {
                    throw new TransferException("Redis has restarted or moved slots meanwhile; import again");
                }
                for (byte[] key : lacking) {
                    Location location = new Location(number, key);
                    batches.delete(
                            location,
                            outcome -> outcome.problem()
                                    .ifPresentOrElse(
                                            cause -> tally.problem(Texts.about(0, location, cause)),
                                            deleted::incrementAndGet));
                }
                batches.flush();
            });
        }
        if (deleted.get() > 0) {
            tally.note(deleted + " keys that Redis lacks are deleted");
        }
    }
}
