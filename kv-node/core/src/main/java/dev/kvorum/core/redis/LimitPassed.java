package dev.kvorum.core.redis;

import java.util.Objects;

/** Ends a program that needs more work or memory than it may have. All its changes are discarded. */
public final class LimitPassed extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final boolean isOnMemory;

    /** The reason is a sentence for the client that names the limit, without an error code. */
    public LimitPassed(String reason) {
        this(reason, false);
    }

    private LimitPassed(String reason, boolean isOnMemory) {
        super(reason, null, false, false);
        this.isOnMemory = isOnMemory;
    }

    /** For a limit that rises with the memory that is reserved for the run. */
    public static LimitPassed onMemory(String reason) {
        return new LimitPassed(reason, true);
    }

    public boolean isOnMemory() {
        return isOnMemory;
    }

    public String reason() {
        return Objects.requireNonNull(getMessage());
    }
}
