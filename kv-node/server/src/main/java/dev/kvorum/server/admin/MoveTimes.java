package dev.kvorum.server.admin;

import dev.kvorum.core.authority.AuthorityState;
import dev.kvorum.core.authority.ClusterSetting;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.RingChange;
import dev.kvorum.core.ring.RingTarget;
import dev.kvorum.core.ring.Row;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Estimates how many seconds a ring change takes. */
final class MoveTimes {
    /** About how long the move of an empty shard takes, for its rounds through the authority's log. */
    private static final int ROUNDS_MS = 200;

    private MoveTimes() {}

    /** The time that the busiest node needs at the full rate that the settings allow. */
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

    /** The time that the running change still needs, by its pace so far once a move is done. */
    static long left(AuthorityState state, RingChange running, int movesLeft, long shardBytes) {
        long done = (long) running.moves() - movesLeft;
        long elapsedMs = System.currentTimeMillis() - running.askedAtMs();
        return done > 0 && elapsedMs > 0
                ? Math.ceilDiv(elapsedMs * movesLeft, done * 1_000)
                : planned(state, state.history().target(), shardBytes);
    }
}
