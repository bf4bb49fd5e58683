package dev.kvorum.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.sim.engine.Trail;
import dev.kvorum.sim.swarm.Scenario;
import dev.kvorum.sim.world.WorldSettings;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that overloaded nodes refuse requests without breaking any guarantee. Every eleventh seed gives the nodes very
 * low admission limits, and this test runs only such seeds.
 */
@Tag("slow")
class OverloadSimTest {
    @Test
    void narrowGatesRefuseSomeRequestsAndBreakNoPromise() {
        long refused = 0;
        for (long seed = 11; seed <= 330 && (SeedsSimTest.IS_FULL_RUN || refused <= 100); seed += 11) {
            SeedRun run = new SeedRun(seed, Scenario.SWARM, WorldSettings.Flaws.NONE, Trail.silent());
            assertThat(run.run()).as("seed %d", seed).isNull();
            refused += run.refused();
        }
        assertThat(refused).isGreaterThan(100);
    }
}
