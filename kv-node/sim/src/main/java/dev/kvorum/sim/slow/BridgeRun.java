package dev.kvorum.sim.slow;

import dev.kvorum.core.node.outlier.OutlierDetector;
import dev.kvorum.sim.course.Course;
import dev.kvorum.sim.course.Patience;
import dev.kvorum.sim.engine.Cuts;
import dev.kvorum.sim.engine.Dice;
import dev.kvorum.sim.engine.Luck;
import dev.kvorum.sim.engine.Trail;
import dev.kvorum.sim.engine.Violation;
import dev.kvorum.sim.world.Healing;
import dev.kvorum.sim.world.Node;
import dev.kvorum.sim.world.Scaling;
import dev.kvorum.sim.world.Witness;
import dev.kvorum.sim.world.World;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * A cluster doubles and halves during a partial partition: two zones, or some of their nodes, cannot reach each other,
 * while the third zone reaches both. The labels of the checks are those of {@code docs/internals/slow-nodes.md}.
 */
public final class BridgeRun implements Course, Witness {

    private static final long LIMIT_US = 60_000_000;

    private final World world;
    private final Dice dice;
    private final ServedChecker clients;
    private final List<Node> first;
    private final Scaling scaling;
    private final Cuts cuts;

    public BridgeRun(long seed, Trail trail) {
        Luck luck = Luck.of(seed);
        this.dice = luck.chaos();
        int nodes = dice.of(3, 3, 6);
        var founding = new World.Founding(SlowRun.inThreeZones(2 * nodes), nodes);
        this.world = new World(founding, Healing.standard().with(Healing.LeaderBucket.CROSS_SLOT), luck, trail, this);
        this.clients = new ServedChecker(world, luck.load());
        this.cuts = new Cuts(world.network(), world.schedule(), 2 * nodes, dice);
        this.first = world.nodes().subList(0, nodes);
        this.scaling = new Scaling(world, first, () -> new Patience(world.schedule(), LIMIT_US, world::describe));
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
        List<Node> all = world.nodes();
        world.detectOutliers(OutlierDetector.FIRST_WAIT_MS);
        scaling.bootstrap();
        scaling.start(all.subList(first.size(), all.size()));
        clients.begin();
        pass(5_000);
        boolean shrinks = dice.chance(500);
        if (shrinks) {
            scaling.moveTo(all);
        }
        long cutInUs = dice.between(0L, 500_000L);
        world.schedule().after(cutInUs, this::cut);
        long noticedUs = world.schedule().nowUs() + cutInUs + ServedChecker.NOTICED_MS * 1_000L;
        scaling.beginMovesTo(shrinks ? first : all);
        world.schedule().runUntil(noticedUs);
        clients.judge(all, () -> {
            pass(5_000);
            scaling.beginMovesTo(shrinks ? all : first);
            pass(10_000);
        });
        long epoch = world.authority().latest().ring().epoch();
        pass(1_000);
        all.forEach(node -> Violation.unless(node.ring().epoch() >= epoch, "S6: %s learns no new ring", node));
        cuts.healAll();
        scaling.awaitMoves();
    }

    private void cut() {
        List<String> zones = new ArrayList<>(List.of("zone-0", "zone-1", "zone-2"));
        Collections.shuffle(zones, dice.splitSource());
        List<Integer> oneSide = someOf(zones.get(0));
        List<Integer> otherSide = someOf(zones.get(1));
        world.tell("---- CUT between " + oneSide + " and " + otherSide);
        cuts.separate(oneSide, otherSide);
    }

    private List<Integer> someOf(String zone) {
        List<Integer> nodes = world.nodes().stream()
                .filter(node -> node.zone().equals(zone))
                .map(Node::index)
                .toList();
        return dice.chance(800) ? nodes : List.of(dice.pick(nodes));
    }

    private void pass(int ms) {
        world.schedule().runUntil(world.schedule().nowUs() + ms * 1_000L);
    }
}
