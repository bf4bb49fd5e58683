package dev.kvorum.sim.slow;

import static dev.kvorum.sim.slow.ServedChecker.NOTICED_MS;

import dev.kvorum.core.node.outlier.OutlierDetector;
import dev.kvorum.core.node.outlier.Slowness.Stage;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.sim.course.Course;
import dev.kvorum.sim.course.Patience;
import dev.kvorum.sim.engine.Dice;
import dev.kvorum.sim.engine.Luck;
import dev.kvorum.sim.engine.NetworkSettings;
import dev.kvorum.sim.engine.Trail;
import dev.kvorum.sim.engine.Violation;
import dev.kvorum.sim.world.DiskSettings;
import dev.kvorum.sim.world.Handicap;
import dev.kvorum.sim.world.Healing;
import dev.kvorum.sim.world.Node;
import dev.kvorum.sim.world.Witness;
import dev.kvorum.sim.world.World;
import dev.kvorum.sim.world.WorldSettings;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Three or six nodes in three zones, with the real waiting times. Successive seeds run the plots in turn. The labels of
 * the checks are those of {@code docs/internals/slow-nodes.md}.
 */
public final class SlowRun implements Course, Witness {

    private static final int SHARDS = 16;
    private static final int LOOK_MS = 100;
    private static final int MAX_MOVES = 4;

    private final World world;
    private final Dice dice;
    private final ServedChecker clients;
    private final Slowdown fault;
    private final long seed;
    private final @Nullable NodeId[] homes = new @Nullable NodeId[SHARDS];
    private final int[] moves = new int[SHARDS];
    private final List<Node> mayStepBack = new ArrayList<>();

    public SlowRun(long seed, Trail trail) {
        Luck luck = Luck.of(seed);
        this.seed = seed;
        this.dice = luck.chaos();
        this.world = new World(inThreeZones(dice.of(3, 3, 6)), Healing.standard(), luck, trail, this);
        this.clients = new ServedChecker(world, luck.load());
        this.fault = Slowdown.draw(dice);
    }

    static WorldSettings inThreeZones(int nodes) {
        return new WorldSettings(
                nodes,
                3,
                3,
                2,
                2,
                SHARDS,
                2,
                1,
                1 << 10,
                new NetworkSettings(300, 700, 0, 0, 0, 0),
                new DiskSettings(1_000, 3_000, 100, 16),
                new WorldSettings.Clocks(20, 50),
                WorldSettings.Flaws.NONE);
    }

    @Override
    public World world() {
        return world;
    }

    @Override
    public int answered() {
        return clients.served();
    }

    @Override
    public void simulate() {
        List<Runnable> plots = List.of(
                this::oneIsSlow,
                this::allAreSlow,
                this::loadFollowsTheLeader,
                this::faultComesAndGoes,
                this::twoAreSlowInTurn,
                this::anotherFailsLater,
                this::anotherHasFailed,
                this::oneZoneIsFar);
        try {
            plots.get(Math.floorMod(seed - 1, plots.size())).run();
        } catch (Violation found) {
            throw new Violation(found.getMessage() + ", with " + world.nodes().size() + " nodes and " + fault);
        }
    }

    /** Returns the leader of the authority. */
    private Node bootstrap() {
        world.detectOutliers(OutlierDetector.FIRST_WAIT_MS);
        world.nodes().forEach(Node::start);
        new Patience(world.schedule(), 30_000_000, world::describe)
                .until(
                        "all features are on",
                        100_000,
                        () -> world.nodes().stream()
                                .allMatch(node -> node.answers()
                                        && node.decided().state().featureLevel() == Feature.KNOWN_LEVEL));
        pass(20_000);
        clients.begin();
        return world.nodes().stream()
                .filter(node -> node.authority().leads())
                .findFirst()
                .orElseThrow();
    }

    private void oneIsSlow() {
        Node slow = bootstrap();
        List<@Nullable NodeId> before = Arrays.asList(homes.clone());
        suffer(slow, fault, 40_000);
        Violation.unless(
                !fault.isSevere() || slow.slowness().stage() == Stage.UNREADY, "S2: the slow %s stays ready", slow);
        clients.judge(allBut(slow), () -> pass(OutlierDetector.FIRST_WAIT_MS + 15_000));
        Violation.unless(
                slow.slowness().stage() == Stage.NONE && before.equals(Arrays.asList(homes)),
                "S5: %s does not return",
                slow);
    }

