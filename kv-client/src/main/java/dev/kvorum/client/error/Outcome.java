package dev.kvorum.client.error;

/** Whether a failed request may still have changed data. */
public enum Outcome {
    /** The request had no effect and will have none, so it is safe to repeat. Every failed read has this outcome. */
    NOT_APPLIED,
    /** The write may have been applied already, may be applied later, or never. */
    UNKNOWN
}
