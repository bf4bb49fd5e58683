package dev.kvorum.core.authority;

import dev.kvorum.core.authority.Command.RaiseFeatureLevel;
import org.jspecify.annotations.Nullable;

/**
 * Decides when the leader raises the cluster's feature level. Nodes use only the features of this level, which all of
 * them know. Once the level is raised, nodes with older builds that do not know it are refused. So the leader waits for
 * an hour after the last node was updated, and until then an update can be rolled back. In a new cluster it does not
 * wait.
 */
final class FeatureLevels {

    /** The highest level that this build knows. */
    static final int KNOWN = 5;

    /** The first feature level at which nodes know {@link Command.Rebuilt}. */
    static final int REBUILDS = 2;

    static final int WAY_BACK_MS = 3_600_000;

    private int known;
    private long sinceMs;

    /**
     * Called when this node becomes the leader. It does not know how long the nodes have had their builds, so the hour
     * begins again.
     */
    void begin() {
        known = 0;
    }

    /**
     * The command to propose now; null when there is none. Must be called regularly while this node leads, to notice
     * new builds.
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

    /** Whether every node runs for the first time, so that there is no former build to go back to. */
    private static boolean isNew(AuthorityState state) {
        return state.nodes().values().stream()
                .allMatch(node -> node.registered() != null
                        && node.registered().boot() == 1
                        && node.former().isEmpty());
    }
}
