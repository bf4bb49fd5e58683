package dev.kvorum.core.membership;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Simulates one cluster per seed; {@code -Dmembership.seeds=N} tries more of them, {@code -Dmembership.seed=S} replays
 * one.
 */
@Tag("slow")
class MembershipSimTest {

    private static final long FIRST = Long.getLong("membership.seed", 0);
    private static final int SEEDS = Integer.getInteger("membership.seeds", FIRST == 0 ? 500 : 1);
    private static final int SEEDS_PER_BUG = 200;

    @Test
    void everyWorldKeepsItsPromisesAndComesToOneViewWithinThirtySecondsOfHealing() {
        List<Long> convergedMs = new ArrayList<>();
        TreeSet<Swarm.Fault> faults = new TreeSet<>();
        long virtualMs = 0;
        long startNs = System.nanoTime();
        for (long seed = FIRST; seed < FIRST + SEEDS; seed++) {
            Swarm.Outcome outcome = run(seed);
            convergedMs.add(outcome.convergedMs());
            faults.addAll(outcome.faults());
            virtualMs += outcome.virtualMs();
        }
        report(convergedMs, virtualMs, System.nanoTime() - startNs);
        assertThat(SEEDS < 500 ? Set.of(Swarm.Fault.values()) : faults).containsExactlyInAnyOrder(Swarm.Fault.values());
    }

    /**
     * Whether the run of some seed violates an invariant. The simulator's {@code CoreChecksTest} puts known bugs into a
     * copy of the code and calls this, to show that the checks find them.
     */
    static boolean findsABug() {
        for (long seed = 0; seed < SEEDS_PER_BUG; seed++) {
            try {
                new Swarm(seed).run();
            } catch (Checks.Broken caught) {
                return true;
            }
        }
        return false;
    }

    @Test
    void aNodeThatRestartsAtAnotherAddressIsToldOfItsFormerOne() {
        assertThat(run(2715).convergedMs()).isLessThan(Swarm.HEAL_MS / 2);
    }

    @Test
    void theSameSeedTellsTheSameStory() {
        for (long seed = 0; seed < 20; seed++) {
            assertThat(run(seed).story())
                    .as("seed %d", seed)
                    .isEqualTo(run(seed).story());
        }
        assertThat(run(1).story()).isNotEqualTo(run(2).story());
    }

    private static Swarm.Outcome run(long seed) {
        try {
            return new Swarm(seed).run();
        } catch (RuntimeException broken) {
            throw new AssertionError("replay with -Dtest=MembershipSimTest -Dmembership.seed=" + seed, broken);
        }
    }

    private static void report(List<Long> convergedMs, long virtualMs, long tookNs) {
        convergedMs.sort(null);
        long tookMs = Math.max(1, tookNs / 1_000_000);
        System.out.printf(
                "membership: %d seeds, %d seeds/s, %d x real time; "
                        + "one view after healing: p50 %d, p90 %d, p99 %d, max %d ms%n",
                SEEDS,
                SEEDS * 1_000L / tookMs,
                virtualMs / tookMs,
                percentile(convergedMs, 50),
                percentile(convergedMs, 90),
                percentile(convergedMs, 99),
                convergedMs.getLast());
    }

    private static long percentile(List<Long> sorted, int percent) {
        return sorted.get((sorted.size() - 1) * percent / 100);
    }
}
