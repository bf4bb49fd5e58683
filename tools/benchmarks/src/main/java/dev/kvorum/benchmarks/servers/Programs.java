package dev.kvorum.benchmarks.servers;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Stream;

/** Finds installed programs. */
final class Programs {

    private Programs() {}

    /**
     * Returns the absolute path of a program on the PATH, or fails.
     *
     * @param remedy what the user should do if the program is missing, for the error message
     */
    static String find(String name, String remedy) {
        return find(name, remedy, Objects.requireNonNullElse(System.getenv("PATH"), ""));
    }

    static String find(String name, String remedy, String path) {
        return Stream.of(path.split(File.pathSeparator, -1))
                .map(directory -> Path.of(directory, name).toAbsolutePath())
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(name + " is not on the PATH: " + remedy))
                .toString();
    }
}
