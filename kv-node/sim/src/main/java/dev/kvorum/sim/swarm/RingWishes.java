package dev.kvorum.sim.swarm;

import dev.kvorum.core.authority.command.ClusterSetting;
import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.authority.rules.RingPlan;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.authority.state.NodeEntry;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.RingNode;
import dev.kvorum.core.ring.change.RingChange;
import dev.kvorum.core.ring.change.Weights;
import dev.kvorum.sim.engine.Dice;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.TreeSet;

/**
 * Draws an administrator's random requests to move shards: to spread them over other nodes or by other weights, or to
 * cancel a running change. Each request also sets new limits for the number and speed of moves.
 */
final class RingWishes {

    private RingWishes() {}

    static List<Command> draw(AuthorityState state, Dice dice) {
        RingChange running = state.history().running();
        List<RingNode> usable = new ArrayList<>();
        state.nodes().values().stream().filter(NodeEntry::isCurrent).forEach(node -> usable.add(node.node()));
        int factor = state.charter().factor();
        if (usable.size() < factor) {
            return List.of();
        }
        Collections.shuffle(usable, dice.splitSource());
        spread(usable);
        boolean cancels = running != null && canReturnTo(running.from(), usable) && dice.chance(250);
        int most = state.history().changes().isEmpty() ? factor : usable.size();
        Weights nodes = running != null && cancels
                ? running.from()
                : Weights.of(usable.stream()
                        .limit(dice.between(factor, most))
                        .map(node -> node.withWeight(dice.of(1, 1, 3)))
                        .toList());
        RingPlan plan = RingPlan.of(state, nodes);
        if (state.features().contains(Feature.BUSIEST_FIRST)) {
            plan = plan.withLoad(
                    dice.splitSource().longs(state.shards().size(), 0, 100).toArray());
        }
        return List.of(
                new Command.SetSetting(ClusterSetting.MAX_CONCURRENT_MOVES_PER_NODE, dice.of(1, 2, 8, 64)),
                new Command.SetSetting(ClusterSetting.BYTES_PER_SECOND_PER_NODE, dice.of(64 << 10, 128 << 20)),
                plan.command(running == null ? "" : running.id(), 0));
    }

    /** As many of the nodes as a shard has replicas. */
    static Weights fewest(AuthorityState state, Dice dice) {
        List<RingNode> nodes = new ArrayList<>(state.ring().nodes());
        Collections.shuffle(nodes, dice.splitSource());
        spread(nodes);
        return Weights.of(nodes.subList(0, state.charter().factor()));
    }

    /**
     * Reorders the nodes so that the list begins with one node of each zone. The caller places the shards on the first
     * nodes of the list, and these must cover all zones because some writes ask for a replica in every zone.
     */
    private static void spread(List<RingNode> nodes) {
        TreeSet<String> zones = new TreeSet<>();
        for (int at = 0; at < nodes.size(); at++) {
            if (zones.add(nodes.get(at).zone())) {
                Collections.swap(nodes, zones.size() - 1, at);
            }
        }
    }

    private static boolean canReturnTo(Weights former, List<RingNode> usable) {
        return usable.stream()
                .map(RingNode::id)
                .toList()
                .containsAll(former.byNode().keySet());
    }
}
