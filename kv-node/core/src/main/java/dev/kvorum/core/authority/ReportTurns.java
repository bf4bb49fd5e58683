package dev.kvorum.core.authority;

import dev.kvorum.core.authority.command.MovePace;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.authority.state.NodeEntry;
import dev.kvorum.core.ring.NodeId;

/**
 * Gives this node a turn to report at fixed intervals while moves yield to clients. A report begins copies and
 * elections, so the turns of the nodes are staggered. Otherwise clients would feel those of all nodes at once.
 */
final class ReportTurns {

    private static final int INTERVAL_MS = MovePace.REPORT_EVERY_MS;

    /** The golden section of the interval, whose multiples lie far apart for any run of nodes. */
    private static final int STAGGER_MS = 1_031;

    private boolean isYielding;
    private long nextMs;

    /** Called at each tick. All nodes count from the same entry of the log, with which moves began to yield. */
    boolean takeTurn(long nowMs, AuthorityState state, NodeId self) {
        boolean wasYielding = isYielding;
        isYielding = !state.history().yielding().isEmpty();
        if (isYielding && !wasYielding) {
            nextMs = nowMs + rank(state, self) * STAGGER_MS % INTERVAL_MS;
        }
        if (!isYielding || nowMs < nextMs) {
            return false;
        }
        nextMs += ((nowMs - nextMs) / INTERVAL_MS + 1) * INTERVAL_MS;
        return true;
    }

    /** By name, because the names of nodes that were added together follow a pattern, and their ids do not. */
    private static long rank(AuthorityState state, NodeId self) {
        NodeEntry own = state.nodes().get(self);
        return state.nodes().values().stream()
                .filter(other ->
                        own != null && other.node().name().compareTo(own.node().name()) < 0)
                .count();
    }
}
