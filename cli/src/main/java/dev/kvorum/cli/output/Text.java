package dev.kvorum.cli.output;

import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Formats tables and amounts for people. */
public final class Text {

    private static final int BAR = 30;
    private static final List<String> UNITS = List.of("B", "kB", "MB", "GB", "TB", "PB", "EB");
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\x{2028}-\\x{202e}\\x{2066}-\\x{2069}]");

    private Text() {}

    /** One line, with JSON's escapes for the characters that would steer a terminal or reverse the text. */
    public static String harmless(String text) {
        return escaped(text, "");
    }

    /** As {@link #harmless}, but keeps line feeds and tabs. */
    public static String harmlessLines(String text) {
        return escaped(text.replace(System.lineSeparator(), "\n"), "\n\t");
    }

    private static String escaped(String text, String kept) {
        return CONTROL.matcher(text)
                .replaceAll(found -> kept.contains(found.group())
                        ? found.group()
                        : Matcher.quoteReplacement(
                                "\\u%04x".formatted(found.group().codePointAt(0))));
    }

    /** Aligns the cells in columns. Each line ends with a line feed. */
    public static String columns(List<List<String>> lines) {
        int[] widths = new int[lines.stream().mapToInt(List::size).max().orElse(0)];
        for (List<String> line : lines) {
            for (int column = 0; column < line.size(); column++) {
                widths[column] =
                        Math.max(widths[column], harmless(line.get(column)).length());
            }
        }
        StringBuilder text = new StringBuilder();
        for (List<String> line : lines) {
            StringBuilder row = new StringBuilder();
            for (int column = 0; column < line.size(); column++) {
                String cell = harmless(line.get(column));
                row.append(cell).repeat(' ', widths[column] - cell.length() + 2);
            }
            text.append(row.toString().stripTrailing()).append('\n');
        }
        return text.toString();
    }

    /** A line of titles, and one line for each item. An empty cell shows a dash. */
    public static <T> String table(List<String> titles, List<T> items, Function<T, List<String>> cells) {
        Stream<List<String>> rows = items.stream()
                .map(cells)
                .map(row ->
                        row.stream().map(cell -> cell.isEmpty() ? "-" : cell).toList());
        return columns(Stream.concat(Stream.of(titles), rows).toList());
    }

    public static String bar(long done, long total) {
        int filled = total == 0 ? BAR : Math.clamp(done * BAR / total, 0, BAR);
        return "[" + "#".repeat(filled) + "-".repeat(BAR - filled) + "]";
    }

    public static String bytes(long bytes) {
        long amount = bytes;
        int unit = 0;
        for (; amount >= 10_000; unit++) {
            amount /= 1_000;
        }
        return amount + " " + UNITS.get(unit);
    }

    /** Milliseconds since 1970 as a time in UTC; empty for 0, which a missing field reads as. */
    public static String moment(long epochMs) {
        return epochMs == 0 ? "" : Instant.ofEpochSecond(epochMs / 1_000).toString();
    }

    public static String time(long seconds) {
        return seconds < 120 ? seconds + " s" : Math.ceilDiv(seconds, 60) + " min";
    }
}
