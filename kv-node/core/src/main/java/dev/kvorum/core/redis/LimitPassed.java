package dev.kvorum.core.redis;

import java.util.Objects;

/** Ends a program that needs more work or memory than it may have. All its changes are discarded. */
public final class LimitPassed extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** The reason is a sentence for the client that names the limit, without an error code. */
    public LimitPassed(String reason) {
        super(reason, null, false, false);
    }

    public String reason() {
        return Objects.requireNonNull(getMessage());
    }
}
