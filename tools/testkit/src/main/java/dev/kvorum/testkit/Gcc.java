package dev.kvorum.testkit;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;

/** Compiles the C files among this package's resources. */
final class Gcc {

    private Gcc() {}

    /** Returns the program or library that it has made of {@code NAME.c} in the directory. */
    static Path compile(String name, Path directory, String... options) throws IOException {
        Path source = directory.resolve(name + ".c");
        try (InputStream text = Objects.requireNonNull(Gcc.class.getResourceAsStream(name + ".c"))) {
            Files.copy(text, source);
        }
        Path output = directory.resolve(name);
        Shell.of("gcc", "-std=gnu23", "-O1", "-o", output.toString(), source.toString())
                .arguments(options)
                .runWithin(Duration.ofMinutes(1))
                .mustSucceed();
        return output;
    }
}
