package dev.kvorum.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.sim.plant.Checkout;
import java.util.List;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the simulator's checkers: they must find the planted bugs. */
@Tag("patched")
@Execution(ExecutionMode.CONCURRENT)
class BugBenchTest {

    private static final String RENEW =
            "./kvorum sim --bug %s finds a new seed for kv-node/sim/bugs/seeds.txt if a change has altered the run";

    /**
     * Planted bugs that the simulator finds only after many hundreds of seeds. A search would take minutes, so they
     * must be found by the seed that last found them.
     */
    private static final List<String> RARE = List.of(
            "replication.TORN_TAIL_VOTES",
            "replication.ACTOR_OUTLIVES_FAILED_STORE",
            "replication.HINT_NOTED_ONCE",
            "replication.NO_FENCE_AFTER_APPLY",
            "ring.LOST_SOURCE_REPLACED_FROM_ONE",
            "shell.TORN_TAIL_VOTES",
            "consensus.COUNT_OLD_ACKS",
            "group.SNAPSHOT_NOT_ATOMIC");

    static Stream<Bug> common() {
        return Bug.planted().stream().filter(bug -> !RARE.contains(bug.name()));
    }

    static Stream<Bug> rare() {
        return Bug.planted().stream().filter(bug -> RARE.contains(bug.name()));
    }

    @ParameterizedTest
    @MethodSource("rare")
    void rareMistakeIsFoundByItsLastSeed(Bug bug) {
        assertThat(lastFoundBy(bug).mapToObj(bug.plant())).as(RENEW, bug).anyMatch(Verdict::isFailure);
    }

    @ParameterizedTest
    @MethodSource("common")
    void plantedMistakeIsFoundByItsLastSeedOrWithinAThousand(Bug bug) {
        LongFunction<Verdict> run = bug.plant();
        LongStream seeds = LongStream.concat(lastFoundBy(bug), LongStream.rangeClosed(1, 1_000));
        assertThat(seeds.anyMatch(seed -> run.apply(seed).isFailure()))
                .as("%s is found", bug)
                .isTrue();
    }

    /**
     * The seed that last found this bug. Trying it first saves the search, unless a code change has altered its run.
     */
    private static LongStream lastFoundBy(Bug bug) {
        String prefix = bug.name() + " ";
        return Checkout.read(Checkout.BUGS.resolve("seeds.txt"))
                .lines()
                .filter(line -> line.startsWith(prefix))
                .mapToLong(line -> Long.parseLong(line.substring(prefix.length())));
    }
}
