package dev.kvorum.sim.world;

/**
 * Known bugs in the code around the replication state machines, which handles disks, restarts and changes of shard
 * placement. The simulator switches them on one at a time to prove that its checkers find them.
 */
public enum ShellFlaw {
    /**
     * A deliberate bug: a restarted process reuses the writer id of the process before it, so two different writes get
     * the same write id.
     */
    ACTOR_SURVIVES_RESTART,
    /** A deliberate bug: the disk reports a write as durable before it is. */
    STORED_BEFORE_SYNC,
    /** A deliberate bug: a restarted process serves what it finds in the kernel's cache without syncing it first. */
    OPENED_WITHOUT_SYNC,
    /** A deliberate bug: writes reach the disk in another order than that in which they were submitted. */
    STORES_OUT_OF_ORDER,
    /**
     * A deliberate bug: a node whose disk was wiped serves clients and counts towards read quorums as if it still had
     * its data.
     */
    AMNESIAC_VOTES,
    /**
     * A deliberate bug: after a power failure, a node counts towards read quorums before it has fetched the writes that
     * it may have lost.
     */
    TORN_TAIL_VOTES,
    /**
     * A deliberate bug: a node learns from another node's message that there is a newer placement of shards, but does
     * not fetch it.
     */
    RING_BEHIND_IGNORED,
    /**
     * A deliberate bug: a restarted node goes back to the cluster's initial placement of shards, and forgets the one
     * that it had before.
     */
    STALE_RING_AFTER_RESTART,
    /**
     * A deliberate bug: a node with a new, empty disk starts with its old cluster configuration, which says that it
     * holds all data of its shards.
     */
    NEW_VOLUME_UNDER_OLD_ROWS,
    /** A deliberate bug: a failed read of the disk is treated as if the key did not exist. */
    FAILED_READ_IS_ABSENT,
    /**
     * A deliberate bug: the replication state machines of a node are not told that the node was paused, or that other
     * nodes considered it dead.
     */
    ABSENCE_UNNOTICED,
    /** A deliberate bug: a write to the disk that failed is reported as durable. */
    FAILED_STORE_IS_STORED
}
