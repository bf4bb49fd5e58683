package dev.kvorum.cli.format;

import dev.kvorum.cli.value.PairSink;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Decides what becomes of each column or field of one file. One that is unknown, such as {@code Remarks}, is skipped
 * with one warning. One that resembles a known one, such as {@code ttl}, is refused, because the keys would be stored
 * without what it says.
 */
final class Columns {

    private static final int MAX_WARNINGS = 50;

    private final FileHints hints;
    private final PairSink sink;
    private final Set<String> skipped = new HashSet<>();

    Columns(FileHints hints, PairSink sink) {
        this.hints = hints;
        this.sink = sink;
    }

    /** Whether the user has asked to leave it out. */
    boolean ignores(String name) {
        return hints.ignores(name);
    }

    /** The field of this name, which occurs on this line, or none if it is left out. */
    Optional<Field> named(String name, long line) {
        if (skipped.contains(name)) {
            return Optional.empty();
        }
        Optional<Field> known = Field.find(name);
        if (ignores(name)) {
            // The marks of an export must still be told from pairs.
            return known.filter(Field.EXPORT::equals);
        }
        if (known.isEmpty()) {
            refuseIfMeaningful(name);
            warn(name, line);
        }
        return known;
    }

    private static void refuseIfMeaningful(String name) {
        Optional<Field> likely = Resemblance.of(name);
        if (likely.isPresent()) {
            throw new FormatException(Texts.quoted(name) + " is unknown, but resembles " + likely.get()
                    + "; rename it, or name it in --ignore");
        } else if (Resemblance.tellsLinesApart(name)) {
            throw new FormatException(Texts.quoted(name) + " is unknown, and without it lines with the same key would"
                    + " overwrite each other; if no key occurs twice, name it in --ignore");
        }
    }

    private void warn(String name, long line) {
        if (skipped.size() <= MAX_WARNINGS) {
            skipped.add(name);
            sink.note("line " + line + ": " + Texts.quoted(name) + " is unknown, and is skipped in the whole file"
                    + (skipped.size() > MAX_WARNINGS ? "; further unknown names are skipped without a warning" : ""));
        }
    }
}
