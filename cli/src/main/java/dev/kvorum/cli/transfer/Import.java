package dev.kvorum.cli.transfer;

import dev.kvorum.cli.format.FileHints;
import dev.kvorum.cli.format.FormatException;
import dev.kvorum.cli.format.PairReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** One run of an import into a bucket. It throws {@link TransferException} if it cannot reach its end. */
public final class Import {

    private static final long MAX_CLOCKS_APART_MS = 60_000;

    private final Session session;
    private final String bucket;
    private final @Nullable Path progress;
    private final Tally tally;
    private final Batches batches;

    /** With a file for its progress, the import begins where an earlier run has stopped. */
    public Import(Session session, String bucket, @Nullable Path progress, Tally tally) {
        this.session = session;
        this.bucket = bucket;
        this.progress = progress;
        this.tally = tally;
        this.batches = new Batches(session, tally);
    }

    public void from(InputStream file, FileHints hints) throws IOException {
        Bookmark bookmark = bookmark("file");
        ResumedFile sink = new ResumedFile(batches, bookmark);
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
        Bookmark bookmark = bookmark(redis.identity());
        long apartMs = Math.abs(redis.nowMs() - session.ask("TIME").timeMs());
        if (apartMs > MAX_CLOCKS_APART_MS) {
            throw new TransferException("the clocks of Redis and the cluster are " + apartMs / 1_000
                    + " s apart, so keys would expire at the wrong time; synchronize them");
        }
        redis.read(bookmark.open(), batches, place -> {
            batches.flush();
            bookmark.save(place);
        });
        bookmark.remove();
    }

    private Bookmark bookmark(String source) {
        String cluster = session.ask("CLUSTER", "INFO").line("cluster_id");
        return new Bookmark(progress, String.join(" ", cluster, bucket, source), tally);
    }
}
