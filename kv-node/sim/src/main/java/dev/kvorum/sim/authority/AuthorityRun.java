package dev.kvorum.sim.authority;

import dev.kvorum.sim.course.Course;
import dev.kvorum.sim.course.Patience;
import dev.kvorum.sim.engine.Luck;
import dev.kvorum.sim.engine.SimulatedWorld;
import dev.kvorum.sim.engine.Trail;
import java.util.function.BooleanSupplier;

/** Simulates the authority for one seed: injects faults, then checks that it recovers. */
public final class AuthorityRun implements Course {

    private static final long LIMIT_US = 120_000_000;
    private static final long STEP_US = 20_000;

    private final AuthorityWorld world;
    private final AuthorityChaos chaos;

    public AuthorityRun(long seed, Trail trail) {
        Luck luck = Luck.of(seed);
        world = new AuthorityWorld(AuthoritySettings.draw(luck.settings()), luck, trail);
        chaos = new AuthorityChaos(world, luck.chaos());
    }

    @Override
    public SimulatedWorld world() {
        return world;
    }

    @Override
    public int answered() {
        return world.checker().answers();
    }

    @Override
    public void simulate() {
        world.nodes().forEach(AuthorityNode::start);
        world.clients().begin();
        world.schedule().after(1_000_000, chaos::begin);
        world.schedule().runUntil(world.settings().unsafeMs() * 1_000L);
        chaos.stop();
        world.clients().countFromNow();
        until("commands are answered", () -> world.clients().areServed());
        world.clients().stop();
        comeToRest();
        for (int i = 0; i < world.settings().recoveries(); i++) {
            recoverByForce();
        }
    }

    // ---- recovery from the faults

    private void until(String what, BooleanSupplier holds) {
        new Patience(world.schedule(), LIMIT_US, () -> world.shells().describe(world::tell))
                .until(what, STEP_US, holds);
    }

    private void comeToRest() {
        until("the authority comes to rest", world.shells()::areAtRest);
    }

    // ---- recovery by force, after the loss of a majority

    private void recoverByForce() {
        until(
                "enough nodes vote",
                () -> world.checker().latest().voters().size() >= 3
                        && world.shells().areAtRest());
        AuthorityNode survivor = chaos.loseMajority();
        long generation = world.checker().latest().charter().generation() + 1;
        survivor.comeBack();
        until("the survivor begins a generation", survivor.shell::recover);
        until("the group is recovered", () -> generation() == generation);
        world.nodes().stream().filter(AuthorityNode::isAway).forEach(AuthorityNode::comeBack);
        comeToRest();
    }

    private long generation() {
        return world.checker().latest().charter().generation();
    }
}
