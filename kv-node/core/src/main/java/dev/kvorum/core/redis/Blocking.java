package dev.kvorum.core.redis;

import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.CommandError;
import dev.kvorum.core.resp.Words;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How the door waits for a blocking command. The command itself never blocks: it answers nil, and the door repeats it.
 */
public interface Blocking {

    /** The timeout of a command that does not wait, such as {@code XREAD} without {@code BLOCK}. */
    long NO_WAIT = -1;

    /** How long to wait; 0 for ever. Throws {@link CommandError} if the words are wrong. */
    long timeoutMs(Words words);

    /** The keys whose new elements end the wait, in the order in which they are tried. */
    List<byte[]> keys(Words words);

    /** The command that tries only the key with this index in {@link #keys}. */
    Words alone(Words words, int index);

    /** A command to run once before the first try of that key, to learn what {@code $} stands for; or null. */
    default @Nullable Words pinning(Words words, int index) {
        return null;
    }

    /** The command with the answer to {@link #pinning} in the place of that key's {@code $}. */
    default Words pinned(Words words, int index, Answer answer) {
        return words;
    }
}
