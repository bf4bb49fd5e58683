package dev.kvorum.core.authority.rules;

import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.authority.state.NodeEntry;
import dev.kvorum.core.ring.ContentHash;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.Placement;
import dev.kvorum.core.ring.PlacementPlan;
import dev.kvorum.core.ring.RingNode;
import dev.kvorum.core.ring.ShardEntry;
import dev.kvorum.core.ring.change.Move;
import dev.kvorum.core.ring.change.RingTarget;
import dev.kvorum.core.ring.change.Row;
import dev.kvorum.core.ring.change.Weights;
import dev.kvorum.core.wire.WireWriter;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/**
 * The plan for a ring change: the wanted replicas of each shard, and the moves that lead there. Planning changes
 * nothing, and may take a second for a large ring. One node plans and puts the result into the Raft command, so nodes
 * with different builds need not compute the same plan.
 *
 * @param id the id that the change gets if this plan is carried out
 * @param steps one for each replica that moves, by shard
 */
public record RingPlan(String id, RingTarget target, PlacementPlan placement, List<Step> steps) {

    /**
     * The move of one replica.
     *
     * @param completeReplicas how many replicas of the shard are complete during the move
     */
    public record Step(int shard, NodeId source, NodeId target, int completeReplicas) {}

    /**
     * Plans the fewest replica moves that divide the shards among these nodes in proportion to their weights.
     *
     * @throws IllegalArgumentException if a node is unknown, declared lost or retired, or if there are fewer nodes than
     *     the replication factor
     */
    public static RingPlan of(AuthorityState state, Weights nodes) {
        List<RingNode> places = new ArrayList<>();
        nodes.byNode().forEach((id, weight) -> {
            NodeEntry node = state.node(id);
            if (node == null || !node.isCurrent()) {
                throw new IllegalArgumentException(RingChanges.unusable(id, node));
            }
            places.add(node.node().withWeight(weight));
        });
        List<Row> rows = state.rows();
        PlacementPlan placement = Placement.plan(
                state.charter().factor(),
                places,
                rows.stream().map(Row::readSet).toList());
        RingTarget target = new RingTarget(nodes, placement.table());
        List<Step> steps = new ArrayList<>();
        rows.forEach(row -> addSteps(state, target, row, steps));
        WireWriter content =
                new WireWriter().putText(state.charter().clusterId()).putVar(state.epoch());
        nodes.write(content);
        return new RingPlan(HexFormat.of().toHexDigits(ContentHash.of(content)), target, placement, steps);
    }

    private static void addSteps(AuthorityState state, RingTarget target, Row present, List<Step> steps) {
        Function<NodeId, String> zones =
                id -> Objects.requireNonNull(state.node(id)).node().zone();
        Row row = new Row(
                new ShardEntry(present.shard(), present.epoch(), present.readSet()), present.voters(), present.loss());
        for (var next = target.nextMoves(row, zones, 1); !next.isEmpty(); next = target.nextMoves(row, zones, 1)) {
            Move move = next.getFirst();
            steps.add(new Step(
                    row.shard(), move.source(), move.target(), row.voters().size()));
            row = row.announcing(move)
                    .rebuilt(move.target())
                    .advancedTo(Move.Stage.SWITCHING)
                    .advancedTo(Move.Stage.CLEANING);
        }
    }

    /** The same plan, with the busiest shards first. Needs feature level 12. */
    public RingPlan withLoad(long[] requestsByShard) {
        return new RingPlan(id, target.withLoad(requestsByShard), placement, steps);
    }

    /**
     * The command that starts the ring change of this plan.
     *
     * @param supersedes the id of the running ring change that it replaces; empty if none is running
     */
    public Command.ChangeRing command(String supersedes, long wallMs) {
        return new Command.ChangeRing(id, supersedes, wallMs, target);
    }
}
