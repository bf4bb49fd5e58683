package dev.kvorum.sim;

import dev.kvorum.core.ring.Feature;
import dev.kvorum.sim.cost.CalmCluster;
import dev.kvorum.sim.cost.Figures;
import dev.kvorum.sim.cost.Workload;
import dev.kvorum.sim.engine.Trail;
import dev.kvorum.sim.engine.Violation;
import dev.kvorum.sim.large.LargeCluster;
import dev.kvorum.sim.move.MoveSearch;
import dev.kvorum.sim.search.Bounds;
import dev.kvorum.sim.search.Search;
import dev.kvorum.sim.swarm.Scenario;
import java.io.PrintStream;
import java.util.Objects;
import java.util.stream.LongStream;

/**
 * Entry point of {@code ./kvorum sim}. The exit code is 0 if nothing failed, 1 if something did, 2 if the arguments are
 * wrong.
 */
public final class Main {

    private static final int TRAIL_LINES = 200_000;

    private Main() {}

    public static void main(String[] arguments) {
        System.exit(run(System.out, arguments));
    }

    static int run(PrintStream out, String... arguments) {
        Options options;
        try {
            options = Options.parse(arguments);
        } catch (IllegalArgumentException wrong) {
            out.println("sim: " + wrong.getMessage());
            out.println(Options.USAGE);
            return 2;
        }
        return switch (options.mode()) {
            case SEEDS, REPLAY -> runSeeds(options, Workers.ofThisMachine(), out);
            case BUGS -> new BugBench(options, out).run();
            case RENEW -> new BugBench(options, out).renew(KeptSeeds.ofCheckout());
            case EXHAUSTIVE -> options.scenario() == Scenario.RING ? searchMove(out) : search(out);
            case LARGE -> resize(options, out);
            case COSTS -> countCosts(options, out);
        };
    }

    private static int countCosts(Options options, PrintStream out) {
        try {
            var cluster = new CalmCluster(options.firstSeed());
            out.println(Figures.HEAD);
            for (Workload row : Workload.named(options.row())) {
                Figures figures = cluster.measure(options.clients() == 0 ? row : row.withClients(options.clients()));
                out.println(figures.line());
                if (!options.row().isEmpty()) {
                    figures.byType().forEach(out::println);
                }
            }
            return 0;
        } catch (Violation broken) {
            out.println(broken.getMessage());
            return 1;
        }
    }

    private static int resize(Options options, PrintStream out) {
        try {
            new LargeCluster(
                            options.nodes(),
                            options.shards(),
                            options.firstSeed(),
                            new Stopwatch()::elapsedNs,
                            out::println)
                    .run();
            return 0;
        } catch (Violation broken) {
            out.println(broken.getMessage());
            return 1;
        }
    }

    static int runSeeds(Options options, Workers workers, PrintStream out) {
        Stopwatch watch = new Stopwatch();
        Tally tally = new Tally();
        LongStream seeds = LongStream.range(options.firstSeed(), options.firstSeed() + options.seeds())
                .takeWhile(seed -> isTimeLeft(options, watch));
        workers.run(seeds.iterator(), seed -> runSeed(seed, options), verdict -> {
            tally.add(verdict);
            if (verdict.isFailure()) {
                reportFailure(verdict, options.scenario(), out);
            }
        });
        out.println(tally.report(watch.elapsedMs()));
        return tally.failed() == 0 ? 0 : 1;
    }

    private static Verdict runSeed(long seed, Options options) {
        Trail trail = options.mode() == Options.Mode.REPLAY ? Trail.telling(TRAIL_LINES) : Trail.silent();
        return Bug.NONE.run(seed, options.scenario(), trail);
    }

    private static void reportFailure(Verdict verdict, Scenario scenario, PrintStream out) {
        verdict.trail().forEach(out::println);
        out.println("seed " + verdict.seed() + ": " + verdict.failure() + "; again: ./kvorum sim --seed "
                + verdict.seed() + " --scenario " + scenario.word());
    }

    private static int searchMove(PrintStream out) {
        Stopwatch watch = new Stopwatch();
        MoveSearch search = MoveSearch.run(Feature.KNOWN_LEVEL, 1, 1);
        out.println(Objects.requireNonNullElse(search.violation(), "COMPLETE") + " states=" + search.states()
                + " steps=" + search.steps() + " seconds=" + watch.elapsedMs() / 1_000);
        return search.violation() == null ? 0 : 1;
    }

    /**
     * Explores every execution of a Raft group of three voters, once for each set of limits on terms and crashes in
     * {@link Bounds#STANDARD}. Returns the exit code.
     */
    private static int search(PrintStream out) {
        int incomplete = 0;
        for (Bounds bounds : Bounds.STANDARD) {
            Stopwatch watch = new Stopwatch();
            Search.Result result = new Search(
                            bounds, states -> out.println(states + " states after " + watch.elapsedMs() / 1_000 + " s"))
                    .run();
            if (result.violation() != null) {
                out.println(result.violation());
            }
            out.println(result.end() + " " + bounds + " states=" + result.states() + " steps=" + result.steps()
                    + " node_states=" + result.nodeStates() + " seconds=" + watch.elapsedMs() / 1_000);
            incomplete += result.end() == Search.End.COMPLETE ? 0 : 1;
        }
        return incomplete == 0 ? 0 : 1;
    }

    static boolean isTimeLeft(Options options, Stopwatch watch) {
        return options.seconds() == 0 || watch.elapsedMs() < options.seconds() * 1_000L;
    }
}
