package dev.kvorum.cli.format;

import dev.kvorum.cli.value.Pair;
import dev.kvorum.cli.value.PairSink;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads a file of pairs. Its first lines, not its name, show whether it is JSON lines, a JSON array or CSV. */
public final class PairReader {

    private static final int MAX_TITLE_LINES = 20;

    /** Files that were joined have byte order marks in their middle, and DOS ends one with Ctrl-Z. */
    private static final Pattern PADDING = Pattern.compile("^[\\h\\uFEFF\\x1A]+");

    private static final PairSink SILENT = new PairSink() {
        @Override
        public void pair(long line, Pair pair) {}

        @Override
        public void problem(String message) {}

        @Override
        public void note(String message) {}
    };

    private final SavedText text;
    private final BufferedReader lines;
    private final PairSink sink;
    private final Columns columns;
    private final Rows rows;
    private long line;

    private PairReader(SavedText text, FileHints hints, PairSink sink, @Nullable Assembly pairs) {
        this.columns = new Columns(hints, sink);
        this.text = text;
        this.lines = new BufferedReader(text);
        this.sink = sink;
        this.rows = new Rows(new Completeness(hints), pairs);
    }

    /**
     * Gives the sink each pair, and a problem for each line that holds none.
     *
     * @throws FormatException if the rest of the file cannot be read, or it is an export that was cut off
     */
    public static void read(InputStream file, FileHints hints, PairSink sink) throws IOException {
        read(new SavedText(file, hints.encoding(), SavedText.MAX_RECORD_CHARACTERS), hints, sink);
    }

    static void read(SavedText text, FileHints hints, PairSink sink) throws IOException {
        try (Assembly pairs = new Assembly(sink)) {
            PairReader reader = new PairReader(text, hints, sink, pairs);
            reader.all();
            pairs.end();
            reader.rows.completeness.onEnd(sink);
        }
    }

    /** Throws {@link FormatException} for an export that was cut off. Of any other file it reads only the beginning. */
    public static void requireWhole(InputStream file, FileHints hints) throws IOException {
        SavedText text = new SavedText(file, hints.encoding(), SavedText.MAX_RECORD_CHARACTERS);
        PairReader reader = new PairReader(text, hints, SILENT, null);
        reader.all();
        reader.rows.completeness.onEnd(SILENT);
    }

    private void all() throws IOException {
        Map<Long, String> titles = new TreeMap<>();
        while (titles.size() <= MAX_TITLE_LINES) {
            if (JsonArray.comesNext(lines)) {
                titles.forEach(this::json);
                array();
                return;
            }
            String next = next();
            if (next == null) {
                break;
            } else if (bare(next).startsWith("{")) {
                titles.forEach(this::json);
                jsonFrom(next);
                return;
            }
            Optional<Csv> csv = Csv.under(next, line, columns);
            if (csv.isPresent()) {
                titles.values().removeIf(title -> title.matches("\\W*(sep=.\\W*)?"));
                titles.forEach((at, title) -> sink.note("line " + at + ": skipped as a title: " + Texts.quoted(title)));
                csv.get().read(lines, text, rows, sink);
                return;
            }
            titles.put(line, next.substring(0, Math.min(next.length(), 100)));
        }
        refuse(titles);
    }

    private void refuse(Map<Long, String> unknown) {
        if (unknown.isEmpty()) {
            rows.completeness.onEmpty(sink);
            return;
        }
        unknown.forEach((at, title) -> {
            try {
                Csv.refuseIfMisnamed(title, at, columns);
            } catch (FormatException e) {
                throw new FormatException(e.at(at));
            }
        });
        throw new FormatException("line " + Collections.min(unknown.keySet())
                + ": the file begins with neither JSON objects nor a CSV header"
                + " that names the columns key and value");
    }

    private void jsonFrom(String first) throws IOException {
        for (String next = first; next != null && !rows.hasSeenEnough(); next = next()) {
            json(line, next);
        }
    }

    private void array() throws IOException {
        JsonArray array = new JsonArray(lines, text, line + 1);
        for (Optional<JsonArray.Element> next = array.next();
                next.isPresent() && !rows.hasSeenEnough();
                next = array.next()) {
            JsonArray.Element element = next.get();
            try {
                object(element.line(), element.json());
            } catch (FormatException e) {
                sink.problem(element.place() + ": " + e.getMessage());
            }
        }
    }

    private void json(long at, String object) {
        try {
            object(at, bare(object));
        } catch (FormatException e) {
            sink.problem(e.at(at));
        }
    }

    private void object(long at, String json) {
        rows.take(at, () -> JsonLines.row(json, at, columns));
    }

    /** The next line that is not blank. */
    private @Nullable String next() throws IOException {
        try {
            String next;
            do {
                line++;
                text.beginRecord();
                next = lines.readLine();
            } while (next != null && bare(next).isEmpty());
            return next;
        } catch (FormatException e) {
            throw new FormatException(e.at(line));
        }
    }

    static String bare(String padded) {
        Matcher padding = PADDING.matcher(padded);
        return padding.lookingAt() ? padded.substring(padding.end()) : padded;
    }
}
