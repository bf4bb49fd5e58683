package dev.kvorum.cli.format;

import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Takes the rows of a file in any format. It counts them, and passes on those that are no marks of an export. */
final class Rows {

    final Completeness completeness;

    /** Null if the rows are only counted. */
    private final @Nullable Assembly pairs;

    Rows(Completeness completeness, @Nullable Assembly pairs) {
        this.completeness = completeness;
        this.pairs = pairs;
    }

    /** Throws {@link FormatException} if the row is malformed. */
    void take(long line, Supplier<Map<Field, String>> parser) {
        Map<Field, String> row;
        try {
            row = parser.get();
        } catch (FormatException malformed) {
            completeness.onRow();
            throw malformed;
        }
        if (!completeness.takeIfMark(row)) {
            completeness.onRow();
            if (pairs != null) {
                pairs.take(line, row);
            }
        }
    }

    /** Whether the rest of the file need not be counted, because it is no export. */
    boolean hasSeenEnough() {
        return pairs == null && completeness.isUnannounced();
    }
}
