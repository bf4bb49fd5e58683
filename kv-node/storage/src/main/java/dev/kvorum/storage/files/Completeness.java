package dev.kvorum.storage.files;

/**
 * Whether a volume holds everything that it ever acknowledged. Stored in the commit file, so that a further restart
 * does not forget it.
 */
public enum Completeness {
    /** Holds everything that it ever acknowledged. */
    COMPLETE,
    /** Acknowledged writes may be missing since a kernel restart, until the node has merged other replicas. */
    OWES_MERGE
}
