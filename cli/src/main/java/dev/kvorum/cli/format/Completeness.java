package dev.kvorum.cli.format;

import dev.kvorum.cli.value.PairSink;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Notices an export that was cut off. An export announces at its beginning that its last row counts the others. Only
 * the sums are compared, so exports may be sorted or joined, and rows may be added.
 */
final class Completeness {

    static final String BEGIN = "begin";

    private static final Pattern END = Pattern.compile("end after (\\d{1,15}) rows?(?: and (\\d{1,15}) problems?)?");

    private final boolean isIgnored;
    private long begun;
    private long ended;
    private long rows;
    private long announcedRows;
    private long problems;

    Completeness(FileHints hints) {
        this.isIgnored = hints.ignores(Field.EXPORT.toString());
    }

    /** The text of the last row. */
    static String end(long rows, long problems) {
        return "end after " + rows + (rows == 1 ? " row" : " rows")
                + (problems == 0 ? "" : " and " + problems + (problems == 1 ? " problem" : " problems"));
    }

    void onBegun() {
        begun++;
    }

    /** Counts a row that has no mark, also one that cannot be read. */
    void onRow() {
        rows++;
    }

    /** Returns whether the row is a mark, and holds no pair. */
    boolean takeIfMark(Map<Field, String> row) {
        String mark = row.getOrDefault(Field.EXPORT, "").strip();
        Matcher end = END.matcher(mark);
        if (mark.equals(BEGIN)) {
            begun++;
        } else if (end.matches()) {
            ended++;
            announcedRows += Long.parseLong(end.group(1));
            problems += end.group(2) == null ? 0 : Long.parseLong(end.group(2));
        } else if (!mark.isEmpty()) {
            throw new FormatException(Field.EXPORT + " is " + Texts.quoted(mark) + ", which no export writes");
        }
        return !mark.isEmpty();
    }

    /** Whether the file has begun with rows that no export has announced. */
    boolean isUnannounced() {
        return isIgnored || (begun == 0 && rows > 0);
    }

    void onEmpty(PairSink sink) {
        require(false, "the file is empty, so its export has failed or it was cut off");
        sink.note("the file is empty");
    }

    /** Throws {@link FormatException} if a part is missing. */
    void onEnd(PairSink sink) {
        require(begun <= ended, "the export lacks its last line, so it has failed or the file was cut off");
        require(rows >= announcedRows, "the export had " + announcedRows + " rows, but the file has only " + rows);
        if (problems > 0 && !isIgnored) {
            sink.problem("the export of this file has reported problems, so keys may be missing from it");
        }
    }

    private void require(boolean holds, String otherwise) {
        if (!holds && !isIgnored) {
            throw new FormatException(otherwise + "; to import it anyway, add --ignore " + Field.EXPORT);
        }
    }
}
