package dev.kvorum.core.authority;

import java.util.Locale;

/**
 * What the authority (the cluster's Raft group) knows about a node. Stored by ordinal, so constants may only be
 * appended.
 */
public enum NodeState {
    /** The bootstrap document names the node, but it has not registered yet. */
    EXPECTED,
    /** The node is registered, and its volume has the data that it should have. */
    ACTIVE,
    /**
     * The node is registered with a new volume that lacks the data of its shards. It takes writes, but neither
     * coordinates nor votes in reads. It copies the data from other replicas, and is active when it has all.
     */
    PENDING,
    /** The node's volume was declared lost: nothing from that volume counts again. */
    LOST,
    /**
     * The node was taken out of the cluster for good, after it held no shards any more. Another node may take its name,
     * but never its id or volume.
     */
    RETIRED;

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
