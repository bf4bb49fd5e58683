package dev.kvorum.cli.format;

import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;

/** The fields of a JSON line, which are also the columns of CSV. */
enum Field {
    KEY("key"),
    VALUE("value"),
    EXPIRES_AT("expiresAt"),
    CONTENT_TYPE("contentType"),
    KIND("kind"),
    KEY_BASE64("keyBase64"),
    VALUE_BASE64("valueBase64"),
    DATABASE("database"),
    /** Marks the beginning and the end of an export; see {@link Completeness}. */
    EXPORT("kvorumExport");

    private static final Pattern FILLERS = Pattern.compile("[\\h_'\\uFEFF-]");

    private final String word;

    Field(String word) {
        this.word = word;
    }

    /** Also finds {@code Expires At} and {@code content_type}. */
    static Optional<Field> find(String name) {
        String bare = FILLERS.matcher(name).replaceAll("");
        return Arrays.stream(values())
                .filter(field -> field.word.equalsIgnoreCase(bare))
                .findFirst();
    }

    @Override
    public String toString() {
        return word;
    }
}
