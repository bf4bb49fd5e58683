package dev.kvorum.keys.backup;

import dev.kvorum.keys.InvalidKeys;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The lines {@code name: value} of a file. Unknown names are ignored, for newer writers. */
final class Fields {

    private static final Pattern LINE = Pattern.compile("(\\w++)\\s*+:\\s*+(?:\"(.*)\"|'(.*)'|(.*?))(?:\\s++#.*)?");
    private static final Pattern AMOUNT = Pattern.compile("(\\d{1,18})([A-Za-z]*)");
    private static final Map<String, Long> MILLIS =
            Map.of("ms", 1L, "s", 1_000L, "m", 60_000L, "h", 3_600_000L, "d", 86_400_000L);
    private static final Map<String, Long> BYTES = Map.of("", 1L, "Ki", 1L << 10, "Mi", 1L << 20, "Gi", 1L << 30);

    private final Map<String, String> values = new LinkedHashMap<>();

    static Fields parse(byte[] file) {
        var fields = new Fields();
        List<String> lines = new String(file, StandardCharsets.UTF_8)
                .lines()
                .map(Fields::stripped)
                .toList();
        for (int i = 0; i < lines.size(); i++) {
            Matcher line = LINE.matcher(lines.get(i));
            if (line.matches()) {
                fields.put(line.group(1), line.group(2))
                        .put(line.group(1), line.group(3))
                        .put(line.group(1), line.group(4));
            } else if (!lines.get(i).matches("|---|#.*")) {
                throw new InvalidKeys("line " + (i + 1) + " is not like name: value");
            }
        }
        return fields;
    }

    static String stripped(String saved) {
        return saved.replace("\uFEFF", "").strip();
    }

    /** Ignores null. */
    Fields put(String name, @Nullable Object value) {
        if (value != null) {
            values.put(name, value.toString());
        }
        return this;
    }

    byte[] file() {
        var text = new StringBuilder();
        values.forEach((name, value) -> text.append(name + ": \"" + value + "\"\n"));
        return text.toString().getBytes(StandardCharsets.UTF_8);
    }

    Optional<String> text(String name) {
        return Optional.ofNullable(values.get(name));
    }

    boolean isTrue(String name) {
        return switch (text(name).orElse("false")) {
            case "true" -> true;
            case "false" -> false;
            default -> throw new InvalidKeys(name + " must be true or false");
        };
    }

    long millis(String name, long ifAbsent) {
        return text(name)
                .map(text -> amount(text, MILLIS, name + " must be like 90m, 24h or 14d"))
                .orElse(ifAbsent);
    }

    long bytes(String name, long ifAbsent) {
        return text(name)
                .map(text -> amount(text, BYTES, name + " must be like 500000 or 50Mi"))
                .orElse(ifAbsent);
    }

    private static long amount(String text, Map<String, Long> units, String complaint) {
        Matcher amount = AMOUNT.matcher(text);
        Long unit = amount.matches() ? units.get(amount.group(2)) : null;
        if (unit == null || Long.parseLong(amount.group(1)) > Long.MAX_VALUE / unit) {
            throw new InvalidKeys(complaint);
        }
        return Long.parseLong(amount.group(1)) * unit;
    }
}
