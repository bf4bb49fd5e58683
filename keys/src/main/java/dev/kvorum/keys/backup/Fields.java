package dev.kvorum.keys.backup;

import dev.kvorum.keys.InvalidKeys;
import dev.kvorum.keys.YamlField;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The fields of a YAML file. Unknown names are ignored, for newer writers. */
final class Fields {

    /**
     * Frozen: releases up to 0.2.0 read only such lines, and take a value literally where YAML would refuse it or see
     * an escape, an anchor or a list. {@link #file} writes these lines, because such nodes may have to read them.
     */
    private static final Pattern RELEASED_LINE =
            Pattern.compile("(\\w++)\\s*+:\\s*+(?:\"(.*)\"|'(.*)'|(.*?))(?:\\s++#.*)?");

    private static final Pattern AMOUNT = Pattern.compile("(\\d{1,18})([A-Za-z]*)");
    private static final Map<String, Long> MILLIS =
            Map.of("ms", 1L, "s", 1_000L, "m", 60_000L, "h", 3_600_000L, "d", 86_400_000L);
    private static final Map<String, Long> BYTES = Map.of("", 1L, "Ki", 1L << 10, "Mi", 1L << 20, "Gi", 1L << 30);

    private final Map<String, YamlField> values = new LinkedHashMap<>();

    /** A file that older releases accept keeps the meaning that it has for them. Any other is read as YAML. */
    static Fields parse(byte[] file) {
        var fields = new Fields();
        String text = new String(file, StandardCharsets.UTF_8);
        List<String> lines = text.lines().map(Fields::stripped).toList();
        for (int i = 0; i < lines.size(); i++) {
            Matcher line = RELEASED_LINE.matcher(lines.get(i));
            if (line.matches()) {
                int quoting = line.group(2) != null ? 2 : line.group(3) != null ? 3 : 4;
                fields.values.put(line.group(1), YamlField.of(i + 1, line.group(quoting)));
            } else if (!lines.get(i).matches("|---|#.*")) {
                return ofYaml(text);
            }
        }
        return fields.hasEndpointOnNextLine() ? ofYaml(text) : fields;
    }

    private static Fields ofYaml(String text) {
        var fields = new Fields();
        YamlField.readAll(text).forEach(fields::putNamed);
        return fields;
    }

    /**
     * A URL on a line of its own looks like a field named after its scheme. Older releases refuse what is left as the
     * endpoint, but read it only if there is a bucket.
     */
    private boolean hasEndpointOnNextLine() {
        return values.containsKey("bucket")
                && (values.containsKey("http") || values.containsKey("https"))
                && text("endpoint").filter(url -> !url.startsWith("http")).isPresent();
    }

    /** No writer has a name such as {@code keep-for}, so it is a mistake that must not be ignored. */
    private void putNamed(String name, YamlField field) {
        if (!name.matches("\\w+")) {
            throw field.invalid("a name has only letters and digits, like fullEvery");
        }
        values.put(name, field);
    }

    static String stripped(String saved) {
        return saved.replace("\uFEFF", "").strip();
    }

    /** Ignores null. */
    Fields put(String name, @Nullable Object value) {
        if (value != null) {
            values.put(name, YamlField.of(values.size() + 1, value.toString()));
        }
        return this;
    }

    byte[] file() {
        var text = new StringBuilder();
        values.forEach((name, value) -> text.append(name + ": \"" + value.scalar() + "\"\n"));
        return text.toString().getBytes(StandardCharsets.UTF_8);
    }

    Optional<String> text(String name) {
        return Optional.ofNullable(values.get(name)).map(field -> {
            if (field.scalar() == null) {
                throw field.invalid(name + " must be one value, not a list or a mapping");
            }
            return field.scalar();
        });
    }

    boolean isTrue(String name) {
        return switch (text(name).orElse("false")) {
            case "true" -> true;
            case "false" -> false;
            default -> throw invalid(name, "must be true or false");
        };
    }

    long millis(String name, long ifAbsent) {
        return text(name)
                .map(text -> amount(name, text, MILLIS, "must be like 90m, 24h or 14d"))
                .orElse(ifAbsent);
    }

    long bytes(String name, long ifAbsent) {
        return text(name)
                .map(text -> amount(name, text, BYTES, "must be like 500000 or 50Mi"))
                .orElse(ifAbsent);
    }

    private long amount(String name, String text, Map<String, Long> units, String complaint) {
        Matcher amount = AMOUNT.matcher(text);
        Long unit = amount.matches() ? units.get(amount.group(2)) : null;
        if (unit == null || Long.parseLong(amount.group(1)) > Long.MAX_VALUE / unit) {
            throw invalid(name, complaint);
        }
        return Long.parseLong(amount.group(1)) * unit;
    }

    private InvalidKeys invalid(String name, String complaint) {
        return Objects.requireNonNull(values.get(name)).invalid(name + " " + complaint);
    }
}
