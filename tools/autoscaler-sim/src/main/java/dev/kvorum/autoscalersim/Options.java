package dev.kvorum.autoscalersim;

import java.nio.file.Path;

/**
 * The parsed command line of the autoscaler simulation.
 *
 * @param seeds how many random traces to simulate for each pattern of traffic
 */
record Options(int seeds, int firstSeed, Path out) {

    static final String USAGE = "Usage: ./kvorum sim autoscaler [--seeds COUNT] [--first-seed N] [--out DIRECTORY]";

    static Options parse(String... words) {
        Options options = new Options(14, 1, Path.of(System.getProperty("kvorum.home", "."), "target", "autoscaler"));
        for (int i = 0; i < words.length; i += 2) {
            options = options.with(words[i], i + 1 < words.length ? words[i + 1] : "");
        }
        return options;
    }

    private Options with(String option, String value) {
        return switch (option) {
            case "--seeds" -> new Options(number(option, value, 1000), firstSeed, out);
            case "--first-seed" -> new Options(seeds, number(option, value, 999_999_999), out);
            case "--out" -> new Options(seeds, firstSeed, directory(value));
            default -> throw new IllegalArgumentException("no option is named '" + option + "'");
        };
    }

    private static int number(String option, String value, int most) {
        if (!value.matches("[1-9][0-9]{0,8}") || Integer.parseInt(value) > most) {
            throw new IllegalArgumentException(option + " needs a number from 1 to " + most);
        }
        return Integer.parseInt(value);
    }

    private static Path directory(String value) {
        if (value.isEmpty() || value.startsWith("--")) {
            throw new IllegalArgumentException("--out needs a directory");
        }
        return Path.of(value);
    }
}
