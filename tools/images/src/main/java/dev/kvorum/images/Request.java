package dev.kvorum.images;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** What the arguments of {@code ./kvorum images} ask for. */
sealed interface Request {

    String USAGE = """
            Usage: ./kvorum images [--arch amd64|arm64|all]       Build the images, and print their paths.
                   ./kvorum images [--arch amd64|arm64] --command-runtime DIRECTORY
                                                                  Link the Java runtime of the command-line tool.
                   ./kvorum images --emulator                     Print the path of QEMU for the other architecture.
                   ./kvorum images --learn                        Update the class lists from the local cluster.
            """;

    record Build(List<Machine> machines) implements Request {}

    record LinkRuntime(Machine machine, Path directory) implements Request {}

    record Emulator() implements Request {}

    record Learn() implements Request {}

    record Help() implements Request {}

    /**
     * Reads the arguments.
     *
     * @param present the architecture to use if they name none
     * @throws IllegalArgumentException with a message for the user, if they are wrong
     */
    static Request parse(List<String> arguments, Machine present) {
        Deque<String> words = new ArrayDeque<>();
        arguments.forEach(word -> words.addAll(word.startsWith("--") ? List.of(word.split("=", 2)) : List.of(word)));
        Set<Machine> machines = new LinkedHashSet<>();
        String directory = "";
        while (!words.isEmpty()) {
            String option = words.removeFirst();
            switch (option) {
                case "--arch" -> machines.addAll(machines(value(option, words), present));
                case "--command-runtime" -> directory = value(option, words);
                case "--help", "-h" -> {
                    return new Help();
                }
                case "--learn", "--emulator" -> {
                    if (!arguments.equals(List.of(option))) {
                        throw new IllegalArgumentException(option + " takes no other arguments");
                    }
                    return option.equals("--learn") ? new Learn() : new Emulator();
                }
                default -> throw new IllegalArgumentException("unknown argument '" + option + "'");
            }
        }
        List<Machine> chosen = machines.isEmpty() ? List.of(present) : List.copyOf(machines);
        if (directory.isEmpty()) {
            return new Build(chosen);
        }
        if (chosen.size() > 1) {
            throw new IllegalArgumentException("--command-runtime links one architecture at a time");
        }
        return new LinkRuntime(chosen.getFirst(), Path.of(directory).toAbsolutePath());
    }

    private static String value(String option, Deque<String> words) {
        if (words.isEmpty() || words.getFirst().isBlank() || words.getFirst().startsWith("--")) {
            throw new IllegalArgumentException(option + " needs a value");
        }
        return words.removeFirst();
    }

    /** Also takes a list of platforms as Docker does, such as {@code linux/amd64,linux/arm64}. */
    private static List<Machine> machines(String names, Machine present) {
        if (names.equalsIgnoreCase("all")) {
            return List.of(present, present.other());
        }
        return List.of(names.split(",", -1)).stream()
                .map(name -> Machine.named(name.strip().replaceFirst("^linux/", ""))
                        .orElseThrow(() -> new IllegalArgumentException(
                                "unknown architecture '" + name + "'; use amd64, arm64 or all")))
                .toList();
    }
}
