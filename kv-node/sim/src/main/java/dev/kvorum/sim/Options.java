package dev.kvorum.sim;

import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.ring.Slots;
import dev.kvorum.sim.cost.Workload;
import dev.kvorum.sim.swarm.Scenario;
import java.util.Arrays;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/**
 * The parsed command line of the simulator.
 *
 * @param seconds no further seed is queued after this time; 0 for no limit
 * @param bug name of the only bug to plant, or of a group such as {@code ring}; empty for all of them
 * @param catches how often each bug has to be found; the median number of seeds is reported
 * @param nodes the first size of a large cluster
 * @param row a part of the names of the rows whose costs are listed by type; empty for the table of all rows
 * @param clients how many clients send each row's requests; 0 for the row's own number
 */
record Options(
        Mode mode,
        Scenario scenario,
        long firstSeed,
        long seeds,
        int seconds,
        String bug,
        int catches,
        int nodes,
        int shards,
        String row,
        int clients) {

    enum Mode {
        /** Run seeds and report failures. */
        SEEDS,
        /** Run one seed again and, if it fails, print the end of its log. */
        REPLAY,
        /** Plant each known bug and report how many seeds it takes to find it. */
        BUGS,
        /** Replace each kept seed that no longer finds its planted bug. */
        RENEW,
        /**
         * Model-check a Raft group of three voters, with a limited number of terms, crashes and proposals. With the
         * scenario {@code ring}, model-check the move of a shard's replica to another node instead.
         */
        EXHAUSTIVE,
        /** Resize one large cluster, and report the costs for its nodes. */
        LARGE,
        /** Count what each kind of request costs in a calm cluster. */
        COSTS
    }

    static final String USAGE = String.join(
            "\n",
            "Usage: sim --seeds COUNT [--first-seed N] [--scenario NAME] [--seconds S]",
            "       sim --seed N [--scenario NAME]",
            "       sim --bugs | --bug NAME [--catches N] [--seeds COUNT] [--first-seed N] [--seconds S]",
            "       sim --renew [--bug NAME] [--seeds COUNT]",
            "       sim --exhaustive [--scenario ring]",
            "       sim --nodes COUNT [--shards COUNT] [--first-seed N]",
            "       sim --costs [--row NAME] [--clients COUNT] [--first-seed N]",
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
        var given = new Given();
        try {
            new CommandLine(given)
                    .setExpandAtFiles(false)
                    .setOverwrittenOptionsAllowed(true)
                    .parseArgs(arguments);
        } catch (ParameterException wrong) {
            throw wrong.getCause() instanceof IllegalArgumentException own
                    ? own
                    : new IllegalArgumentException(wrong.getMessage(), wrong);
        }
        Mode mode = given.renews ? Mode.RENEW : given.mode;
        long seeds = given.seeds > 0 ? given.seeds : mode == Mode.BUGS || given.renews ? BUG_SEEDS : SEEDS;
        return new Options(
                mode,
                given.scenario,
                given.firstSeed,
                seeds,
                given.seconds,
                given.bug,
                given.catches,
                given.nodes,
                given.shards,
                given.row,
                given.clients);
    }

    /** What picocli fills in, in the order of the arguments. */
    @Command
    static final class Given {
        private Mode mode = Mode.SEEDS;
        private Scenario scenario = Scenario.SWARM;
        private long firstSeed = 1;
        private long seeds;
        private int seconds;
        private String bug = "";
        private int catches = 1;
        private int nodes;
        private int shards = 4_096;
        private String row = "";
        private int clients;

        @Option(names = "--renew")
        boolean renews;

        @Option(names = "--seeds")
        void setSeeds(String value) {
            seeds = number("--seeds", value, 1);
        }

        @Option(names = "--first-seed")
        void setFirstSeed(String value) {
            firstSeed = number("--first-seed", value, 0);
        }

        @Option(names = "--seed")
        void replay(String value) {
            mode = Mode.REPLAY;
            firstSeed = number("--seed", value, 0);
            seeds = 1;
        }

        @Option(names = "--seconds")
        void setSeconds(String value) {
            seconds = (int) number("--seconds", value, 1);
        }

        @Option(names = "--scenario")
        void setScenario(String value) {
            scenario = Options.scenario(value);
        }

        @Option(names = "--bug")
        void plant(String value) {
            mode = Mode.BUGS;
            bug = Options.bug(value);
        }

        @Option(names = "--bugs")
        void plantAll(boolean isAsked) {
            mode = isAsked ? Mode.BUGS : mode;
        }

        @Option(names = "--exhaustive")
        void exhaust(boolean isAsked) {
            mode = isAsked ? Mode.EXHAUSTIVE : mode;
        }

        @Option(names = "--nodes")
        void setNodes(String value) {
            mode = Mode.LARGE;
            nodes = Math.clamp(number("--nodes", value, 3), 0, Integer.MAX_VALUE);
            if (nodes > AuthorityState.MAX_NODES / 2) {
                throw new IllegalArgumentException("--nodes is at most " + AuthorityState.MAX_NODES / 2);
            }
        }

        @Option(names = "--shards")
        void setShards(String value) {
            shards = Math.clamp(number("--shards", value, 1), 0, Integer.MAX_VALUE);
            if (Integer.bitCount(shards) != 1 || shards > Slots.COUNT) {
                throw new IllegalArgumentException("--shards is a power of two up to " + Slots.COUNT);
            }
        }

        @Option(names = "--costs")
        void countCosts(boolean isAsked) {
            mode = isAsked ? Mode.COSTS : mode;
        }

        @Option(names = "--row")
        void setRow(String value) {
            mode = Mode.COSTS;
            row = value;
            if (Workload.named(value).isEmpty()) {
                throw new IllegalArgumentException("no row has \"" + value + "\" in its name; --costs lists them");
            }
        }

        @Option(names = "--clients")
        void setClients(String value) {
            mode = Mode.COSTS;
            clients = Math.clamp(number("--clients", value, 1), 0, Integer.MAX_VALUE);
            if (clients > Workload.MAX_CLIENTS) {
                throw new IllegalArgumentException("--clients is at most " + Workload.MAX_CLIENTS);
            }
        }

        @Option(names = "--catches")
        void setCatches(String value) {
            catches = (int) number("--catches", value, 1);
        }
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
