package dev.kvorum.cli.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kvorum.cli.destination.Bucket;
import dev.kvorum.cli.format.FormatException;
import dev.kvorum.cli.format.PairFormat;
import dev.kvorum.cli.format.Texts;
import dev.kvorum.cli.source.Database;
import dev.kvorum.cli.source.Walk;
import dev.kvorum.cli.value.Kind;
import dev.kvorum.cli.value.Pair;
import dev.kvorum.cli.value.PairSink;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;

/** Writes pairs as lines. A failed write, as on a full disk, throws {@link UncheckedIOException}. */
public final class Export implements PairSink {

    private final OutputStream out;
    private final PairFormat format;
    private final Tally tally;

    public Export(OutputStream out, PairFormat format, Tally tally) throws IOException {
        this.out = out;
        this.format = format;
        this.tally = tally;
        out.write(format.head().getBytes(UTF_8));
    }

    /** Writes the keys with this prefix of all the bucket's databases, and without a prefix its functions too. */
    public void from(Bucket bucket, String prefix) {
        for (int number = 0; number < bucket.databases(); number++) {
            Database database = new Database(bucket.session(number), number, Database.Dialect.BUCKET_WITH_VERSIONS);
            new Walk(database, this).from(Database.START, prefix, _ -> {});
        }
        if (prefix.isEmpty()) {
            bucket.database(0).librariesOfBucket().forEach(library -> pair(0, library));
        }
    }

    @Override
    public void pair(long line, Pair pair) {
        try {
            format.write(pair, this::write);
            tally.add(pair.kind() == Kind.LIBRARY ? 0 : 1, 0, 0);
        } catch (FormatException e) {
            problem(Texts.about(line, pair.location(), String.valueOf(e.getMessage())));
        }
    }

    private void write(String line) {
        try {
            out.write(line.getBytes(UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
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
