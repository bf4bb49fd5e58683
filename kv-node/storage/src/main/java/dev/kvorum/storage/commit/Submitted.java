package dev.kvorum.storage.commit;

/**
 * Whether a write operation was queued. With every value but {@link #ACCEPTED} it is certain that the operation was not
 * and will not be written.
 */
public enum Submitted {
    /** The operation is queued. Its listener will be answered, exactly once. */
    ACCEPTED,
    /** Too many bytes wait for the disk; a later try may succeed. */
    QUEUE_FULL,
    /** Free disk space is below the reserve. Reads go on, and writes resume when space was freed. */
    DISK_FULL,
    /** An earlier write failed. Only a restart helps, which checks what is on the disk. */
    BROKEN,
    /** The storage is closing or closed. */
    CLOSED
}
