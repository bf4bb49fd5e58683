package dev.kvorum.client;

/** How durable a write must be on a replica before that replica counts towards the write quorum. */
public enum Durability {
    /** The operating system has the write. It survives a crash of the node, but not a power cut. */
    OS,
    /** The write is on the disk. */
    FSYNC
}
