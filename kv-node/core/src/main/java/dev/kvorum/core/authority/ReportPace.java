package dev.kvorum.core.authority;

import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.authority.command.Command.BarrierPassed;
import dev.kvorum.core.authority.command.Command.PaceMoves;
import dev.kvorum.core.authority.command.Command.Rebuilt;
import dev.kvorum.core.authority.command.MovePace;
import dev.kvorum.core.authority.command.ShardEpoch;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.authority.state.ShardState;
import dev.kvorum.core.authority.state.StateForm.Snapshot;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.change.Move;
import java.util.List;
import java.util.stream.Stream;

/**
 * Decides when this node sends the next of its reports of one kind. Each report is an entry of the log that every node
 * stores, and most bring a new ring and with it further barriers. So a report waits for about two seconds, and then
 * names many shards, unless some node would meanwhile run out of shards to copy. While moves yield to clients it waits
 * even then, for the node's {@linkplain ReportTurns turn}, which also limits how often a shard changes its stage.
 */
final class ReportPace {

    private static final int GATHER_MS = 2_000;

    private long answerIndex;
    private long sentMs = Long.MIN_VALUE / 2;

    void onSent(long nowMs) {
        sentMs = nowMs;
    }

    void onAnswered(long index) {
        answerIndex = index;
    }

    boolean allows(long nowMs, Command report, Snapshot durable, boolean hasTurn) {
        // Until the stored state shows the last report, the next one would repeat it.
        if (durable.index() < answerIndex) {
            return false;
        }
        // The new epochs that follow a report would make a backup cut all shards again.
        if (durable.state().jobs().cut().holdsMoves()) {
            return false;
        }
        return durable.state().history().yielding().isEmpty()
                ? nowMs - sentMs >= GATHER_MS || isUrgent(report, durable.state())
                : hasTurn || slowsDown(report, durable.state());
    }

    private static boolean slowsDown(Command report, AuthorityState state) {
        return report instanceof PaceMoves paced
                && paced.pace().compareTo(state.history().paces().getOrDefault(paced.node(), MovePace.SIXTH)) < 0;
    }

    private static boolean isUrgent(Command report, AuthorityState state) {
        if (report instanceof Rebuilt rebuilt) {
            return isUrgent(rebuilt, state);
        }
        return report instanceof BarrierPassed passed && isUrgent(passed, state);
    }

    /** A node that copies shards reports when half of them are done. The other half keeps it busy meanwhile. */
    private static boolean isUrgent(Rebuilt report, AuthorityState state) {
        long missing = missingAt(report.node(), state.shards().stream()).count();
        long copied = missingAt(report.node(), shards(report.shards(), state)).count();
        return missing == 0 ? !isMoving(report.node(), state) : 2 * copied >= missing;
    }

    private static boolean isUrgent(BarrierPassed report, AuthorityState state) {
        return !isMoving(report.node(), state)
                || shards(report.shards(), state)
                        .flatMap(shard -> shard.incomplete().stream())
                        .distinct()
                        .anyMatch(target -> runsOutOfCopies(target, state));
    }

    /** Whether half of the shards that the node must copy still wait at their barriers. */
    private static boolean runsOutOfCopies(NodeId node, AuthorityState state) {
        List<ShardState> missing = missingAt(node, state.shards().stream()).toList();
        return 2 * missing.stream().filter(ShardState::isSettled).count() <= missing.size();
    }

    /** Whether the node is the source or target of a copy. If not, nothing else would go on while it gathers. */
    private static boolean isMoving(NodeId node, AuthorityState state) {
        return state.shards().stream()
                .map(shard -> shard.row().move())
                .anyMatch(move -> move != null && move.stage() == Move.Stage.COPYING && move.involves(node));
    }

    private static Stream<ShardState> missingAt(NodeId node, Stream<ShardState> shards) {
        return shards.filter(shard -> !shard.row().isWhole()
                && shard.entry().isReplica(node)
                && !shard.row().isComplete(node));
    }

    private static Stream<ShardState> shards(List<ShardEpoch> reported, AuthorityState state) {
        return reported.stream().map(each -> state.shards().get(each.shard()));
    }
}
