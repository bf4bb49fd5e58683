package dev.kvorum.core.redis.ordered;

import dev.kvorum.core.resp.CommandError;
import dev.kvorum.core.resp.Words;

/** One end of a collection: for a list left or right, for a sorted set the lowest or highest score. */
public enum End {
    FIRST,
    LAST;

    /** Reads the word that names an end. */
    static End of(Words words, int at, String first, String last) {
        if (!words.is(at, first) && !words.is(at, last)) {
            throw CommandError.syntax();
        }
        return words.is(at, first) ? FIRST : LAST;
    }
}
