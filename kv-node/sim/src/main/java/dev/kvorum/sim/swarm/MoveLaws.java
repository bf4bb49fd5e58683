package dev.kvorum.sim.swarm;

import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.authority.state.NodeEntry;
import dev.kvorum.core.authority.state.ShardState;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.change.Move;
import dev.kvorum.core.ring.change.Row;
import dev.kvorum.sim.authority.Agreed;
import dev.kvorum.sim.engine.Violation;
import dev.kvorum.sim.world.Node;
import java.util.List;
import java.util.stream.Stream;

/**
 * Checks each change of the cluster's state while shards move or split. A shard that is split off inherits its parent's
 * record of which replicas are complete. The source of a move may delete the shard only after the target is complete
 * and neither of them reads from the source any more. Below feature level 12, no other replica may either.
 */
final class MoveLaws {

    private MoveLaws() {}

    static void check(Agreed agreed, List<Node> nodes) {
        AuthorityState before = agreed.before();
        AuthorityState after = agreed.after();
        Command command = agreed.entry().command();
        List<NodeId> reporters = (command instanceof Command.Reports gathered ? gathered.reports() : List.of(command))
                .stream()
                        .flatMap(one ->
                                one instanceof Command.BarrierPassed passed ? Stream.of(passed.node()) : Stream.empty())
                        .toList();
        for (Row row : after.rows()) {
            Row former =
                    before.shards().get(row.shard() % before.shards().size()).row();
            if (row.shard() >= before.shards().size() && !row.complete().equals(former.complete())) {
                throw new Violation("ring: " + row + " was split off " + former + " and has other complete replicas");
            }
            requireKept(before.shards().get(former.shard()), after.shards().get(row.shard()), reporters);
            Move move = row.move();
            if (move != null && move.stage() == Move.Stage.CLEANING && former.hasTwoSets()) {
                requireSwitched(
                        row,
                        move,
                        nodes.stream()
                                .filter(node -> mustKnow(node.id(), row, move, before))
                                .toList());
            }
        }
    }

    /** A new epoch must not excuse a replica from the barrier of a loss, a recovery or a split. */
    private static void requireKept(ShardState former, ShardState shard, List<NodeId> reporters) {
        boolean isKept = former.isOfMove()
                || former.epoch() == shard.epoch()
                || former.awaited().stream()
                        .filter(shard.row()::isComplete)
                        .allMatch(node ->
                                reporters.contains(node) || shard.awaited().contains(node));
        Violation.unless(isKept, "ring: %s has dropped the barrier of %s", shard, former);
    }

    private static boolean mustKnow(NodeId node, Row row, Move move, AuthorityState before) {
        NodeEntry entry = before.node(node);
        boolean awaitsAll = !before.features().contains(Feature.MOVES_BESIDE_SILENT_NODES);
        return entry != null && entry.isCurrent() && (move.involves(node) || (awaitsAll && row.isComplete(node)));
    }

    /**
     * Checks a move at the moment when its source is told to delete the shard. The target must be complete, and none of
     * these nodes may still read from the source.
     */
    private static void requireSwitched(Row row, Move move, List<Node> nodes) {
        if (!row.isComplete(move.target())) {
            throw new Violation("ring: the source leaves before the target is complete: " + row);
        }
        for (Node node : nodes) {
            if (node.decided().rows().get(row.shard()).readSet().contains(move.source())) {
                throw new Violation("ring: the source leaves while " + node + " reads from it: " + row);
            }
        }
    }
}
