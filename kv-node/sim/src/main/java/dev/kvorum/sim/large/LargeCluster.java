package dev.kvorum.sim.large;

import dev.kvorum.sim.course.Patience;
import dev.kvorum.sim.engine.Luck;
import dev.kvorum.sim.engine.NetworkSettings;
import dev.kvorum.sim.engine.Trail;
import dev.kvorum.sim.world.DiskSettings;
import dev.kvorum.sim.world.Healing;
import dev.kvorum.sim.world.Node;
import dev.kvorum.sim.world.Scaling;
import dev.kvorum.sim.world.Witness;
import dev.kvorum.sim.world.World;
import dev.kvorum.sim.world.WorldSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * A cluster in three zones, with a quorum and a leader bucket, that rests, doubles, loses a zone and gets it back, and
 * shrinks to its first size. Its nodes have the server's eight lanes on one event loop. The authority has its usual
 * checks; of the data, only that no acknowledged key is lost.
 */
public final class LargeCluster implements Witness {

    private static final int ZONES = 3;
    private static final String LOST_ZONE = "zone-0";
    private static final long LIMIT_US = 300_000_000;
    private static final long WARM_UP_US = 5_000_000;
    private static final long REST_US = 3_000_000;

    /** Long enough for all nodes to declare the others dead. */
    private static final long OUTAGE_US = 12_000_000;

    private final World world;
    private final Writers writers;
    private final Consumer<String> report;
    private final List<Node> first;
    private final List<Node> added;
    private final List<Phase> phases = new ArrayList<>();

    /** @param nanoClock real time, by which the machines are measured */
    public LargeCluster(int nodes, int shards, long seed, LongSupplier nanoClock, Consumer<String> report) {
        var settings = new WorldSettings(
                2 * nodes,
                ZONES,
                3,
                2,
                2,
                shards,
                8,
                1,
                1 << 6,
                new NetworkSettings(100, 1_000, 0, 0, 0, 0),
                new DiskSettings(200, 2_000, 0, 16),
                new WorldSettings.Clocks(20, 50),
                WorldSettings.Flaws.NONE);
        Luck luck = Luck.of(seed);
        this.world = new World(new World.Founding(settings, nodes), Healing.standard(), luck, Trail.silent(), this);
        this.writers = new Writers(world, luck.load());
        this.report = report;
        this.first = world.nodes().subList(0, nodes);
        this.added = world.nodes().subList(nodes, 2 * nodes);
        world.costs().timeBy(nanoClock);
    }

    /** Throws if a phase does not end, or a check fails. */
    public List<Phase> run() {
        var scaling = new Scaling(world, first, this::patience);
        scaling.bootstrap();
        pass(WARM_UP_US);
        writers.begin();
        report.accept(Phase.HEAD);
        List<Node> lost = world.nodes().stream()
                .filter(node -> node.zone().equals(LOST_ZONE))
                .toList();
        List<Node> left = world.nodes().stream()
                .filter(node -> !node.zone().equals(LOST_ZONE))
                .toList();
        measure("at rest with " + first.size() + " nodes", first, () -> pass(REST_US));
        measure("doubling", first, () -> {
            scaling.start(added);
            scaling.moveTo(world.nodes());
        });
        measure("a zone is down", left, () -> {
            lost.forEach(Node::kill);
            pass(OUTAGE_US);
        });
        measure("the zone returns", left, () -> {
            scaling.start(lost);
            pass(WARM_UP_US);
        });
        measure("halving", first, () -> {
            scaling.moveTo(first);
            scaling.retire(added);
        });
        report.accept("All " + writers.verify(patience()) + " acknowledged keys are there.");
        return phases;
    }

    private void measure(String name, List<Node> nodes, Runnable phase) {
        long fromMs = world.schedule().nowMs();
        long fromIndex = world.decisions().newest().number();
        int written = writers.written();
        int failed = writers.failed();
        world.costs().reset();
        phase.run();
        long ms = world.schedule().nowMs() - fromMs;
        phases.add(new Phase(
                name,
                ms,
                world.decisions().newest().number() - fromIndex,
                writers.written() - written,
                writers.failed() - failed,
                Phase.costs(world.costs(), nodes.stream().map(Node::index).toList(), ms)));
        phases.getLast().lines().forEach(report);
    }

    private void pass(long us) {
        world.schedule().runUntil(world.schedule().nowUs() + us);
    }

    private Patience patience() {
        return new Patience(world.schedule(), LIMIT_US, () -> world.authority().describe(report));
    }
}
