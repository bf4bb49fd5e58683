package dev.kvorum.core.authority;

import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.authority.command.Command.RaiseFeatureLevel;
import dev.kvorum.core.authority.command.NodeState;
import dev.kvorum.core.authority.command.Start;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.authority.state.NodeEntry;
import dev.kvorum.core.authority.state.StateForm;
import dev.kvorum.core.ring.Feature;
import org.jspecify.annotations.Nullable;

/**
 * Decides when the Raft leader raises the cluster's feature level, the protocol version that all nodes use. After a
 * raise, builds that do not support the new level are refused. So the leader waits for an hour after the last node was
 * updated, and until then the update can be rolled back. It does not wait for a level that every build in the
 * cluster's past supported, as in a new cluster.
 */
final class FeatureLevels {

    static final int WAY_BACK_MS = 3_600_000;

    private int known;
    private long sinceMs;

    /** This node has seen every entry of the Raft log from the first one up to this index. */
    private long seenIndex;

    /** The lowest level with which a process has asked to register in the entries up to {@link #seenIndex}. */
    private int oldestBuild = Integer.MAX_VALUE;

    /**
     * Called for each applied entry of the Raft log, in order. The replicated state has only the present build of each
     * node, so only the log can tell whether there was an older one.
     */
    void onApplied(AuthorityInput.Agreed entry) {
        if (entry.index() != seenIndex + 1) {
            return;
        }
        seenIndex++;
        Command command = entry.submission() == null ? null : entry.submission().command();
        Start start = command == null ? null : Registration.startOf(command);
        if (start != null) {
            oldestBuild = Math.min(oldestBuild, start.featureLevel());
        }
    }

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
    RaiseFeatureLevel due(long nowMs, StateForm.Snapshot applied) {
        AuthorityState state = applied.state();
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
        int level = isDue ? lowest : Math.min(lowest, withoutWaiting(applied));
        return level > state.featureLevel() && (isDue || level >= Feature.REBUILDS_LEVEL)
                ? new RaiseFeatureLevel(level)
                : null;
    }

    /**
     * The level up to which the hour does not apply. One that all builds in the log support shuts none of them out. And
     * a node that has lost its data cannot get them back below {@link Feature#REBUILDS_LEVEL}, which is worse than
     * losing the way back to the first release. The level then goes on to that of ring changes, because only there do
     * volumes get a format that the first release refuses instead of taking it for damage.
     */
    private int withoutWaiting(StateForm.Snapshot applied) {
        AuthorityState state = applied.state();
        boolean isNeeded = state.nodes().values().stream().anyMatch(node -> node.state() == NodeState.PENDING);
        return Math.max(seenIndex == applied.index() ? oldestBuild : 0, isNeeded ? Feature.RING_CHANGES.level() : 0);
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
