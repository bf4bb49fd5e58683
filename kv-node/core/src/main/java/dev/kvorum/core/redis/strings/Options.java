package dev.kvorum.core.redis.strings;

import dev.kvorum.core.resp.Words;
import java.nio.charset.StandardCharsets;
import java.util.Locale;

/** The words of a command as its parser needs them. The server offers them straight from its input buffer. */
public interface Options {

    int count();

    int length(int at);

    /** The word in an array that the caller may keep. */
    byte[] bytes(int at);

    String text(int at);

    /** The word in lower case. */
    default String word(int at) {
        return text(at).toLowerCase(Locale.ROOT);
    }

    long number(int at);

    /** The time to which a relative expiry is added to see whether it overflows. */
    long nowMs();

    static Options of(Words words, long nowMs) {
        record OfWords(Words words, long nowMs) implements Options {
            @Override
            public int count() {
                return words.size();
            }

            @Override
            public int length(int at) {
                return bytes(at).length;
            }

            @Override
            public byte[] bytes(int at) {
                return words.get(at);
            }

            @Override
            public String text(int at) {
                return new String(bytes(at), StandardCharsets.UTF_8);
            }

            @Override
            public long number(int at) {
                return words.integer(at);
            }
        }
        return new OfWords(words, nowMs);
    }
}
