package dev.kvorum.client.error;

import java.util.Locale;

/** The failure of a request. It has no stack trace, because that would show only the client's event loop. */
public final class KvorumException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final ErrorCode code;
    private final Outcome outcome;
    private final String detail;
    private final int retryAfterMs;

    public KvorumException(ErrorCode code, Outcome outcome, String detail, int retryAfterMs) {
        super((code + " (" + outcome + "): ").toLowerCase(Locale.ROOT) + detail, null, true, false);
        this.code = code;
        this.outcome = outcome;
        this.detail = detail;
        this.retryAfterMs = retryAfterMs;
    }

    public static KvorumException notApplied(ErrorCode code, String detail) {
        return new KvorumException(code, Outcome.NOT_APPLIED, detail, 0);
    }

    public static KvorumException unknown(ErrorCode code, String detail) {
        return new KvorumException(code, Outcome.UNKNOWN, detail, 0);
    }

    public ErrorCode code() {
        return code;
    }

    public Outcome outcome() {
        return outcome;
    }

    /** What happened, for people to read. Programs should match on {@link #code}. */
    public String detail() {
        return detail;
    }

    /** How long the node asks to wait before another try; 0 if it does not ask. */
    public int retryAfterMs() {
        return retryAfterMs;
    }
}
