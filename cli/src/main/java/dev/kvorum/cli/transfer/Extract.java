package dev.kvorum.cli.transfer;

import dev.kvorum.cli.destination.Bucket;
import dev.kvorum.cli.resp.Session;
import dev.kvorum.cli.source.Database;
import dev.kvorum.cli.source.Snapshot;
import dev.kvorum.cli.source.Walk;
import dev.kvorum.cli.value.PairSink;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.Supplier;

/**
 * What an export reads: the keys with this prefix in so many of the bucket's databases, and the functions that go with
 * them.
 *
 * @param isLive whether each key is read at another time, in place of a snapshot
 */
public record Extract(Bucket bucket, int databases, String prefix, boolean isLive) {

    /** Tells each database from this number on that has keys with the prefix now. */
    void eachUsedDatabase(int from, PairSink sink, IntConsumer used) {
        for (int number = from; number < bucket.databases(); number++) {
            if (new Walk(bucket.database(number), sink).findsAny(prefix)) {
                used.accept(number);
            }
        }
    }

    /** Runs {@code begin} before the first pair, unless there can be no snapshot. */
    void read(PairSink sink, Runnable begin) {
        if (isLive) {
            begin.run();
            for (int number = 0; number < databases; number++) {
                Database database = new Database(bucket.session(number), number, Database.Dialect.BUCKET_WITH_VERSIONS);
                new Walk(database, sink).from(Database.START, prefix, _ -> {});
            }
            functions(() -> bucket.database(0).libraries(), sink);
            return;
        }
        try (Session session = bucket.newSession()) {
            Snapshot snapshot = Snapshot.take(session, databases, prefix, sink);
            begin.run();
            snapshot.read(sink);
            functions(snapshot::libraries, sink);
        }
    }

    private void functions(Supplier<Database.Libraries> source, PairSink sink) {
        if (!prefix.isEmpty() && !bucket.isAskedForFunctions()) {
            return;
        }
        Database.Libraries libraries = source.get();
        Consumer<String> report = bucket.isAskedForFunctions() ? sink::problem : sink::note;
        libraries.refusal().ifPresent(error -> report.accept("any functions of the bucket are left out: " + error));
        if (bucket.isAskedForFunctions() || databases > 1) {
            libraries.all().forEach(library -> sink.pair(0, library));
        } else if (!libraries.all().isEmpty()) {
            Consumer<String> missed = bucket.name().contains(":") ? sink::note : sink::problem;
            missed.accept("the bucket has functions, which are left out; add --functions to export them");
        }
    }
}
