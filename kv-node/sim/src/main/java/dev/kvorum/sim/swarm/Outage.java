package dev.kvorum.sim.swarm;

import dev.kvorum.core.authority.rules.RingPlan;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.authority.state.NodeEntry;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.change.Move;
import dev.kvorum.core.ring.change.RingChange;
import dev.kvorum.core.ring.change.Row;
import dev.kvorum.core.ring.change.Weights;
import dev.kvorum.sim.course.Patience;
import dev.kvorum.sim.engine.Action;
import dev.kvorum.sim.engine.Cuts;
import dev.kvorum.sim.engine.Dice;
import dev.kvorum.sim.world.Node;
import dev.kvorum.sim.world.World;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Grows a cluster and shrinks it again while one node is down, paused or cut off, and nothing else fails. Every move
 * that is neither from nor to that node must finish without it, and so must a change that has no other moves.
 */
final class Outage {

    private static final long LIMIT_US = 60_000_000;
    private static final long STEP_US = 20_000;
    private static final long ASK_AGAIN_US = 500_000;

    private final World world;
    private final Administrator administrator;
    private final Cuts cuts;
    private final Dice dice;
    private long askAgainUs;

    Outage(World world, Administrator administrator, Cuts cuts, Dice dice) {
        this.world = world;
        this.administrator = administrator;
        this.cuts = cuts;
        this.dice = dice;
    }

    /** Lets virtual time pass until the changes are over. Returns the action that brings the node back. */
    Action run() {
        Weights few = RingWishes.fewest(state(), dice);
        ask(few);
        until(
                "the cluster has shrunk",
                () -> !administrator.changesRing() && world.authority().areAtRest());
        Node away = dice.pick(world.nodes().stream()
                .filter(node -> few.has(node.id()) || dice.chance(100))
                .toList());
        boolean sparesItsZone = dice.chance(700);
        Weights many = nodes(node ->
                few.has(node.id()) || !sparesItsZone || !zoneOf(node.id()).equals(away.zone()));
        if (dice.chance(300)) {
            ask(many);
        }
        pass(dice.of(0, 20_000, 200_000));
        Action back = takeAway(away);
        pass(dice.of(0, 500_000, 4_000_000));
        finishWithout(away, many);
        finishWithout(away, dice.chance(500) ? few : others(away, many));
        return back;
    }

    private Action takeAway(Node node) {
        world.tellClient(() -> "---- OUTAGE " + node);
        if (dice.chance(500)) {
            return cuts.cutOff(node.index());
        }
        if (dice.chance(500)) {
            node.pause();
            return node::resume;
        }
        node.kill();
        return node::start;
    }

    /** Keeps the absent node and the last one of each zone, so that shards may move on from where they have arrived. */
    private Weights others(Node away, Weights many) {
        List<NodeId> ids = List.copyOf(many.byNode().keySet());
        Weights last = nodes(node -> node.id().equals(away.id())
                || (many.has(node.id())
                        && ids.subList(ids.indexOf(node.id()) + 1, ids.size()).stream()
                                .noneMatch(later -> zoneOf(later).equals(zoneOf(node.id())))));
        return last.byNode().size() >= world.settings().factor() ? last : many;
    }

    private void finishWithout(Node away, Weights nodes) {
        ask(nodes);
        until("the moves that do not need " + away + " have ended", () -> hasEndedWithout(away.id()));
    }

    private boolean hasEndedWithout(NodeId away) {
        List<Row> rows = state().rows();
        return !administrator.changesRing()
                || (rows.stream().allMatch(row -> movesOf(row).stream().allMatch(move -> move.involves(away)))
                        && rows.stream().anyMatch(row -> !movesOf(row).isEmpty()));
    }

    /** The move that the shard is in, if it cannot be dropped, or else those that it could take next. */
    private List<Move> movesOf(Row row) {
        Move move = row.move();
        if (move != null && move.stage() != Move.Stage.COPYING) {
            return List.of(move);
        }
        return state().history().target().nextMoves(row, this::zoneOf, 1);
    }

    /** The absent node may take the command, so it is repeated until it has taken effect. */
    private void ask(Weights nodes) {
        askAgainUs = 0;
        until("a ring change begins", () -> {
            boolean hasBegun = state().owners().equals(nodes);
            if (!hasBegun && world.schedule().nowUs() >= askAgainUs) {
                askAgainUs = world.schedule().nowUs() + ASK_AGAIN_US;
                RingChange running = state().history().running();
                administrator.send(RingPlan.of(state(), nodes).command(running == null ? "" : running.id(), 0));
            }
            return hasBegun;
        });
    }

    private Weights nodes(Predicate<NodeEntry> chosen) {
        return Weights.of(state().nodes().values().stream()
                .filter(chosen)
                .map(NodeEntry::node)
                .toList());
    }

    private String zoneOf(NodeId node) {
        return Objects.requireNonNull(state().node(node)).node().zone();
    }

    private AuthorityState state() {
        return world.authority().latest();
    }

    private void pass(long mostUs) {
        world.schedule().runUntil(world.schedule().nowUs() + dice.between(0L, mostUs));
    }

    private void until(String what, BooleanSupplier holds) {
        new Patience(world.schedule(), LIMIT_US, world::describe).until(what, STEP_US, holds);
    }
}
