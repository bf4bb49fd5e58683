package dev.kvorum.cli.transfer;

import dev.kvorum.cli.destination.Batches;
import dev.kvorum.cli.destination.Bucket;
import dev.kvorum.cli.destination.LateExpiries;
import dev.kvorum.cli.destination.Outcome;
import dev.kvorum.cli.format.FileHints;
import dev.kvorum.cli.format.FormatException;
import dev.kvorum.cli.format.PairReader;
import dev.kvorum.cli.format.Texts;
import dev.kvorum.cli.resp.TransferException;
import dev.kvorum.cli.source.RedisSource;
import dev.kvorum.cli.value.Kind;
import dev.kvorum.cli.value.Location;
import dev.kvorum.cli.value.Pair;
import dev.kvorum.cli.value.PairSink;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** One run of an import into a bucket. It throws {@link TransferException} if it cannot reach its end. */
public final class Import implements PairSink {

    private final Bucket bucket;
    private final @Nullable Path progress;
    private final Tally tally;
    private final Batches batches;
    private final long startMs;
    private final long startNs = System.nanoTime();
    private final LateExpiries lateExpiries = new LateExpiries(this::note);

    /** With a file for its progress, the import begins where an earlier run has stopped. */
    public Import(Bucket bucket, @Nullable Path progress, Tally tally) {
        this.bucket = bucket;
        this.progress = progress;
        this.tally = tally;
        this.batches = new Batches(bucket);
        this.startMs = bucket.nowMs();
    }

    public void from(InputStream file, FileHints hints) throws IOException {
        Bookmark bookmark = bookmark("file");
        ResumedFile sink = new ResumedFile(this, bookmark);
        try {
            PairReader.read(file, hints, sink);
        } catch (FormatException e) {
            batches.flush();
            throw e;
        }
        sink.end();
        batches.flush();
        bookmark.remove();
    }

    public void from(RedisSource redis) throws IOException {
        redis.fitTo(bucket.databases());
        Bookmark bookmark = bookmark(redis.identity());
        bucket.clockProblem(redis).ifPresent(problem -> {
            throw new TransferException(problem);
        });
        Bookmark.Place start = bookmark.open();
        redis.read(new RedisSource.Place(start.count(), start.mark()), this, place -> {
            batches.flush();
            bookmark.save(new Bookmark.Place(place.index(), place.cursor()));
        });
        bookmark.remove();
    }

    private Bookmark bookmark(String source) {
        String cluster = bucket.session(0).ask("CLUSTER", "INFO").line("cluster_id");
        return new Bookmark(progress, String.join(" ", cluster, bucket.name(), source), tally);
    }

    @Override
    public void pair(long line, Pair pair) {
        Location location = pair.location();
        if (pair.kind() == Kind.LIBRARY) {
            load(pair);
        } else if (location.database() > 0 && location.database() >= bucket.databases()) {
            problem(Texts.about(line, location, bucket.name() + " has no such database; a Redis bucket has 0 to 15"));
        } else {
            if (Batches.isHyperLogLog(pair) && !bucket.hasHyperLogLogs()) {
                note(Texts.about(line, location, "it is a HyperLogLog, which only nodes of release 0.3.0 can count"));
            }
            lateExpiries.warnOf(line, pair);
            long expiresAtMs = pair.expiresAtMs();
            batches.put(pair, outcome -> count(line, location, expiresAtMs, outcome));
        }
    }

    private void load(Pair library) {
        String name = "the library " + Texts.quoted(library.key());
        if (bucket.copiesFunctions()) {
            bucket.load(library)
                    .ifPresentOrElse(
                            error -> problem(name + " is not loaded: " + error), () -> note(name + " is loaded"));
        } else {
            problem(name + " is left out; add --functions to load it");
        }
    }

    private void count(long line, Location location, long expiresAtMs, Outcome outcome) {
        outcome.problem().ifPresent(cause -> problem(Texts.about(line, location, cause)));
        if (outcome instanceof Outcome.Stored) {
            long nowMs = startMs + Duration.ofNanos(System.nanoTime() - startNs).toMillis();
            boolean hasExpired = expiresAtMs != Pair.NEVER && expiresAtMs <= nowMs;
            tally.add(hasExpired ? 0 : 1, hasExpired ? 1 : 0, 0);
        }
    }

    boolean isFlushed() {
        return batches.isFlushed();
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
