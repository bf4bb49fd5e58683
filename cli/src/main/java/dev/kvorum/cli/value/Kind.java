package dev.kvorum.cli.value;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** The kinds of value that can be imported and exported. */
public enum Kind {
    STRING,
    LIST,
    SET,
    HASH,
    ZSET,
    STREAM,
    /** No key, but a library of functions under its name. */
    LIBRARY;

    /** The kind that Redis's {@code TYPE} or a file calls so. */
    public static Optional<Kind> named(String word) {
        return Arrays.stream(values())
                .filter(kind -> kind.name().equalsIgnoreCase(word))
                .findFirst();
    }

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    public boolean isCollection() {
        return this != STRING && this != LIBRARY;
    }

    /** Whether elements are told apart by their names, so that their order means nothing. */
    public boolean isNamed() {
        return this == SET || this == HASH || this == ZSET;
    }
}
