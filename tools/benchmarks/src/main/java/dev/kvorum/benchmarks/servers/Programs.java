package dev.kvorum.benchmarks.servers;

import dev.kvorum.testkit.Shell;

/** Finds installed programs. */
final class Programs {

    private Programs() {}

    /**
     * Returns the absolute path of a program on the PATH, or fails.
     *
     * @param remedy what the user should do if the program is missing, for the error message
     */
    static String find(String name, String remedy) {
        return Shell.find(name)
                .orElseThrow(() -> new IllegalStateException(name + " is not on the PATH: " + remedy))
                .toString();
    }
}
