package dev.kvorum.cli.output;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** The process's streams and environment, which tests replace. */
public record Streams(InputStream in, Sink out, Sink err, Map<String, String> environment) {

    /** An output, and whether a person reads it. */
    public record Sink(PrintStream stream, boolean isTerminal) {}

    public static Streams ofProcess() {
        return new Streams(System.in, sink(FileDescriptor.out, 1), sink(FileDescriptor.err, 2), System.getenv());
    }

    private static Sink sink(FileDescriptor descriptor, int number) {
        return new Sink(new PrintStream(new FileOutputStream(descriptor), true, UTF_8), isTerminal(number));
    }

    @SuppressWarnings("SystemConsoleNull") // It is null again without a terminal since JDK 25.
    private static boolean isTerminal(int descriptor) {
        try {
            // Java tells only whether input and output both are terminals. Linux tells it of each stream.
            return Files.readSymbolicLink(Path.of("/proc/self/fd/" + descriptor))
                    .toString()
                    .matches("/dev/(pts/|tty|console).*");
        } catch (IOException notLinux) {
            return System.console() != null;
        }
    }

    /** An environment variable, or "" if it is not set. */
    public String variable(String name) {
        return environment.getOrDefault(name, "");
    }

    @Override
    public String toString() {
        return "streams"; // The environment holds passwords.
    }
}
