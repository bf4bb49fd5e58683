package dev.kvorum.core.access;

import dev.kvorum.core.ring.Checks;
import java.util.Locale;

/** What a user may do on the admin API. No role includes a right on keys. Stored by ordinal. */
public enum AdminRole {
    NONE("None"),
    /** May use the routes that change nothing. */
    VIEW("View"),
    /** May do all that the admin token may, which includes changing users. */
    FULL("Full");

    private final String word;

    AdminRole(String word) {
        this.word = word;
    }

    public static AdminRole parse(String word) {
        Checks.require(word.matches("None|View|Full"), "admin", word, "use None, View or Full");
        return valueOf(word.toUpperCase(Locale.ROOT));
    }

    public boolean includes(AdminRole other) {
        return compareTo(other) >= 0;
    }

    public String word() {
        return word;
    }
}
