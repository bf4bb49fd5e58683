package dev.kvorum.autoscalersim;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/**
 * The parsed command line of the autoscaler simulation.
 *
 * @param seeds how many random traces to simulate for each pattern of traffic
 * @param recordings the files of real runs to draw instead
 */
record Options(int seeds, int firstSeed, Path out, List<Path> recordings) {

    static final String USAGE = "Usage: ./kvorum sim autoscaler [--seeds COUNT] [--first-seed N] [--out DIRECTORY]\n"
            + "       ./kvorum sim autoscaler --plot RECORDING... [--out DIRECTORY]";

    /** What picocli fills in. */
    static final class Given {
        @Option(names = "--seeds")
        int seeds = 14;

        @Option(names = "--first-seed")
        int firstSeed = 1;

        @Option(names = "--out", arity = "0..1")
        Path out = Path.of(System.getProperty("kvorum.home", "."), "target", "autoscaler");

        @Option(names = "--plot", arity = "1..*")
        List<Path> recordings = new ArrayList<>();
    }

    Options {
        requireUpTo("--seeds", seeds, 1000);
        requireUpTo("--first-seed", firstSeed, 999_999_999);
        if (out.toString().isEmpty() || out.toString().startsWith("--")) {
            throw new IllegalArgumentException("--out needs a directory");
        }
    }

    static Options parse(String... words) {
        var given = new Given();
        try {
            new CommandLine(given)
                    .setExpandAtFiles(false)
                    .setOverwrittenOptionsAllowed(true)
                    .parseArgs(words);
        } catch (ParameterException wrong) {
            throw new IllegalArgumentException(wrong.getMessage(), wrong);
        }
        return new Options(given.seeds, given.firstSeed, given.out, given.recordings);
    }

    private static void requireUpTo(String option, int value, int most) {
        if (value < 1 || value > most) {
            throw new IllegalArgumentException(option + " needs a number from 1 to " + most);
        }
    }
}
