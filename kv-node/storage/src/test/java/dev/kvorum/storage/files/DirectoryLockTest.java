package dev.kvorum.storage.files;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirectoryLockTest {

    @TempDir
    private Path directory;

    @Test
    void aSecondAttemptInTheSameProcessDoesNotLetAnotherProcessIn() throws Exception {
        Path file = directory.resolve("lock");
        try (DirectoryLock held = DirectoryLock.take(file).orElseThrow()) {
            assertThat(held).isNotNull();
            assertThat(DirectoryLock.take(file)).isEmpty();
            Path alias = Files.createSymbolicLink(directory.resolve("alias"), directory);
            assertThat(DirectoryLock.take(alias.resolve("lock"))).isEmpty();
            assertThat(anotherProcessTakes(file)).isEqualTo("refused");
        }
        assertThat(anotherProcessTakes(file)).isEqualTo("taken");
        try (DirectoryLock again = DirectoryLock.take(file).orElseThrow()) {
            assertThat(again).isNotNull();
        }
    }

    private static String anotherProcessTakes(Path file) {
        return Shell.java(Other.class)
                .arguments(file.toString())
                .runWithin(Duration.ofSeconds(20))
                .mustSucceed()
                .out()
                .strip();
    }

    /** A child process that tries to take the directory's lock, and prints whether it got it. */
    static final class Other {

        private Other() {}

        public static void main(String[] arguments) throws IOException {
            System.out.println(DirectoryLock.take(Path.of(arguments[0])).isPresent() ? "taken" : "refused");
        }
    }
}
