package dev.kvorum.cli.format;

import dev.kvorum.cli.value.Pair;
import dev.kvorum.cli.value.PairSink;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.apache.commons.csv.CSVException;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;
import org.apache.commons.csv.QuoteMode;

/**
 * Pairs as CSV. A spreadsheet runs {@code =A1} and rewrites {@code 007} or {@code MARCH1}, also in quotes, so each
 * exported cell begins with an apostrophe. The header's cells do too, and only under those is it removed again: in a
 * file from elsewhere it belongs to the value.
 */
final class Csv {

    private static final String GUARD = "'";
    private static final int MAX_HEADER_CHARACTERS = 20_000;
    private static final CSVFormat WRITTEN =
            CSVFormat.RFC4180.builder().setQuoteMode(QuoteMode.ALL).get();

    /** Editors convert line ends, and a spreadsheet that splits at semicolons would find a formula behind one. */
    private static final Pattern FRAGILE = Pattern.compile("[\t\r\n]|;[ \"]*+[-=+@]");

    private final CSVFormat format;
    private final List<String> header;
    private final long headerLine;
    private final Columns names;
    private final Map<Integer, Field> columns = new TreeMap<>();

    private Csv(CSVFormat format, List<String> header, long headerLine, Columns names) {
        this.names = names;
        this.format = format;
        this.header = header;
        this.headerLine = headerLine;
    }

    /** Begins with the byte order mark, without which Excel does not read UTF-8. */
    static String head(int databases) {
        return "\uFEFF" + cells(databases, field -> GUARD + field);
    }

    static String line(Pair pair, String piece, int databases) {
        if (FRAGILE.matcher(pair.contentType()).find()) {
            throw new FormatException("its content type would not stay text in a spreadsheet; export JSON lines");
        }
        Map<Field, String> row = Row.of(
                pair,
                piece,
                bytes -> Texts.of(bytes).filter(FRAGILE.asPredicate().negate()));
        return cells(databases, field -> row.containsKey(field) ? GUARD + row.get(field) : "");
    }

    static String mark(String text, int databases) {
        return cells(databases, field -> field == Field.EXPORT ? GUARD + text : "");
    }

    private static String cells(int databases, Function<Field, String> cell) {
        Object[] cells = Arrays.stream(Field.values())
                .filter(field -> field != Field.DATABASE || databases > 1)
                .map(cell)
                .toArray();
        return WRITTEN.format(cells) + "\r\n";
    }

    /** The table under this line, if the line is a header. Blanks around cells count unless the header has some. */
    static Optional<Csv> under(String line, long number, Columns names) {
        return under(line, number, names, Field::find);
    }

    /** Throws if the line would be a header but for a misnamed column, as in {@code key,vaule}. */
    static void refuseIfMisnamed(String line, long number, Columns names) {
        under(line, number, names, Resemblance::of).ifPresent(Csv::nameColumns);
    }

    private static Optional<Csv> under(
            String line, long number, Columns names, Function<String, Optional<Field>> meaning) {
        if (line.length() > MAX_HEADER_CHARACTERS) {
            return Optional.empty();
        }
        for (String delimiter : List.of(",", ";", "\t", "|")) {
            CSVFormat format = CSVFormat.RFC4180
                    .builder()
                    .setDelimiter(delimiter)
                    .setIgnoreSurroundingSpaces(
                            line.contains(delimiter + " ") || line.contains(" " + delimiter) || line.endsWith(" "))
                    .get();
            List<String> cells = split(line.replace("\uFEFF", ""), format);
            List<Field> known =
                    cells.stream().flatMap(name -> meaning.apply(name).stream()).toList();
            if ((known.contains(Field.KEY) || known.contains(Field.KEY_BASE64))
                    && (known.contains(Field.VALUE) || known.contains(Field.VALUE_BASE64))) {
                return Optional.of(new Csv(format, cells, number, names));
            }
        }
        return Optional.empty();
    }

    private static List<String> split(String line, CSVFormat format) {
        try (CSVParser parser = CSVParser.parse(line, format)) {
            return parser.stream().flatMap(CSVRecord::stream).toList();
        } catch (IOException | UncheckedIOException _) {
            return List.of();
        }
    }

