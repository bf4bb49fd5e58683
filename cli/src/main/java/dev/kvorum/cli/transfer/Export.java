package dev.kvorum.cli.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kvorum.cli.format.FormatException;
import dev.kvorum.cli.format.Pair;
import dev.kvorum.cli.format.PairFormat;
import dev.kvorum.cli.format.PairSink;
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

    @Override
    public void pair(long line, Pair pair) {
        try {
            out.write(format.line(pair).getBytes(UTF_8));
            tally.add(1, 0, 0);
        } catch (FormatException e) {
            problem(Tally.about(line, pair.key(), String.valueOf(e.getMessage())));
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
