package dev.kvorum.storage.files;

/**
 * Whether a node's volume is known to hold every write that it ever acknowledged. Stored in the file {@code commit}, so
 * that a further restart does not forget a possible loss.
 */
public enum Completeness {
    /** No acknowledged write is missing. */
    COMPLETE,
    /** Acknowledged writes may be missing, as after a power cut, until the node has merged. */
    OWES_MERGE
}
