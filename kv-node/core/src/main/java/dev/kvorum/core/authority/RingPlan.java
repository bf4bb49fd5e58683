package dev.kvorum.core.authority;

import dev.kvorum.core.ring.ContentHash;
import dev.kvorum.core.ring.Move;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.Placement;
import dev.kvorum.core.ring.PlacementPlan;
import dev.kvorum.core.ring.RingNode;
import dev.kvorum.core.ring.RingTarget;
import dev.kvorum.core.ring.Row;
import dev.kvorum.core.ring.ShardEntry;
import dev.kvorum.core.ring.Weights;
import dev.kvorum.core.wire.WireWriter;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/**
 * What it takes to bring the shards from where they are to other nodes. Planning changes nothing, and may take a second
 * for a large ring. The plan's table travels in the command, so nodes of different builds need not compute the same.
 *
 * @param id of the change that would carry out this plan
 * @param steps one for each replica that moves, by shard. Shards move in this order as far as their nodes are free
 */
public record RingPlan(String id, RingTarget target, PlacementPlan placement, List<Step> steps) {

    /**
     * The move of one replica.
     *
     * @param completeReplicas how many replicas of the shard have all its data during the move
     */
    public record Step(int shard, NodeId source, NodeId target, int completeReplicas) {}

    /**
     * Plans the fewest moves that give these nodes their shares.
     *
     * @throws IllegalArgumentException if a node is unknown, lost or retired, or if there are fewer nodes than replicas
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

    /**
     * The command that carries out this plan.
     *
     * @param supersedes the id of the running change that it replaces; empty if none is running
     */
    public Command.ChangeRing command(String supersedes, long wallMs) {
        return new Command.ChangeRing(id, supersedes, wallMs, target);
    }
}
