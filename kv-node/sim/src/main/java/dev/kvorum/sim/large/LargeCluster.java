package dev.kvorum.sim.large;

import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.authority.rules.RingPlan;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.authority.state.NodeEntry;
import dev.kvorum.core.lane.RepairLimits;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.change.Weights;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.sim.course.Patience;
import dev.kvorum.sim.engine.Luck;
import dev.kvorum.sim.engine.NetworkSettings;
import dev.kvorum.sim.engine.Trail;
import dev.kvorum.sim.world.DiskSettings;
import dev.kvorum.sim.world.Healing;
import dev.kvorum.sim.world.Node;
import dev.kvorum.sim.world.Witness;
import dev.kvorum.sim.world.World;
import dev.kvorum.sim.world.WorldSettings;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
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
    private static final long STEP_US = 200_000;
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
        var healing = new Healing(
                EnumSet.allOf(Feature.class),
                RepairLimits.STANDARD,
                false,
                0,
                0,
                Healing.LeaderBucket.FOUNDED,
                Feature.KNOWN_LEVEL);
        Luck luck = Luck.of(seed);
        this.world = new World(new World.Founding(settings, nodes), healing, luck, Trail.silent(), this);
        this.writers = new Writers(world, luck.load());
        this.report = report;
        this.first = world.nodes().subList(0, nodes);
        this.added = world.nodes().subList(nodes, 2 * nodes);
        world.costs().timeBy(nanoClock);
    }

    /** Throws if a phase does not end, or a check fails. */
    public List<Phase> run() {
        bootstrap();
        writers.begin();
        report.accept(Phase.HEAD);
        List<Node> lost = world.nodes().stream()
                .filter(node -> node.zone().equals(LOST_ZONE))
                .toList();
        List<Node> left = world.nodes().stream()
                .filter(node -> !node.zone().equals(LOST_ZONE))
                .toList();
        measure("at rest with " + first.size() + " nodes", first, () -> pass(REST_US));
        measure("doubling", first, this::grow);
        measure("a zone is down", left, () -> {
            lost.forEach(Node::kill);
            pass(OUTAGE_US);
        });
        measure("the zone returns", left, () -> {
            lost.forEach(Node::start);
            awaitRegistered(world.nodes());
            pass(WARM_UP_US);
        });
        measure("halving", first, this::shrink);
        report.accept("All " + writers.verify(patience()) + " acknowledged keys are there.");
        return phases;
    }

    private void bootstrap() {
        first.forEach(Node::start);
        awaitRegistered(first);
        decide(new Command.RaiseFeatureLevel(Feature.KNOWN_LEVEL), () -> state().featureLevel() == Feature.KNOWN_LEVEL);
        decide(new Command.OpenSession("simulator"), () -> state().session().number() > 0);
        until(
                "all nodes follow the log",
                () -> first.stream()
                        .allMatch(node -> node.authority().members().all().size() == first.size()));
        pass(WARM_UP_US);
    }

    private void grow() {
        added.forEach(Node::start);
        awaitRegistered(world.nodes());
        changeRing(world.nodes());
    }

    private void shrink() {
        changeRing(first);
        List<Node> leaving = new ArrayList<>(added);
        until("the emptied nodes are retired", () -> {
            leaving.stream().filter(node -> state().isRetired(node.id())).forEach(Node::killForGood);
            leaving.removeIf(node -> state().isRetired(node.id()));
            leaving.forEach(node -> submit(new Command.Retire(
                    node.id(), Objects.requireNonNull(entry(node).registered()).volume())));
            return leaving.isEmpty();
        });
    }

    private void changeRing(List<Node> owners) {
        Weights weights =
                Weights.of(owners.stream().map(node -> entry(node).node()).toList());
        decide(
                RingPlan.of(state(), weights).command("", 0),
                () -> state().owners().equals(weights));
        until("the shards have moved", () -> state().history().running() == null);
    }

    private void awaitRegistered(List<Node> nodes) {
        until(
                "all nodes serve",
                () -> nodes.stream()
                        .allMatch(node -> node.answers() && node.authority().isRegistered()));
    }

    private void decide(Command command, BooleanSupplier isDone) {
        patience().until(command.getClass().getSimpleName() + " is decided", 1_000_000, () -> {
            if (!isDone.getAsBoolean()) {
                submit(command);
            }
            return isDone.getAsBoolean();
        });
    }

    private void submit(Command command) {
        long session =
                command instanceof Command.OpenSession ? 0 : state().session().number();
        first.getLast().authority().submit(0, session, command);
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

    private NodeEntry entry(Node node) {
        return Objects.requireNonNull(state().node(node.id()));
    }

    private AuthorityState state() {
        return world.authority().latest();
    }

    private void pass(long us) {
        world.schedule().runUntil(world.schedule().nowUs() + us);
    }

    private void until(String what, BooleanSupplier holds) {
        patience().until(what, STEP_US, holds);
    }

    private Patience patience() {
        return new Patience(world.schedule(), LIMIT_US, () -> world.authority().describe(report));
    }

    @Override
    public void onRemove(Node node, Key key, KvObject object) {}

    @Override
    public void onRebuilt(Node node, int shard, long epoch) {}
}
