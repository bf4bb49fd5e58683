package dev.kvorum.cli.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kvorum.cli.format.FormatException;
import dev.kvorum.cli.format.PairFormat;
import dev.kvorum.cli.format.Texts;
import dev.kvorum.cli.resp.TransferException;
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
    private int databases = 1;
    private long rows;

    public Export(OutputStream out, PairFormat format, Tally tally) {
        this.out = out;
        this.format = format;
        this.tally = tally;
    }

    /** Writes a whole file. Its last line comes only if all has been read. */
    public void from(Extract keys) {
        databases = keys.databases();
        keys.eachUsedDatabase(databases, this, number -> {
            throw new TransferException("database " + number + " has keys; omit --single-database, or leave them out"
                    + " with --bucket " + keys.bucket().name() + ":0");
        });
        keys.read(this, () -> write(format.head(databases)));
        write(format.tail(databases, rows, tally.problems()));
    }

    @Override
    public void pair(long line, Pair pair) {
        try {
            format.write(pair, databases, row -> {
                write(row);
                rows++;
            });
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
