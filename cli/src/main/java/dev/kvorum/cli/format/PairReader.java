package dev.kvorum.cli.format;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads a file of pairs. Its first lines show whether it is JSON lines or CSV; its name does not matter. */
public final class PairReader {

    private static final int MAX_TITLE_LINES = 20;

    /** Files that were joined have byte order marks in their middle, and DOS ends one with Ctrl-Z. */
    private static final Pattern PADDING = Pattern.compile("^[\\h\\uFEFF\\x1A]+");

    private final SavedText text;
    private final BufferedReader lines;
    private final PairSink sink;
    private final FileHints hints;
    private long line;

    private PairReader(SavedText text, FileHints hints, PairSink sink) {
        this.hints = hints;
        this.text = text;
        this.lines = new BufferedReader(text);
        this.sink = sink;
    }

    /**
     * Gives the sink each pair, and a problem for each line that holds none.
     *
     * @throws FormatException if the rest of the file cannot be read
     */
    public static void read(InputStream file, FileHints hints, PairSink sink) throws IOException {
        read(new SavedText(file, hints.encoding(), SavedText.MAX_RECORD_CHARACTERS), hints, sink);
    }

    static void read(SavedText text, FileHints hints, PairSink sink) throws IOException {
        new PairReader(text, hints, sink).all();
    }

    private void all() throws IOException {
        Map<Long, String> titles = new TreeMap<>();
        for (String next = next(); next != null && titles.size() <= MAX_TITLE_LINES; next = next()) {
            if (bare(next).startsWith("{")) {
                titles.forEach(this::json);
                jsonFrom(next);
                return;
            }
            Optional<Csv> csv = Csv.under(next, line, hints);
            if (csv.isPresent()) {
                titles.values().removeIf(title -> title.matches("\\W*(sep=.\\W*)?"));
                titles.forEach((at, title) -> sink.note("line " + at + ": skipped as a title: " + Texts.quoted(title)));
                csv.get().read(lines, text, sink);
                return;
            }
            if (titles.isEmpty() && bare(next).matches("(?s)\\[\\s*(\\{.*)?")) {
                throw new FormatException(
                        "line " + line + ": this is a JSON array; convert it to lines with jq -c '.[]'");
            }
            titles.put(line, next.substring(0, Math.min(next.length(), 100)));
        }
        refuse(titles.keySet());
    }

    private void refuse(Set<Long> unknown) {
        if (unknown.isEmpty()) {
            sink.note("the file is empty");
        } else {
            throw new FormatException(
                    "line " + Collections.min(unknown) + ": the file begins with neither a JSON object nor a CSV header"
                            + " that names the columns key and value");
        }
    }

    private void jsonFrom(String first) throws IOException {
        if (bare(first).strip().equals("{")) {
            throw new FormatException(
                    "line " + line + ": each object must be on one line; convert the file with jq -c .");
        }
        for (String next = first; next != null; next = next()) {
            json(line, next);
        }
    }

    private void json(long at, String object) {
        try {
            sink.pair(at, Row.read(JsonLines.row(bare(object), hints)));
        } catch (FormatException e) {
            sink.problem(e.at(at));
        }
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
