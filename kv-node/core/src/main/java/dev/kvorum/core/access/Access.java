package dev.kvorum.core.access;

import dev.kvorum.core.ring.Checks;
import java.util.Locale;

/** What a request does with a key. The binary form of a {@link Right} has one byte for each, by ordinal. */
public enum Access {
    /** Learns the value of a key, or anything else about it. */
    READ,
    /** Sets or deletes a key. A write whose answer depends on the former value also needs {@link #READ}. */
    WRITE;

    public static Access parse(String word) {
        Checks.require(word.equals("read") || word.equals("write"), "allow", word, "use read or write");
        return valueOf(word.toUpperCase(Locale.ROOT));
    }

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
