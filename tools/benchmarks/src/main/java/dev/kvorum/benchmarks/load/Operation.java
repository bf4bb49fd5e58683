package dev.kvorum.benchmarks.load;

import java.util.Locale;

/** Which requests the load consists of. */
public enum Operation {
    PUT,
    GET,
    /** Half writes and half reads, drawn at random. */
    MIXED;

    public static Operation parse(String word) {
        return switch (word) {
            case "put" -> PUT;
            case "get" -> GET;
            case "mixed" -> MIXED;
            default -> throw new IllegalArgumentException("--ops takes get, put and mixed, not \"" + word + '"');
        };
    }

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
