package dev.kvorum.sim;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.PrimitiveIterator;
import java.util.function.LongFunction;
import java.util.stream.LongStream;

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
        for (Bug bug : chosen()) {
            planted++;
            caught += find(bug, tally, watch) ? 1 : 0;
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

    /** Replaces the kept seeds that no longer find their bugs, and returns the exit code. */
    int renew(KeptSeeds kept) {
        List<Bug> bugs = chosen();
        List<LongStream> candidates =
                bugs.stream().map(bug -> kept.candidates(bug.name())).toList();
        Workers.ofThisMachine()
                .run(
                        LongStream.range(0, bugs.size()).iterator(),
                        i -> search(bugs.get((int) i), candidates.get((int) i)),
                        found -> {
                            if (found.last().isFailure()) {
                                caught++;
                                kept.keep(found.bug().name(), found.last().seed());
                            }
                            if (!found.last().isFailure()) {
                                out.println(found.bug() + " missed by " + found.tries() + " seeds");
                            } else if (found.tries() > 1) {
                                report(found.bug(), found.last(), List.of(found.tries()));
                            }
                        });
        out.println("planted=" + bugs.size() + " caught=" + caught);
        return caught == bugs.size() ? 0 : 1;
    }

    private record Searched(Bug bug, Verdict last, long tries) {}

    private Searched search(Bug bug, LongStream candidates) {
        LongFunction<Verdict> run = bug.plant();
        PrimitiveIterator.OfLong seeds = candidates.iterator();
        for (long tries = 1; ; tries++) {
            Verdict verdict = run.apply(seeds.nextLong());
            if (verdict.isFailure() || tries == options.seeds()) {
                return new Searched(bug, verdict, tries);
            }
        }
    }

    private List<Bug> chosen() {
        return Bug.planted().stream()
                .filter(bug -> options.bug().isEmpty()
                        || options.bug().equals(bug.name())
                        || bug.name().startsWith(options.bug() + "."))
                .toList();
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
