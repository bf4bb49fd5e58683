package dev.kvorum.core.lane;

/** What a node may do with the data on its disk. */
public enum Standing {
    /** The store is not open yet, or the node has not joined a cluster yet. It refuses every request. */
    STARTING,
    /**
     * The kernel restarted, so writes that were not synced yet may be missing. The node coordinates and acknowledges
     * writes. It does not vote until it has merged the missing writes from N−W+1 other replicas.
     */
    MERGING,
    /** The normal state: the node coordinates requests, acknowledges writes, and votes. */
    VOTING,
    /** The node is about to stop. It still stores writes as a replica, but coordinates no new requests. */
    DRAINING,
    /**
     * The data must not be used: the disk was wiped or damaged, a sync failed, or another process runs under this
     * node's identity. The node does nothing until that is resolved, usually by a rebuild or a restart.
     */
    FENCED
}
