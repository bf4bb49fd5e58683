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

    /** Leaves room to add the time of day. */
    long MAX_TIMEOUT_MS = Long.MAX_VALUE / 2;

    static long checkedMs(long timeoutMs) {
        if (timeoutMs < 0 || timeoutMs > MAX_TIMEOUT_MS) {
            throw new CommandError(timeoutMs < 0 ? "ERR timeout is negative" : "ERR timeout is out of range");
        }
        return timeoutMs;
    }

    /** How long to wait; 0 for ever. Throws {@link CommandError} if the words are wrong. */
    long timeoutMs(Words words);

    /** The keys whose new elements end the wait, in the order in which they are tried. */
    List<byte[]> keys(Words words);

    /** The consumer group for which the command reads, or null. */
    default byte @Nullable [] group(Words words) {
        return null;
    }

    /** The command for all tries after the client has begun to wait. */
    default Words retried(Words words) {
        return words;
    }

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
