package dev.kvorum.core.redis;

import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.KeyLimit;
import dev.kvorum.core.ring.BucketTraits;
import org.jspecify.annotations.Nullable;

/** The error lines for arguments that cannot be stored. Each is null if the size is allowed. */
public final class Sizes {

    private Sizes() {}

    public static @Nullable String keyError(int bytes) {
        return keyError(bytes, KeyLimit.WIDE);
    }

    public static @Nullable String keyError(int bytes, KeyLimit limit) {
        Failed refusal = limit.refusal(bytes);
        return refusal == null ? null : "ERR " + refusal.code().word() + " " + refusal.detail();
    }

    public static @Nullable String pairError(int bytes, int maxPairBytes) {
        return bytes <= maxPairBytes
                ? null
                : "ERR value_too_large key and value of " + bytes + " bytes; together they have at most " + maxPairBytes
                        + " (maxPairBytes)" + remedy(maxPairBytes);
    }

    /** Ends an error about this {@code maxPairBytes}; empty if no bucket takes more. */
    public static String remedy(int maxPairBytes) {
        return maxPairBytes < BucketTraits.MAX_LEADER_PAIR_BYTES ? BucketTraits.REDIS_REMEDY : "";
    }
}
