package dev.kvorum.core.request;

import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import org.jspecify.annotations.Nullable;

/** The lengths that a client's keys may have. An older node would close its link at a key that it cannot read. */
public enum KeyLimit {
    /** Below {@link Feature#LARGE_VALUES}. */
    NARROW(1, 1_024),
    WIDE(0, Key.MAX_BYTES);

    private final int minBytes;
    private final int maxBytes;

    KeyLimit(int minBytes, int maxBytes) {
        this.minBytes = minBytes;
        this.maxBytes = maxBytes;
    }

    public int maxBytes() {
        return maxBytes;
    }

    /** Why a key of this length is refused; null if it is allowed. */
    public @Nullable Failed refusal(int bytes) {
        if (bytes >= minBytes && bytes <= maxBytes) {
            return null;
        }
        String remedy = " needs feature level " + Feature.LARGE_VALUES.level() + ": update all nodes";
        if (bytes == 0) {
            return Failed.notApplied(ErrorCode.BAD_REQUEST, "the empty key" + remedy);
        }
        return Failed.notApplied(
                ErrorCode.KEY_TOO_LARGE,
                "the key has " + bytes + " bytes; "
                        + (bytes > Key.MAX_BYTES
                                ? "a key has at most " + Key.MAX_BYTES
                                : "a key of more than " + maxBytes + remedy));
    }
}
