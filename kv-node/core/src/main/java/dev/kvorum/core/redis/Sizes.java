package dev.kvorum.core.redis;

import dev.kvorum.core.version.Limits;
import org.jspecify.annotations.Nullable;

/** The error lines for arguments that cannot be stored. Each method returns null if the size is allowed. */
public final class Sizes {

    private Sizes() {}

    public static @Nullable String keyError(int bytes) {
        if (bytes == 0) {
            return "ERR bad_request key is empty; a key has 1 to " + Limits.MAX_KEY_BYTES + " bytes";
        }
        return bytes <= Limits.MAX_KEY_BYTES
                ? null
                : "ERR key_too_large key of " + bytes + " bytes; a key has at most " + Limits.MAX_KEY_BYTES;
    }

    public static @Nullable String pairError(int bytes, int maxPairBytes) {
        return bytes <= maxPairBytes
                ? null
                : "ERR value_too_large key and value of " + bytes + " bytes; together they have at most " + maxPairBytes
                        + " (maxPairBytes)";
    }
}
