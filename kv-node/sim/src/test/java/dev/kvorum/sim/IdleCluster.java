package dev.kvorum.sim;

import dev.kvorum.core.node.outlier.OutlierDetector;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.sim.course.Patience;
import dev.kvorum.sim.engine.Costs;
import dev.kvorum.sim.engine.Dice;
import dev.kvorum.sim.engine.Luck;
import dev.kvorum.sim.engine.NetworkSettings;
import dev.kvorum.sim.engine.Trail;
import dev.kvorum.sim.world.DiskSettings;
import dev.kvorum.sim.world.Healing;
import dev.kvorum.sim.world.Node;
import dev.kvorum.sim.world.Witness;
import dev.kvorum.sim.world.World;
import dev.kvorum.sim.world.WorldSettings;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/** A cluster in three zones without clients, with the lanes and waiting times of production. */
final class IdleCluster {

    private static final int SHARDS = 256;
    private static final int LANES = 8;
    private static final int COUNTED_SECONDS = 20;

    /** What all nodes together send in a second, without the headers of TCP, UDP and IP. */
    record Traffic(long messages, long bytes) {}

    final World world;
    final Node victim;

    /** Returns at a random moment after the nodes have settled. Each has between one and {@code maxLoops} loops. */
    IdleCluster(long seed, int nodes, int maxLoops) {
        var settings = new WorldSettings(
                nodes,
                3,
                3,
                2,
                2,
                SHARDS,
                LANES,
                maxLoops,
                1 << 10,
                new NetworkSettings(300, 700, 0, 0, 0, 0),
                new DiskSettings(1_000, 3_000, 100, 16),
                new WorldSettings.Clocks(20, 50),
                WorldSettings.Flaws.NONE);
        Luck luck = Luck.of(seed);
        world = new World(settings, Healing.standard(), luck, Trail.silent(), new Witness() {});
        world.detectOutliers(OutlierDetector.FIRST_WAIT_MS);
        world.nodes().forEach(Node::start);
        msUntil(() -> world.nodes().stream()
                .allMatch(node -> node.answers() && node.decided().state().featureLevel() == Feature.KNOWN_LEVEL));
        Dice dice = luck.chaos();
        pass(dice.between(20_000, 21_000));
        victim = dice.pick(world.nodes());
    }

    Traffic traffic(Costs.Part part) {
        world.costs().reset();
        pass(COUNTED_SECONDS * 1_000);
        List<Costs.Account> accounts = world.nodes().stream()
                .map(node -> world.costs().of(node.index(), part))
                .toList();
        return new Traffic(
                accounts.stream().mapToLong(account -> account.messages).sum() / COUNTED_SECONDS,
                accounts.stream().mapToLong(account -> account.bytes).sum() / COUNTED_SECONDS);
    }

    List<Node> others() {
        return world.nodes().stream().filter(node -> node != victim).toList();
    }

    /** The time until no other node takes the victim for the home of any shard. */
    long msUntilReplaced() {
        List<Node> others = others();
        return msUntil(() -> others.stream()
                .allMatch(node -> IntStream.range(0, SHARDS)
                        .noneMatch(shard -> victim.id().equals(node.home(shard)))));
    }

    long msUntil(BooleanSupplier condition) {
        long startMs = world.schedule().nowMs();
        new Patience(world.schedule(), 60_000_000, world::describe).until("the idle cluster reacts", 5_000, condition);
        return world.schedule().nowMs() - startMs;
    }

    void pass(int ms) {
        world.schedule().runUntil(world.schedule().nowUs() + ms * 1_000L);
    }
}
