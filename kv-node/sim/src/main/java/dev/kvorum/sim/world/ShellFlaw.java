package dev.kvorum.sim.world;

/**
 * Planted bugs in the shell around the lanes, which handles disks, restarts and new rings. The simulator switches them
 * on one at a time to prove that its checkers find them.
 */
public enum ShellFlaw {
    /** A restarted process reuses the actor of the process before it, so two different writes get the same dot. */
    ACTOR_SURVIVES_RESTART,
    /** The disk reports a write as durable before it is. */
    STORED_BEFORE_SYNC,
    /** A restarted process serves what it finds in the kernel's cache without syncing it first. */
    OPENED_WITHOUT_SYNC,
    /** Writes reach the disk in another order than that in which they were submitted. */
    STORES_OUT_OF_ORDER,
    /** A node that has lost its objects keeps its volume id, and so votes as if it still had them. */
    AMNESIAC_VOTES,
    /** After a power failure, a node votes before it has merged the writes that it may have lost. */
    TORN_TAIL_VOTES,

    /** A restarted node goes back to the cluster's first ring, and forgets the one that it had before. */
    STALE_RING_AFTER_RESTART,

    /** A failed read of the disk is treated as if the key did not exist. */
    FAILED_READ_IS_ABSENT,
    /** The lanes of a node are not told that the node was paused, or that other nodes considered it dead. */
    ABSENCE_UNNOTICED,
    /** A write to the disk that failed is reported as durable. */
    FAILED_STORE_IS_STORED
}
