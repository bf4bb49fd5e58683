package dev.kvorum.core.authority.command;

import java.util.Locale;

/**
 * Where a node is in its life cycle, as recorded by the authority. Stored by ordinal, so constants may only be
 * appended.
 */
public enum NodeState {
    /** The bootstrap document names the node, but it has not registered yet. */
    EXPECTED,
    /** The node is registered, and its volume has the data that it should have. */
    ACTIVE,
    /**
     * The node came back on a new volume and is rebuilding its shards. As an incomplete replica it stores new writes,
     * but neither coordinates nor votes. It becomes active when it has all its shards.
     */
    PENDING,
    /**
     * The node's volume was declared lost. Its data are never accepted again; the node can return only on a new volume.
     */
    LOST,
    /**
     * The node was taken out of the cluster for good, after all its shards had moved away. A new node may reuse its
     * name, but not its id or its volume.
     */
    RETIRED;

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
