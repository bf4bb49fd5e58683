package dev.kvorum.core.lane;

/** Whether a node has recently been running without long pauses, and with room on its disk. */
public enum Pace {
    /**
     * The node has just started or paused, and may pause again, or its disk is full. It is a shard's home only if no
     * live replica is steady.
     */
    WARMING_UP,
    /** The node has been running without long pauses, and is preferred as a home. */
    STEADY,
    /**
     * The node's disk cannot even store a deletion. It is a shard's home only if no other replica is live, because the
     * others may be full but still able to free space. Sent from {@code Feature.EXHAUSTED_DISKS} on.
     */
    EXHAUSTED
}
