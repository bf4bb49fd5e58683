package dev.kvorum.sim.plant;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds and reads files in the Git checkout in which this simulator was built. Planting a bug needs the patch and the
 * sources from there.
 */
public final class Checkout {

    /**
     * The directory of the simulator's module. It is two levels above the code, which runs from {@code target/classes}
     * or from a jar in {@code target}.
     */
    private static final Path SIM = locationOf(Checkout.class).resolve("../..").normalize();

    public static final Path BUGS = SIM.resolve("bugs");
    public static final Path CORE = SIM.resolveSibling("core");

    private Checkout() {}

    /** The jar or directory from which the class was loaded. */
    static Path locationOf(Class<?> type) {
        return Path.of(URI.create(
                type.getProtectionDomain().getCodeSource().getLocation().toString()));
    }

    public static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    static List<String> namesIn(Path directory) {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        } catch (IOException unreadable) {
            throw new UncheckedIOException("bugs can only be planted in a checkout", unreadable);
        }
    }
}
