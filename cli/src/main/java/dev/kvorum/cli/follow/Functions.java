package dev.kvorum.cli.follow;

import dev.kvorum.cli.destination.Bucket;
import dev.kvorum.cli.format.Texts;
import dev.kvorum.cli.source.Database;
import dev.kvorum.cli.value.Location;
import dev.kvorum.cli.value.Pair;
import dev.kvorum.cli.value.PairSink;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Makes the bucket's functions those of Redis. It spares a library that Redis has never had, unless it prunes. */
final class Functions {

    private final Bucket bucket;
    private final Set<Location> copied = new HashSet<>();
    private boolean prunes;

    Functions(Bucket bucket) {
        this.bucket = bucket;
    }

    void prune() {
        prunes = true;
    }

    /** Deletes first, because a function may have moved to another library, and its name must be unique. */
    void copy(List<Pair> libraries, PairSink loader) {
        deleteOthers(libraries, loader);
        libraries.forEach(library -> loader.pair(0, library));
    }

    void deleteOthers(List<Pair> libraries, PairSink loader) {
        List<Location> present = libraries.stream().map(Pair::location).toList();
        Database.Libraries inBucket = bucket.database(0).libraries();
        if (prunes || !present.containsAll(copied)) {
            inBucket.refusal()
                    .ifPresent(error -> loader.problem("libraries that Redis lacks cannot be deleted: " + error));
        }
        for (Pair held : inBucket.all()) {
            if (!present.contains(held.location()) && (prunes || copied.contains(held.location()))) {
                String name = "the library " + Texts.quoted(held.key());
                bucket.unload(held)
                        .ifPresentOrElse(
                                error -> loader.problem(name + " is not in Redis, and cannot be deleted: " + error),
                                () -> loader.note(name + " is not in Redis, and is deleted"));
            }
        }
        copied.addAll(present);
    }
}
