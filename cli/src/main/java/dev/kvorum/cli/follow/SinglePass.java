package dev.kvorum.cli.follow;

import dev.kvorum.cli.compare.Verify;
import dev.kvorum.cli.destination.Bucket;
import dev.kvorum.cli.source.RedisSource;
import dev.kvorum.cli.transfer.Import;
import dev.kvorum.cli.transfer.Tally;
import dev.kvorum.cli.value.Location;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A migration that copies each key once. Unless Redis shows that nobody has written meanwhile, it compares all. */
public final class SinglePass {

    private final RedisSource redis;
    private final Bucket bucket;
    private final Tally tally;
    private final ForeignKeys foreign = new ForeignKeys();
    private boolean prunes;
    private boolean keeps;
    private boolean isLive;

    public SinglePass(RedisSource redis, Bucket bucket, Tally tally) {
        this.redis = redis;
        this.bucket = bucket;
        this.tally = tally;
    }

    /** Also deletes the keys and functions that the bucket had before and that Redis lacks. */
    public void prune() {
        prunes = true;
    }

    /** Accepts that the bucket has keys that Redis lacks. */
    public void keep() {
        keeps = true;
    }

    /** Accepts that the copy lacks what is written meanwhile. */
    public void live() {
        isLive = true;
    }

    /** With a file for its progress, it begins where an earlier run has stopped. */
    public void run(@Nullable Path progress) throws IOException {
        boolean resumes = progress != null && Files.exists(progress);
        FormerKeys former = new FormerKeys(redis, bucket);
        if (!prunes && !keeps && !resumes) {
            former.requireNone();
        }
        redis.fitTo(bucket.databases());
        redis.awaitLoaded();
        String identity = redis.identity();
        Optional<String> changes = redis.changeCount();
        if (keeps && !isLive) {
            noteForeignKeys(resumes);
        }
        Import loader = new Import(bucket, progress, tally);
        if (prunes) {
            Functions functions = new Functions(bucket);
            functions.prune();
            redis.libraries().ifPresent(libraries -> functions.deleteOthers(libraries, loader));
        }
        loader.from(redis);
        if (prunes) {
            former.prune(identity, tally);
        }
        if (!isLive && tally.problems() == 0) {
            signOfWrite(changes, resumes)
                    .ifPresent(found -> tally.problem("Redis or the bucket was written during the import (" + found
                            + "). Stop the writers and " + FormerKeys.remedy(keeps)
                            + ", or use --follow. If an inexact copy is enough, add --live"));
        }
    }

    /** Afterwards, another key that only the bucket has is one that Redis has deleted behind the copy. */
    private void noteForeignKeys(boolean resumes) {
        for (int i = 0; i < redis.room(); i++) {
            int number = i;
            bucket.database(number)
                    .eachPage(
                            keys -> redis.lacking(number, keys).forEach(key -> foreign.add(new Location(number, key))));
        }
        if (resumes && foreign.size() > 0) {
            tally.note("the bucket keeps " + foreign.size() + " keys that Redis lacks, including any that Redis has"
                    + " deleted since the earlier run");
        }
    }

    private Optional<String> signOfWrite(Optional<String> atStart, boolean resumes) {
        Optional<String> afterCopy = redis.changeCount();
        // The writes since an earlier run were not counted, and a provider may always show 0.
        if (!resumes && atStart.filter(count -> !count.startsWith("0@")).isPresent() && atStart.equals(afterCopy)) {
            return Optional.empty();
        }
        // The comparison misses a write behind it.
        return difference()
                .or(() -> showsWrite(afterCopy, redis.changeCount())
                        ? Optional.of("Redis's count of changes has risen")
                        : Optional.empty());
    }

    /** A save resets the count, and that of a shared Redis includes the other databases. */
    private boolean showsWrite(Optional<String> before, Optional<String> after) {
        return !redis.isShared()
                && !before.equals(after)
                && before.map(SinglePass::saveTimes).equals(after.map(SinglePass::saveTimes));
    }

    private static String saveTimes(String changeCount) {
        return changeCount.replaceAll("[0-9]+@", "");
    }

    private Optional<String> difference() {
        return Stream.concat(
                        redis.sizes().keySet().stream()
                                .flatMap(number -> redis.databases(number).stream())
                                .map(part -> part.findInPages(keys -> difference(part.number(), keys))),
                        IntStream.range(0, redis.room())
                                .mapToObj(number -> bucket.database(number)
                                        .findInPages(keys -> difference(number, redis.lacking(number, keys)))))
                .flatMap(Optional::stream)
                .findFirst();
    }

    private Optional<String> difference(int number, List<byte[]> keys) {
        return Verify.firstDifference(redis, bucket, number, keys, foreign::contains);
    }
}
