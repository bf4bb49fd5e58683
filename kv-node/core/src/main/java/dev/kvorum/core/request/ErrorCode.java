package dev.kvorum.core.request;

/**
 * Why a request failed. Clients rely on the strings, such as {@code bad_request}, so these never change. Messages
 * between nodes carry the ordinal, so new constants go to the end.
 */
public enum ErrorCode {
    BAD_REQUEST("bad_request"),
    KEY_TOO_LARGE("key_too_large"),
    VALUE_TOO_LARGE("value_too_large"),
    BUCKET_UNKNOWN("bucket_unknown"),
    SIBLING_LIMIT("sibling_limit"),
    WRONG_KIND("wrong_kind"),
    QUORUM_UNAVAILABLE("quorum_unavailable"),
    SESSION_BEHIND("session_behind"),
    TIMEOUT("timeout"),
    OVERLOADED("overloaded"),
    STORAGE_FULL("storage_full"),
    FENCED("fenced"),
    STARTING("starting"),
    POSSIBLE_LOSS("possible_loss"),
    IDEMPOTENCY_MISMATCH("idempotency_mismatch"),
    CROSS_SLOT("cross_slot"),
    NODES_TOO_OLD("nodes_too_old"),
    BUCKET_FULL("bucket_full");

    private final String word;

    ErrorCode(String word) {
        this.word = word;
    }

    /** The code as clients see it, such as {@code quorum_unavailable}. */
    public String word() {
        return word;
    }
}
