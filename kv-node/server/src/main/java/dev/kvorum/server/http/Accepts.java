package dev.kvorum.server.http;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Chooses between two forms of an answer by the weights in the client's {@code Accept} header. */
final class Accepts {

    private static final int WHOLE = 1_000;

    private Accepts() {}

    /**
     * Whether siblings are sent as JSON rather than multipart: if JSON has the higher weight, or the same weight and is
     * named in the header.
     */
    static boolean json(@Nullable String accept) {
        if (accept == null) {
            return false;
        }
        String[] ranges = accept.toLowerCase(Locale.ROOT).split(",", -1);
        int json = weight(ranges, "application/json");
        int parts = weight(ranges, "multipart/mixed");
        boolean isNamed = accept.toLowerCase(Locale.ROOT).contains("application/json");
        return json > parts || (json == parts && json > 0 && isNamed);
    }

    /**
     * The weight of a media type, in thousandths. Of the ranges in the header that match the type, the most specific
     * one counts, as RFC 9110 says.
     */
    private static int weight(String[] ranges, String type) {
        String family = type.substring(0, type.indexOf('/') + 1) + '*';
        int weight = 0;
        int narrowest = 0;
        for (String range : ranges) {
            String[] parts = range.split(";", -1);
            String name = parts[0].strip();
            int narrow = name.equals(type) ? 3 : name.equals(family) ? 2 : name.equals("*/*") ? 1 : 0;
            if (narrow > narrowest) {
                narrowest = narrow;
                weight = weight(parts);
            }
        }
        return weight;
    }

    private static int weight(String[] parts) {
        for (int i = 1; i < parts.length; i++) {
            String part = parts[i].strip();
            if (part.matches("q=[01](\\.[0-9]{0,3})?")) {
                return (int) Math.round(Double.parseDouble(part.substring(2)) * WHOLE);
            }
        }
        return WHOLE;
    }
}
