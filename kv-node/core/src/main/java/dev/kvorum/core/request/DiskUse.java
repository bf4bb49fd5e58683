package dev.kvorum.core.request;

/** What the changes of a request mean for a full disk or bucket. Messages carry the ordinal. */
public enum DiskUse {
    /** They only delete the expired values that a read has found, so no disk refuses them. */
    READS,
    /** They may use the disk's reserve. */
    SHRINKS,
    GROWS,
    /** They add what a consumer needs to take or finish its job. Needs feature level 18. */
    CONSUMES
}
