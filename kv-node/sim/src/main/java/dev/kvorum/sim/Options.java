package dev.kvorum.sim;

import dev.kvorum.sim.swarm.Scenario;
import java.util.Arrays;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The parsed command line of the simulator.
 *
 * @param seconds no further seed is queued after this time; 0 for no limit
 * @param bug name of the only bug to plant, or of a group such as {@code ring}; empty for all of them
 * @param catches how often each bug has to be found; the median number of seeds is reported
 */
record Options(Mode mode, Scenario scenario, long firstSeed, long seeds, int seconds, String bug, int catches) {

    enum Mode {
        /** Run seeds and report failures. */
        SEEDS,
        /** Run one seed again and, if it fails, print the end of its log. */
        REPLAY,
        /** Plant each known bug and report how many seeds it takes to find it. */
        BUGS,
        /**
         * Model-check a Raft group of three voters, with a limited number of terms, crashes and proposals. With the
         * scenario {@code ring}, model-check the move of a shard's replica to another node instead.
         */
        EXHAUSTIVE
    }

    static final String USAGE = String.join(
            "\n",
            "Usage: sim --seeds COUNT [--first-seed N] [--scenario NAME] [--seconds S]",
            "       sim --seed N [--scenario NAME]",
            "       sim --bugs | --bug NAME [--catches N] [--seeds COUNT] [--first-seed N] [--seconds S]",
            "       sim --exhaustive [--scenario ring]",
            "Scenarios (default swarm): "
                    + Arrays.stream(Scenario.values()).map(Scenario::word).collect(Collectors.joining(", ")));

    private static final long SEEDS = 1_000;
    private static final long BUG_SEEDS = 20_000;

    /**
     * Parses the arguments.
     *
     * @throws IllegalArgumentException naming the wrong argument
     */
    static Options parse(String... arguments) {
        Options options = new Options(Mode.SEEDS, Scenario.SWARM, 1, 0, 0, "", 1);
        for (int i = 0; i < arguments.length; i++) {
            String name = arguments[i];
            Mode flag = flag(name);
            if (flag != null) {
                options = options.with(flag);
                continue;
            }
            if (i + 1 == arguments.length) {
                throw new IllegalArgumentException(name + " needs a value, or is no option");
            }
            options = options.with(name, arguments[++i]);
        }
        long seeds = options.seeds > 0 ? options.seeds : options.mode == Mode.BUGS ? BUG_SEEDS : SEEDS;
        return new Options(
                options.mode,
                options.scenario,
                options.firstSeed,
                seeds,
                options.seconds,
                options.bug,
                options.catches);
    }

    private static @Nullable Mode flag(String name) {
        return switch (name) {
            case "--bugs" -> Mode.BUGS;
            case "--exhaustive" -> Mode.EXHAUSTIVE;
            default -> null;
        };
    }

    private Options with(Mode next) {
        return new Options(next, scenario, firstSeed, seeds, seconds, bug, catches);
    }

    private Options with(String name, String value) {
        return switch (name) {
            case "--seeds" -> new Options(mode, scenario, firstSeed, number(name, value, 1), seconds, bug, catches);
            case "--first-seed" -> new Options(mode, scenario, number(name, value, 0), seeds, seconds, bug, catches);
            case "--seed" -> new Options(Mode.REPLAY, scenario, number(name, value, 0), 1, seconds, bug, catches);
            case "--seconds" ->
                new Options(mode, scenario, firstSeed, seeds, (int) number(name, value, 1), bug, catches);
            case "--scenario" -> new Options(mode, scenario(value), firstSeed, seeds, seconds, bug, catches);
            case "--bug" -> new Options(Mode.BUGS, scenario, firstSeed, seeds, seconds, bug(value), catches);
            case "--catches" ->
                new Options(mode, scenario, firstSeed, seeds, seconds, bug, (int) number(name, value, 1));
            default -> throw new IllegalArgumentException("there is no option " + name);
        };
    }

    private static long number(String name, String value, long least) {
        if (!value.matches("[0-9]{1,18}") || Long.parseLong(value) < least) {
            throw new IllegalArgumentException(
                    name + " is a whole number of at least " + least + ", not \"" + value + '"');
        }
        return Long.parseLong(value);
    }

    private static String bug(String word) {
        for (Bug planted : Bug.planted()) {
            if (planted.name().equals(word) || planted.name().startsWith(word + ".")) {
                return word;
            }
        }
        throw new IllegalArgumentException("there is no bug \"" + word + "\" to plant; --bugs lists them");
    }

    private static Scenario scenario(String word) {
        for (Scenario scenario : Scenario.values()) {
            if (scenario.word().equals(word)) {
                return scenario;
            }
        }
        throw new IllegalArgumentException("there is no scenario \"" + word + '"');
    }
}
