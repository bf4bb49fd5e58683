package dev.kvorum.core.authority;

import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.authority.command.Command.BarrierPassed;
import dev.kvorum.core.authority.command.Command.Rebuilt;
import dev.kvorum.core.authority.command.ShardEpoch;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.authority.state.ShardState;
import dev.kvorum.core.authority.state.StateForm.Snapshot;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.change.Move;
import java.util.List;
import java.util.function.Predicate;

/**
 * Decides when this node sends the next of its reports of one kind. Each report is an entry of the log that every node
 * stores, and most bring a new ring and with it further barriers. So a report that holds up no copy waits for up to a
 * second, and then names many shards.
 */
final class ReportPace {

    private static final int GATHER_MS = 1_000;

    private long answerIndex;
    private long gathersUntilMs = Long.MIN_VALUE;

    void onSent(long nowMs) {
        gathersUntilMs = nowMs + GATHER_MS;
    }

    void onAnswered(long index) {
        answerIndex = index;
    }

    boolean allows(long nowMs, Command report, Snapshot durable) {
        // Until the stored state shows the last report, the next one would repeat it.
        return durable.index() >= answerIndex && (nowMs >= gathersUntilMs || isUrgent(report, durable.state()));
    }

    private static boolean isUrgent(Command report, AuthorityState state) {
        if (report instanceof Rebuilt rebuilt) {
            return isUrgent(rebuilt, state);
        }
        return report instanceof BarrierPassed passed
                && (count(passed.shards(), state, shard -> !shard.incomplete().isEmpty()) > 0
                        || !isMoving(passed.node(), state));
    }

    /** A node that copies shards reports when half of them are done. The other half keeps it busy meanwhile. */
    private static boolean isUrgent(Rebuilt report, AuthorityState state) {
        Predicate<ShardState> isMissing =
                shard -> shard.entry().isReplica(report.node()) && !shard.row().isComplete(report.node());
        long missing = state.shards().stream().filter(isMissing).count();
        return missing == 0 ? !isMoving(report.node(), state) : 2 * count(report.shards(), state, isMissing) >= missing;
    }

    /** Whether the node is the source or target of a copy. If not, nothing else would go on while it gathers. */
    private static boolean isMoving(NodeId node, AuthorityState state) {
        return state.shards().stream()
                .map(shard -> shard.row().move())
                .anyMatch(move -> move != null && move.stage() == Move.Stage.COPYING && move.involves(node));
    }

    private static long count(List<ShardEpoch> reported, AuthorityState state, Predicate<ShardState> condition) {
        return reported.stream()
                .map(each -> state.shards().get(each.shard()))
                .filter(condition)
                .count();
    }
}
