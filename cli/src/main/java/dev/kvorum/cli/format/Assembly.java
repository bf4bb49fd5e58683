package dev.kvorum.cli.format;

import dev.kvorum.cli.value.Elements;
import dev.kvorum.cli.value.Location;
import dev.kvorum.cli.value.Pair;
import dev.kvorum.cli.value.PairSink;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Turns a file's rows into pairs. It joins the pieces of a large value, and passes on none that lacks a piece. */
final class Assembly implements AutoCloseable {

    private static final Pattern PIECE = Pattern.compile("([1-9]\\d{0,15}) of ([1-9]\\d{0,15})");

    private final PairSink sink;
    private @Nullable Pair open;
    private long firstLine;
    private long taken;
    private long total;

    /** A key that was reported, and whose further pieces are dropped. */
    private @Nullable Location broken;

    Assembly(PairSink sink) {
        this.sink = sink;
    }

    /** Throws {@link FormatException} if the row is malformed. */
    void take(long line, Map<Field, String> row) {
        Pair pair = Row.read(row);
        String piece = Row.piece(row);
        if (piece.isEmpty()) {
            end();
            sink.pair(line, pair);
            return;
        }
        Matcher parts = PIECE.matcher(piece);
        if (!parts.matches()) {
            throw new FormatException("piece " + Texts.quoted(piece) + " does not look like \"2 of 5\"");
        }
        long number = Long.parseLong(parts.group(1));
        long count = Long.parseLong(parts.group(2));
        if (open == null
                || !pair.with(open.elements()).equals(open)
                || pair.kind() != open.kind()
                || number != taken + 1
                || count != total) {
            end();
            begin(line, pair, number, count);
        }
        add(pair.elements());
    }

    private void begin(long line, Pair pair, long number, long count) {
        if (number == 1) {
            open = pair.with(new Elements(pair.kind()));
            firstLine = line;
            taken = 0;
            total = count;
            broken = null;
        } else if (!pair.location().equals(broken)) {
            report(line, pair.location(), 1, count);
        }
    }

    private void add(Elements piece) {
        if (open == null) {
            return;
        }
        piece.forEach(open.elements()::add);
        if (++taken == total) {
            try (Pair whole = open) {
                open = null;
                sink.pair(firstLine, whole);
            }
        }
    }

    /** Reports the value that is unfinished, if any. */
    void end() {
        if (open != null) {
            report(firstLine, open.location(), taken + 1, total);
            close();
        }
    }

    private void report(long line, Location location, long missing, long count) {
        broken = location;
        sink.problem(Texts.about(
                line,
                location,
                "piece " + missing + " of " + count + " is missing, so the key is skipped; the file may be cut off"));
    }

    @Override
    public void close() {
        if (open != null) {
            open.close();
            open = null;
        }
    }
}
