package dev.kvorum.sim.group;

import dev.kvorum.core.consensus.Consensus;
import dev.kvorum.core.consensus.log.Configuration;
import dev.kvorum.sim.check.WitnessChecker;
import dev.kvorum.sim.course.Course;
import dev.kvorum.sim.course.Patience;
import dev.kvorum.sim.engine.Luck;
import dev.kvorum.sim.engine.SimulatedWorld;
import dev.kvorum.sim.engine.Trail;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Simulates one Raft group for one seed: faults first, then the recovery. */
public final class GroupRun implements Course {

    private static final long LIMIT_US = 60_000_000;
    private static final long STEP_US = 10_000;

    private final GroupWorld world;
    private final WitnessChecker witness = new WitnessChecker();
    private final GroupClients clients;
    private final Steward steward;
    private final GroupChaos chaos;

    private GroupRun(GroupSettings settings, Luck luck, Trail trail) {
        world = new GroupWorld(settings, luck, trail);
        clients = new GroupClients(world, witness, luck.load());
        steward = new Steward(world, luck.chaos().split());
        Adversary adversary =
                new Adversary(world, steward, clients, luck.settings().split());
        chaos = new GroupChaos(world, steward, adversary, luck.chaos());
    }

    /** A run with random faults of every kind. */
    public static GroupRun consensus(long seed, @Nullable GroupShellFlaw flaw, Trail trail) {
        Luck luck = Luck.of(seed);
        return new GroupRun(GroupDraw.of(flaw, luck.settings()), luck, trail);
    }

    /** A run with faults that are aimed at leaders, and some random ones. */
    public static GroupRun adversary(long seed, @Nullable GroupShellFlaw flaw, Trail trail) {
        Luck luck = Luck.of(seed);
        return new GroupRun(GroupDraw.adversary(flaw, luck.settings()), luck, trail);
    }

    @Override
    public SimulatedWorld world() {
        return world;
    }

    @Override
    public int answered() {
        return witness.answered();
    }

    @Override
    public void simulate() {
        world.nodes().forEach(GroupNode::start);
        clients.begin();
        steward.begin();
        world.schedule().after(500_000, chaos::begin);
        world.schedule().runUntil(world.settings().unsafeMs() * 1_000L);
        witness.judge();
        recover();
        witness.judge();
    }

    private void recover() {
        chaos.stop();
        Patience patience = new Patience(
                world.schedule(), LIMIT_US, () -> world.nodes().forEach(node -> world.tell(node.described())));
        clients.countFromNow();
        patience.until("writes and reads are answered", STEP_US, clients::areServed);
        patience.until("the configuration is as wanted", STEP_US, this::isConfigured);
        clients.stop();
        patience.until("all replicas have applied all", STEP_US, this::areEqual);
    }

    private boolean isConfigured() {
        Configuration configuration = configuration();
        return configuration != null && steward.isContent(configuration);
    }

    /**
     * The group's configuration as its leader knows it. Null unless exactly one node believes that it is the leader.
     */
    private @Nullable Configuration configuration() {
        List<GroupNode> leaders = world.leaders();
        Consensus machine = leaders.size() == 1 ? leaders.getFirst().machine() : null;
        return machine == null ? null : machine.configuration();
    }

    private boolean areEqual() {
        Configuration configuration = configuration();
        if (configuration == null) {
            return false;
        }
        long committed = world.checker().committed();
        for (GroupNode node : world.nodes()) {
            Consensus machine = node.machine();
            boolean counts = configuration.contains(node.id()) && !steward.isDead(node);
            if (counts && (machine == null || machine.appliedIndex() < committed)) {
                return false;
            }
        }
        return true;
    }
}
