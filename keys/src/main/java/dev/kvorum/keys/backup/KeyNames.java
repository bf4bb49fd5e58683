package dev.kvorum.keys.backup;

import java.util.regex.Pattern;

/** Keeps the names of keys, which may be tokens, out of logs, statuses and events. Counts stay. */
public final class KeyNames {

    /** A prefix may be a whole name, and is not escaped. */
    private static final Pattern PREFIX = Pattern.compile("(?s) with the prefix .* in bucket ");

    /** A semicolon within a name is escaped. */
    private static final Pattern EXAMPLES = Pattern.compile(", for example '[^;]*");

    /** Nodes of 0.4.0 name a damaged object by its slot, its bucket and its key in hex. */
    private static final Pattern DAMAGED = Pattern.compile("(the object \\d+/\\d+)/\\p{XDigit}*");

    private KeyNames() {}

    /** Takes one message of a node, or a text that quotes one. */
    public static String removedFrom(String message) {
        String rest = PREFIX.matcher(message).replaceAll(" with this prefix in bucket ");
        return DAMAGED.matcher(EXAMPLES.matcher(rest).replaceAll("")).replaceAll("$1");
    }
}