    private void suffer(Node slow, Slowdown slowdown, int forMs) {
        mayStepBack.add(slow);
        slowdown.impose(slow, forMs);
        pass(NOTICED_MS);
        Arrays.fill(moves, 0);
        long refuted = incarnations();
        clients.judge(allBut(slow), () -> pass(forMs - NOTICED_MS));
        Violation.unless(incarnations() == refuted, "S4: the slow %s has made others suspect a healthy node", slow);
        Violation.unless(!Arrays.asList(homes).contains(slow.id()), "S2: the slow %s keeps a home", slow);
        Violation.unless(!slow.authority().leads(), "S2: the slow %s leads the authority", slow);
        Violation.unless(mayStepBack.size() > 1 || mostMoves() == 0, "S4: homes move beside the slow %s", slow);
    }

    private void allAreSlow() {
        bootstrap();
        world.nodes().forEach(node -> fault.impose(node, 30_000));
        pass(40_000);
    }

    private void loadFollowsTheLeader() {
        bootstrap();
        int turnMs = dice.of(50, 100, 200);
        for (int second = 0; second < 20; second++) {
            Node leader = world.nodes().get(world.indexOf(Objects.requireNonNull(homes[0])));
            leader.handicap().impose(Handicap.Kind.OVERLOADED, turnMs, 1_000);
            pass(1_000);
        }
    }

    private void faultComesAndGoes() {
        Node slow = bootstrap();
        int everyMs = dice.of(2_000, 10_000, 10_000, 30_000);
        mayStepBack.add(slow);
        Arrays.fill(moves, 0);
        for (int passedMs = 0; passedMs < 300_000; passedMs += 2 * everyMs) {
            fault.impose(slow, everyMs);
            pass(2 * everyMs);
        }
        Violation.unless(
                mostMoves() <= MAX_MOVES, "S4: a fault every %d ms moves a home %d times", everyMs, mostMoves());
    }

    private void twoAreSlowInTurn() {
        Node first = bootstrap();
        suffer(first, fault, 20_000);
        // Lost frames are still being sent again, which would be a second fault.
        pass(fault.kind() == Handicap.Kind.LOSS ? 6_000 : 0);
        suffer(neighbourOf(first), dice.chance(500) ? fault : Slowdown.draw(dice), 20_000);
    }

    private void anotherFailsLater() {
        Node slow = bootstrap();
        suffer(slow, fault, 20_000);
        fault.impose(slow, Slowdown.FOR_EVER_MS);
        Node failed = neighbourOf(slow);
        mayStepBack.add(failed);
        failed.kill();
        pass(NOTICED_MS);
        Violation.unless(slow.slowness().stage() != Stage.UNREADY, "S5: %s is needed, but stays unready", slow);
    }

    private void anotherHasFailed() {
        Node slow = bootstrap();
        neighbourOf(slow).kill();
        fault.impose(slow, 20_000);
        pass(20_000);
    }

    private void oneZoneIsFar() {
        int delayMs = dice.of(15, 40, 80);
        world.nodes().stream()
                .filter(node -> node.zone().equals("zone-0"))
                .forEach(node -> node.handicap().impose(Handicap.Kind.DELAY, delayMs, Slowdown.FOR_EVER_MS));
        bootstrap();
        pass(10_000);
    }

    private Node neighbourOf(Node node) {
        return dice.pick(allBut(node).stream()
                .filter(other -> node.ring().entries().stream()
                        .anyMatch(entry -> entry.isReplica(node.id()) && entry.isReplica(other.id())))
                .toList());
    }

    private List<Node> allBut(Node node) {
        return world.nodes().stream().filter(other -> other != node).toList();
    }

    private long incarnations() {
        return world.nodes().stream()
                .filter(node -> !mayStepBack.contains(node))
                .map(node -> Objects.requireNonNull(node.membership())
                        .view()
                        .members()
                        .get(node.id()))
                .mapToLong(member -> Objects.requireNonNull(member).incarnation())
                .sum();
    }

    private int mostMoves() {
        return Arrays.stream(moves).max().orElseThrow();
    }

    private void pass(int ms) {
        for (int passedMs = 0; passedMs < ms; passedMs += LOOK_MS) {
            world.schedule().runUntil(world.schedule().nowUs() + LOOK_MS * 1_000L);
            List<Node> others = world.nodes().stream()
                    .filter(node -> node.isServing() && !mayStepBack.contains(node))
                    .toList();
            for (Node node : others) {
                Violation.unless(
                        node.slowness().stage() == Stage.NONE,
                        "S3: %s %s",
                        node,
                        node.slowness().reason());
            }
            for (int shard = 0; shard < SHARDS; shard++) {
                noteHome(shard, others);
            }
        }
    }

    /** A home has moved when all healthy nodes agree on another. */
    private void noteHome(int shard, List<Node> healthy) {
        NodeId home = healthy.getFirst().home(shard);
        if (home != null
                && !home.equals(homes[shard])
                && healthy.stream().allMatch(node -> home.equals(node.home(shard)))) {
            homes[shard] = home;
            moves[shard]++;
        }
    }
}
