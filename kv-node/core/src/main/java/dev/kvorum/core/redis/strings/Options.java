package dev.kvorum.core.redis.strings;

import dev.kvorum.core.resp.Words;
import java.util.Locale;

/**
 * The words of a command as a parser of options needs them. The door offers them without copying the value of a SET.
 */
public interface Options {

    int count();

    String text(int at);

    /** The word in lower case. */
    default String word(int at) {
        return text(at).toLowerCase(Locale.ROOT);
    }

    long number(int at);

    static Options of(Words words) {
        return new Options() {
            @Override
            public int count() {
                return words.size();
            }

            @Override
            public String text(int at) {
                return words.text(at);
            }

            @Override
            public long number(int at) {
                return words.integer(at);
            }
        };
    }
}
