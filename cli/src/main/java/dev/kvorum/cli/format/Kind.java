package dev.kvorum.cli.format;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** The kinds of value that can be imported and exported. */
public enum Kind {
    STRING,
    LIST,
    SET,
    HASH,
    ZSET;

    /** The kind that Redis's {@code TYPE} calls so. */
    public static Optional<Kind> named(String word) {
        return Arrays.stream(values())
                .filter(kind -> kind.name().equalsIgnoreCase(word))
                .findFirst();
    }

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    public int partsPerElement() {
        return this == HASH || this == ZSET ? 2 : 1;
    }
}
