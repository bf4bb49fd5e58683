package dev.kvorum.server.admin;

import dev.kvorum.core.authority.command.ClusterSetting;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.change.RingChange;
import dev.kvorum.core.ring.change.RingTarget;
import dev.kvorum.core.ring.change.Row;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Estimates how many seconds it takes to move shards between nodes when the ring changes. */
final class MoveTimes {
    /**
     * The approximate fixed cost of moving one shard, however small: each stage of the move must be committed to the
     * authority's log.
     */
    private static final int ROUNDS_MS = 200;

    private MoveTimes() {}

    /**
     * Estimates the seconds that a planned ring change takes. The node that sends and receives the most shards
     * determines the time; it is assumed to copy at the configured rate limit.
     */
    static long planned(AuthorityState state, RingTarget target, long shardBytes) {
        Map<NodeId, Long> moves = new HashMap<>();
        for (Row row : state.rows()) {
            List<NodeId> wanted = target.table().get(row.shard());
            Stream.concat(wanted.stream(), row.readSet().stream())
                    .filter(node -> wanted.contains(node) != row.readSet().contains(node))
                    .forEach(node -> moves.merge(node, 1L, Long::sum));
        }
        long most = moves.values().stream().max(Long::compare).orElse(0L);
        long copyMs = most * shardBytes * 1_000 / state.setting(ClusterSetting.BYTES_PER_SECOND_PER_NODE);
        return Math.ceilDiv(
                copyMs + most * ROUNDS_MS / state.setting(ClusterSetting.MAX_CONCURRENT_MOVES_PER_NODE), 1_000);
    }

    /**
     * Estimates the seconds that the running ring change still needs, by extrapolating from the shard moves that are
     * done. Until the first move is done, returns the estimate of {@link #planned}.
     */
    static long left(AuthorityState state, RingChange running, int movesLeft, long shardBytes) {
        long done = (long) running.moves() - movesLeft;
        long elapsedMs = System.currentTimeMillis() - running.askedAtMs();
        return done > 0 && elapsedMs > 0
                ? Math.ceilDiv(elapsedMs * movesLeft, done * 1_000)
                : planned(state, state.history().target(), shardBytes);
    }
}
