package dev.kvorum.sim.leader;

import dev.kvorum.core.lane.LeaderMessage;
import dev.kvorum.core.lane.ReplicationMessage;
import dev.kvorum.core.lane.Standing;
import dev.kvorum.sim.course.Blows;
import dev.kvorum.sim.engine.Action;
import dev.kvorum.sim.engine.Dice;
import dev.kvorum.sim.world.Node;
import dev.kvorum.sim.world.World;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Fails one leader at a time, while a forwarded write is on its way to it or in its round. The next one fails only when
 * the cluster has been whole for a second, so every request to another node must get its real answer (L7).
 */
final class Failovers {

    private static final int WHOLE_MS = 1_000;
    private static final int LOOK_EVERY_MS = 100;

    private final World world;
    private final Dice dice;
    private final Blows blows;

    /** For each node, the virtual time until which its own clients may see errors. */
    private final long[] failedUntilUs;

    private boolean isArmed;

    Failovers(World world, Dice dice) {
        this.world = world;
        this.dice = dice;
        this.blows = new Blows(world.schedule(), dice);
        this.failedUntilUs = new long[world.nodes().size()];
    }

    void begin(long afterMs) {
        blows.after(afterMs, () -> isArmed = true);
    }

    boolean hasFailedSince(Node node, long us) {
        return failedUntilUs[node.index()] >= us;
    }

    void onSent(Node node, int to, ReplicationMessage message) {
        Node leader = switch (message) {
            case ReplicationMessage.Forward forward
            when forward.ticket() != null -> world.nodes().get(to);
            case LeaderMessage.Propose propose when !propose.journal().senders().isEmpty() -> node;
            case LeaderMessage.ProposePart propose
            when !propose.part().decode().senders().isEmpty() -> node;
            case LeaderMessage.ProposeByReference propose
            when !propose.rest().part().decode().senders().isEmpty() -> node;
            default -> null;
        };
        if (leader != null && isArmed && dice.chance(200)) {
            isArmed = false;
            blows.after(dice.of(0, 0, 1, 5), () -> strike(leader));
        }
    }

    private void strike(Node leader) {
        failedUntilUs[leader.index()] = Long.MAX_VALUE;
        List<Node> others =
                world.nodes().stream().filter(node -> node != leader).toList();
        int fault = dice.below(7);
        world.tellClient(() -> "---- failover " + fault + " of " + leader);
        switch (fault) {
            case 0, 1 -> briefly(leader, leader::kill, leader::start);
            case 2 -> briefly(leader, leader::losePower, leader::start);
            case 3 -> briefly(leader, leader::pause, leader::resume);
            case 4 -> briefly(leader, () -> cut(leader, others), () -> heal(leader));
            case 5 -> briefly(leader, () -> others.forEach(other -> other.breakLinks(leader.index())), () -> {});
            default -> briefly(leader, () -> cut(leader, List.of(dice.pick(others))), () -> heal(leader));
        }
    }

    private void cut(Node leader, List<Node> others) {
        for (Node other : others) {
            world.network().cut(leader.index(), other.index());
            world.network().cut(other.index(), leader.index());
        }
    }

    private void heal(Node leader) {
        for (Node other : world.nodes()) {
            if (!world.network().isOpenBothWays(leader.index(), other.index())) {
                world.network().heal(leader.index(), other.index());
                world.network().heal(other.index(), leader.index());
            }
        }
    }

    private void briefly(Node leader, Action fault, Action remedy) {
        fault.run();
        blows.after(dice.between(0, 2_500), () -> {
            remedy.run();
            awaitWhole(leader, 0);
        });
    }

    private void awaitWhole(Node leader, int wholeMs) {
        if (wholeMs >= WHOLE_MS) {
            failedUntilUs[leader.index()] = world.schedule().nowUs();
            isArmed = true;
        } else {
            blows.after(LOOK_EVERY_MS, () -> awaitWhole(leader, isWhole() ? wholeMs + LOOK_EVERY_MS : 0));
        }
    }

    private boolean isWhole() {
        return world.nodes().stream()
                .allMatch(node -> node.answers()
                        && node.standing() == Standing.VOTING
                        && node.machines().stream()
                                .allMatch(lane -> lane.outlook().isSteady())
                        && IntStream.range(0, world.settings().shards())
                                .allMatch(shard -> node.liveReplicas(shard)
                                        == world.settings().factor()));
    }

    /** The caller starts and resumes the nodes. */
    void end() {
        blows.end();
        world.nodes().forEach(this::heal);
    }
}
