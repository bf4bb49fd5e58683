package dev.kvorum.sim;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.LongFunction;

/**
 * Tests the checkers of the simulator: plants one known bug at a time and reports the first seed in which a checker
 * finds it.
 */
final class BugBench {

    private final Options options;
    private final PrintStream out;
    private final List<Long> taken = new ArrayList<>();
    private int planted;
    private int caught;

    BugBench(Options options, PrintStream out) {
        this.options = options;
        this.out = out;
    }

    int run() {
        Stopwatch watch = new Stopwatch();
        Tally tally = new Tally();
        for (Bug bug : Bug.planted()) {
            if (options.bug().isEmpty()
                    || options.bug().equals(bug.name())
                    || bug.name().startsWith(options.bug() + ".")) {
                planted++;
                caught += find(bug, tally, watch) ? 1 : 0;
            }
        }
        out.println(String.format(
                Locale.ROOT,
                "planted=%d caught=%d share=%d%% median_seeds=%d most_seeds=%d",
                planted,
                caught,
                100 * caught / Math.max(1, planted),
                medianOf(taken),
                taken.stream().mapToLong(Long::longValue).max().orElse(0)));
        out.println(tally.report(watch.elapsedMs()));
        return caught == planted ? 0 : 1;
    }

    /**
     * Runs seeds with this bug until checkers have found it as often as {@code --catches} asks. Returns false if seeds
     * or time run out first.
     */
    private boolean find(Bug bug, Tally tally, Stopwatch watch) {
        List<Long> tries = new ArrayList<>();
        LongFunction<Verdict> seeds = bug.plant();
        for (long i = 0, begun = 0; i < options.seeds(); i++) {
            if (!Main.isTimeLeft(options, watch)) {
                out.println(bug + " not found " + options.catches() + " times in the time given: " + tries.size()
                        + " times in " + i + " seeds");
                return false;
            }
            Verdict verdict = seeds.apply(options.firstSeed() + i);
            tally.add(verdict);
            if (verdict.isFailure()) {
                tries.add(i + 1 - begun);
                taken.add(i + 1 - begun);
                begun = i + 1;
                if (tries.size() == options.catches()) {
                    report(bug, verdict, tries);
                    return true;
                }
            }
        }
        out.println(bug + " missed by " + options.seeds() + " seeds, found " + tries.size() + " times of "
                + options.catches());
        return false;
    }

    private void report(Bug bug, Verdict verdict, List<Long> tries) {
        out.println(bug + " caught by seed " + verdict.seed() + " of "
                + bug.scenarioOf(verdict.seed()).word() + " (median " + medianOf(tries) + " seeds): "
                + verdict.failure());
    }

    private static long medianOf(List<Long> counts) {
        List<Long> sorted = counts.stream().sorted().toList();
        return sorted.isEmpty() ? 0 : sorted.get(sorted.size() / 2);
    }
}
