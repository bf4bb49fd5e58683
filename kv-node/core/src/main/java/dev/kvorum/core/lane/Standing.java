package dev.kvorum.core.lane;

/** What a node may do with the data on its disk. */
public enum Standing {
    /** The store is not open yet, or the node has not joined a cluster yet. It refuses every request. */
    STARTING,
    /**
     * The kernel restarted, so writes that were not synced yet may be missing. The node coordinates and acknowledges
     * writes, but does not vote in reads until it has merged its shards from N−W+1 other replicas.
     */
    MERGING,
    /** The data are complete: the node coordinates requests, acknowledges writes and votes in reads. */
    VOTING,
    /**
     * The node is about to stop. It still takes writes as a replica, but coordinates nothing new and is not the home of
     * any shard.
     */
    DRAINING,
    /**
     * The data must not be used: the disk was wiped or damaged, a sync failed, or another process runs under this
     * node's identity. The node does nothing until that is resolved, usually by a rebuild or a restart.
     */
    FENCED
}
