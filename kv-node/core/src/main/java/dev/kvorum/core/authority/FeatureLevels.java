package dev.kvorum.core.authority;

import dev.kvorum.core.authority.Command.RaiseFeatureLevel;
import org.jspecify.annotations.Nullable;

/**
 * Decides when the Raft leader raises the cluster's feature level, the protocol version that all nodes use. After a
 * raise, builds that do not support the new level are refused. So the leader waits for an hour after the last node was
 * updated, and until then the update can be rolled back. In a new cluster it does not wait.
 */
final class FeatureLevels {

    /** The highest feature level (version of the cluster's protocols) that this build supports. */
    static final int KNOWN = 5;

    /**
     * The first version of the cluster's protocols in which a node can report that it has finished copying or deleting
     * a shard's data ({@link Command.Rebuilt}).
     */
    static final int REBUILDS = 2;

    static final int WAY_BACK_MS = 3_600_000;

    private int known;
    private long sinceMs;

    /**
     * Called when this node becomes the Raft leader. It cannot know how long ago the nodes were updated, so it restarts
     * the one-hour wait before the feature level is raised.
     */
    void begin() {
        known = 0;
    }

    /**
     * The command that raises the feature level, if it is time for that; otherwise null. The leader must call this
     * regularly, to notice when nodes have been updated.
     */
    @Nullable
    RaiseFeatureLevel due(long nowMs, AuthorityState state) {
        int lowest = state.nodes().values().stream()
                .filter(NodeEntry::isCurrent)
                .mapToInt(NodeEntry::featureLevel)
                .min()
                .orElse(0);
        if (lowest != known) {
            known = lowest;
            sinceMs = nowMs;
        }
        boolean isDue = nowMs - sinceMs >= WAY_BACK_MS || isNew(state);
        return lowest > state.featureLevel() && isDue ? new RaiseFeatureLevel(lowest) : null;
    }

    /**
     * Whether every node has started only once. Such a cluster has no former build to roll back to, so its feature
     * level can be raised at once.
     */
    private static boolean isNew(AuthorityState state) {
        return state.nodes().values().stream()
                .allMatch(node -> node.registered() != null
                        && node.registered().boot() == 1
                        && node.former().isEmpty());
    }
}