    void read(Reader rest, SavedText text, Rows rows, PairSink sink) throws IOException {
        long line = headerLine;
        try (CSVParser parser = format.parse(rest)) {
            nameColumns();
            announce(rows);
            line++;
            for (CSVRecord record : parser) {
                take(line, record.toList(), rows, sink);
                line = headerLine + parser.getCurrentLineNumber() + 1;
                text.beginRecord();
                if (rows.hasSeenEnough()) {
                    return;
                }
            }
        } catch (FormatException e) {
            throw new FormatException(e.at(line));
        } catch (UncheckedIOException e) {
            if (!(e.getCause() instanceof CSVException)) {
                throw e;
            }
            throw new FormatException(
                    "line " + line + ": a quoted cell does not end with its quote; the file is cut off,"
                            + " or a quote within is not doubled");
        }
        if (line == headerLine + 1 && header.getFirst().startsWith(GUARD) && "\r\n".indexOf(text.last()) < 0) {
            // An export was cut off within its header.
            rows.completeness.onBegun();
        } else if ("\r\n\"".indexOf(text.last()) < 0) {
            sink.note("line " + (line - 1) + ": it has no line end; check that the file is not cut off");
        }
    }

    private void announce(Rows rows) {
        if (columns.containsValue(Field.EXPORT)) {
            rows.completeness.onBegun();
        }
    }

    private void nameColumns() {
        for (int i = 0; i < header.size(); i++) {
            Field field = header.get(i).isBlank()
                    ? null
                    : names.named(name(i), headerLine).orElse(null);
            if (field != null) {
                if (columns.containsValue(field)) {
                    throw new FormatException("the column " + field + " is given twice");
                }
                columns.put(i, field);
            }
        }
    }

    private String name(int column) {
        return column < header.size() ? unguarded(header.get(column).strip()) : "";
    }

    private static String unguarded(String cell) {
        if (cell.startsWith(GUARD)) {
            return cell.substring(1);
        } else if (PairReader.bare(cell).startsWith(GUARD)) {
            throw new FormatException("a cell has spaces before its leading apostrophe; remove them");
        }
        return cell;
    }

    private void take(long line, List<String> cells, Rows rows, PairSink sink) {
        try {
            if (isHeader(cells)) {
                sink.note("line " + line + ": skipped as a repeated header");
                announce(rows);
            } else if (!cells.stream().allMatch(cell -> PairReader.bare(cell).isEmpty())) {
                rows.take(line, () -> row(cells));
            }
        } catch (FormatException e) {
            sink.problem(e.at(line));
        }
    }

    /** In files that were joined, a byte order mark keeps the parser from seeing the first quotes. */
    private boolean isHeader(List<String> cells) {
        return cells.subList(1, cells.size()).equals(header.subList(1, header.size()))
                && PairReader.bare(cells.getFirst()).replace("\"", "").equals(header.getFirst());
    }

    private Map<Field, String> row(List<String> cells) {
        Map<Field, String> row = new EnumMap<>(Field.class);
        for (int i = 0; i < cells.size(); i++) {
            Field field = columns.get(i);
            String cell = cells.get(i);
            if (field != null) {
                row.put(field, header.get(i).startsWith(GUARD) ? unguarded(cell) : cell);
            } else if (!cell.isBlank() && !names.ignores(name(i))) {
                checkSkipped(i, cells.size());
            }
        }
        // Whoever adds a row to an export need not know of its last column.
        if (columns.containsValue(Field.EXPORT) && cells.size() == header.size() - 1) {
            row.putIfAbsent(Field.EXPORT, "");
        }
        if (row.size() < columns.size()) {
            throw new FormatException("it has " + row.size() + " of the header's " + columns.size()
                    + " cells; separators are missing, or the file is cut off");
        }
        return row;
    }

    /** In a line with too many cells, what stands under {@code Remarks} may be the rest of the value. */
    private void checkSkipped(int column, int cells) {
        if (name(column).isEmpty() || cells > header.size()) {
            throw new FormatException("cell " + (name(column).isEmpty() ? column + 1 : cells)
                    + " has no name in the header; remove it, or put a value that holds the separator in quotes");
        }
    }
}
