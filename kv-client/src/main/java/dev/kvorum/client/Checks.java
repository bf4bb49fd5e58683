package dev.kvorum.client;

import dev.kvorum.client.error.ErrorCode;
import dev.kvorum.client.error.KvorumException;
import dev.kvorum.client.route.Once;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Validates the arguments that an application passes to the client. */
final class Checks {

    private static final int MAX_KEY_BYTES = 8_192;

    /** The most that any bucket allows. Nodes check the bucket's own limit, which may rise at any time. */
    private static final int MAX_ENTRY_BYTES = (64 << 20) + MAX_KEY_BYTES;

    private static final Duration LONGEST = Duration.ofMillis(1L << 47);

    private Checks() {}

    static int range(String name, int number, int most) {
        if (number < 1 || number > most) {
            throw new IllegalArgumentException(name + " is " + number + "; use 1 to " + most);
        }
        return number;
    }

    static long millis(String name, Duration duration) {
        if (duration.isNegative() || duration.compareTo(LONGEST) > 0 || duration.toMillis() == 0) {
            throw new IllegalArgumentException(name + " is " + duration + "; use 1 ms to 2^47 ms");
        }
        return duration.toMillis();
    }

    static String header(String name, String text, int most) {
        if (text.isBlank() || text.length() > most || !text.chars().allMatch(c -> c >= ' ' && c < 127)) {
            throw new IllegalArgumentException(name + " must have 1 to " + most + " printable ASCII characters");
        }
        return text.strip();
    }

    /** Refuses half a surrogate pair. Java would encode it as a question mark, so that two keys would become one. */
    static String whole(String name, String text) {
        for (int at = 0; at < text.length(); at++) {
            if (Character.isSurrogate(text.charAt(at)) && Character.isBmpCodePoint(text.codePointAt(at++))) {
                throw new IllegalArgumentException(name + " holds half a surrogate pair at index " + (at - 1)
                        + "; cut text only between whole characters");
            }
        }
        return text;
    }

    static Once ownId(String text) {
        String id = header("an idempotency key", text, 128);
        if (!id.equals(text) || id.startsWith("kv1:")) {
            throw new IllegalArgumentException("an idempotency key must not begin with kv1: or have a blank at an end");
        }
        return new Once.Own(id);
    }

    static String context(String context) {
        return header("a context", context, 4_096);
    }

    /**
     * The error with which any bucket would refuse a key or value of this size, or else null. Checking in
     * the client keeps oversized requests out of its queue, and so bounds the queue's memory.
     */
    static @Nullable KvorumException refusal(Key key, int valueBytes) {
        int keyBytes = key.shared().length;
        if (keyBytes > MAX_KEY_BYTES) {
            return KvorumException.notApplied(
                    ErrorCode.KEY_TOO_LARGE, "the key has " + keyBytes + " bytes; a key has at most " + MAX_KEY_BYTES);
        }
        int mostBytes = MAX_ENTRY_BYTES - keyBytes;
        if (valueBytes > mostBytes) {
            return KvorumException.notApplied(
                    ErrorCode.VALUE_TOO_LARGE,
                    "the value has " + valueBytes + " bytes; beside this key it has at most " + mostBytes);
        }
        return null;
    }
}
