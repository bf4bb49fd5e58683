package dev.kvorum.core.request;

/** What the changes of a transaction mean for a full disk. Messages carry the ordinal. */
public enum DiskUse {
    /** They only delete the expired values that a read has found, so no disk refuses them. */
    READS,
    /** They may use the disk's reserve. */
    SHRINKS,
    GROWS
}
