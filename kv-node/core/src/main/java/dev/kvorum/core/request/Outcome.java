package dev.kvorum.core.request;

/** Whether a write that failed may have taken effect anyway. */
public enum Outcome {
    /**
     * Nothing was written, nor will be: the write was neither stored by its coordinator nor sent, or every node that
     * got it refused it before applying it.
     */
    NOT_APPLIED,
    /** The write may have been applied already, may be applied later, or never. */
    UNKNOWN;

    /** The word that clients see: {@code not_applied} or {@code unknown}. */
    public String word() {
        return switch (this) {
            case NOT_APPLIED -> "not_applied";
            case UNKNOWN -> "unknown";
        };
    }
}
