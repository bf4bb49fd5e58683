package dev.kvorum.images;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/** Runs programs on this computer, and blocks until they end. */
final class Tool {

    private static final int LINES_OF_A_FAILURE = 8;

    private Tool() {}

    /**
     * Runs a program and returns everything that it prints, including errors.
     *
     * @throws BuildFailedException with the last lines that the program printed, if it fails
     */
    static String run(Path directory, List<String> command)
            throws BuildFailedException, IOException, InterruptedException {
        return run(command.getFirst(), new ProcessBuilder(command).directory(directory.toFile()));
    }

    /** The same for a prepared process, which the message of a failure calls by this name. */
    static String run(String name, ProcessBuilder program)
            throws BuildFailedException, IOException, InterruptedException {
        Process process = program.redirectErrorStream(true).start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        int code = process.waitFor();
        if (code != 0) {
            List<String> lines = output.lines().filter(line -> !line.isBlank()).toList();
            throw new BuildFailedException(name + " failed with exit code " + code + ":"
                    + lines.stream()
                            .skip(Math.max(0, lines.size() - LINES_OF_A_FAILURE))
                            .map(line -> "\n  " + line)
                            .collect(Collectors.joining()));
        }
        return output;
    }
}
