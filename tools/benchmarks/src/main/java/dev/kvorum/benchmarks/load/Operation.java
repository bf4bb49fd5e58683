package dev.kvorum.benchmarks.load;

import java.util.Locale;

/** Which requests the load consists of. */
public enum Operation {
    PUT,
    GET,
    /** Half writes and half reads, drawn at random. */
    MIXED,
    /** Reads, half of them of one key. */
    HOT;

    public static Operation parse(String word) {
        return switch (word) {
            case "put" -> PUT;
            case "get" -> GET;
            case "mixed" -> MIXED;
            case "hot" -> HOT;
            default -> throw new IllegalArgumentException("--ops takes get, put, mixed and hot, not \"" + word + '"');
        };
    }

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
