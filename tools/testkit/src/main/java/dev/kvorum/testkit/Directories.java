package dev.kvorum.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Copies and deletes directories that no process is writing to. */
public final class Directories {

    private Directories() {}

    /** Copies a file, or a directory with all that it holds, to a place that does not exist yet. */
    public static void copy(Path from, Path to) {
        copy(from, to, _ -> false);
    }

    /** Replaces {@code to} by a copy, and returns it. Table files never change, so they are linked instead. */
    public static Path copyStores(Path from, Path to) {
        delete(to);
        copy(from, to, path -> path.toString().endsWith(".sst"));
        return to;
    }

    private static void copy(Path from, Path to, Predicate<Path> isLinked) {
        try {
            for (Path path : walk(from)) {
                Path copy = to.resolve(from.relativize(path));
                if (isLinked.test(path)) {
                    Files.createLink(copy, path);
                } else {
                    Files.copy(path, copy);
                }
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** Deletes the directory with all that it holds. Returns whether it was there. */
    public static boolean delete(Path directory) {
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

    /** The regular files in the directory and below it, sorted. */
    public static List<Path> files(Path directory) throws IOException {
        return walk(directory).stream().filter(Files::isRegularFile).sorted().toList();
    }

    private static List<Path> walk(Path directory) throws IOException {
        try (Stream<Path> paths = Files.walk(directory)) {
            return paths.toList();
        }
    }
}
