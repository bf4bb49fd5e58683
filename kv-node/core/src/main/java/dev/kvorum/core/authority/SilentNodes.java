package dev.kvorum.core.authority;

import dev.kvorum.core.authority.command.Command.NoteSilent;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.authority.state.NodeEntry;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.NodeId;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides when the Raft leader records which nodes are silent. The rules must give the same result on every node, so
 * they learn of membership only through the log. Only ring changes need that, so nothing is recorded between them.
 */
final class SilentNodes {

    /** The copies of a silent node are cancelled, which a short pause or a false suspicion should not cause. */
    static final int PATIENCE_MS = 5_000;

    private final TreeMap<NodeId, Long> missedSinceMs = new TreeMap<>();

    /** Called when this node becomes the Raft leader. */
    void begin() {
        missedSinceMs.clear();
    }

    /** The command that corrects the list of the running ring change, or null. The leader must call this regularly. */
    @Nullable
    NoteSilent due(long nowMs, AuthorityState state, SortedSet<NodeId> answering) {
        List<NodeId> missed = missed(state, answering);
        missedSinceMs.keySet().retainAll(missed);
        missed.forEach(node -> missedSinceMs.putIfAbsent(node, nowMs));
        List<NodeId> silent = missed.stream()
                .filter(node -> state.history().silent().contains(node)
                        || nowMs - missedSinceMs.getOrDefault(node, nowMs) >= PATIENCE_MS)
                .toList();
        return state.history().running() == null ? null : noting(silent, state);
    }

    /** The command that must precede a ring change, or null. Without a running one, no copy is at stake. */
    static @Nullable NoteSilent beforeChange(AuthorityState state, SortedSet<NodeId> answering) {
        return state.history().running() == null ? noting(missed(state, answering), state) : null;
    }

    private static List<NodeId> missed(AuthorityState state, SortedSet<NodeId> answering) {
        return state.nodes().values().stream()
                .filter(node -> node.isCurrent() && !answering.contains(node.id()))
                .map(NodeEntry::id)
                .toList();
    }

    private static @Nullable NoteSilent noting(List<NodeId> silent, AuthorityState state) {
        boolean isKnown = state.featureLevel() >= Feature.MOVES_BESIDE_SILENT_NODES.level();
        return isKnown && !silent.equals(state.history().silent()) ? new NoteSilent(silent) : null;
    }
}
