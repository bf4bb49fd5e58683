package dev.kvorum.core.authority.command;

import java.util.Locale;

/**
 * Where a node is in its life cycle, as recorded by the cluster's Raft group. Stored by ordinal, so constants may only
 * be appended.
 */
public enum NodeState {
    /** The cluster's initial configuration names the node, but it has not registered yet. */
    EXPECTED,
    /** The node is registered, and its disk has the data that it should have. */
    ACTIVE,
    /**
     * The node came back with an empty disk and is copying its shards from other replicas. For a shard that it still
     * lacks it stores new writes, but neither coordinates writes nor counts towards read quorums. It becomes active
     * when it has all its shards.
     */
    PENDING,
    /**
     * The node's disk was declared lost. Its data are never accepted again; the node can return only with an empty
     * disk.
     */
    LOST,
    /**
     * The node was taken out of the cluster for good, after all its shards had moved away. A new node may reuse its
     * name, but not its id or its data directory.
     */
    RETIRED;

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
