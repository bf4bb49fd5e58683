package dev.kvorum.benchmarks.servers;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Copies and deletes directories that no process is writing to. */
final class Directories {

    private Directories() {}

    /** Replaces {@code to} by a copy, and returns it. Table files never change, so they are linked instead. */
    static Path copyStores(Path from, Path to) {
        delete(to);
        try {
            for (Path path : walk(from)) {
                Path copy = to.resolve(from.relativize(path));
                if (path.toString().endsWith(".sst")) {
                    Files.createLink(copy, path);
                } else {
                    Files.copy(path, copy);
                }
            }
            return to;
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** Deletes the directory with all that it holds. Returns whether it was there. */
    static boolean delete(Path directory) {
        if (!Files.exists(directory)) {
            return false;
        }
        try {
            for (Path path : walk(directory).reversed()) {
                Files.delete(path);
            }
            return true;
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private static List<Path> walk(Path directory) throws IOException {
        try (Stream<Path> paths = Files.walk(directory)) {
            return paths.toList();
        }
    }
}
