package dev.kvorum.testkit;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** An external command, which is run to its end within a time limit, or started in the background. */
public final class Shell {

    public static final String JAVA =
            Path.of(System.getProperty("java.home"), "bin", "java").toString();
    public static final Path NOWHERE = Path.of("/dev/null");

    /** The exit code and output of a command. */
    public record Result(int code, String out, String err) {

        public String both() {
            return out + err;
        }

        public Result mustSucceed() {
            if (code != 0) {
                throw new AssertionError("exit code " + code + "\n" + both());
            }
            return this;
        }

        /** Both outputs of a command that must have succeeded. */
        public String orFail() {
            return mustSucceed().both();
        }

        /** Returns the standard output, and fails unless the command has succeeded. */
        public String outOrFail() {
            return mustSucceed().out();
        }
    }

    private final ProcessBuilder builder;

    private Shell(ProcessBuilder builder) {
        this.builder = builder;
    }

    public static Shell of(String... command) {
        return new Shell(new ProcessBuilder(command));
    }

    /** Another JVM with the class path of this one, and with options that save CPU time in a short run. */
    public static Shell java(Class<?> main, String... options) {
        return of(JAVA, "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", System.getProperty("java.class.path"))
                .arguments("--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow")
                .arguments(options)
                .arguments(main.getName());
    }

    public static Result run(String... command) {
        return of(command).runWithin(Duration.ofMinutes(1));
    }

    public static Result run(Duration limit, Map<String, String> environment, List<String> command) {
        return of(command.toArray(String[]::new)).environment(environment).runWithin(limit);
    }

    /** Whether the program is on the PATH. */
    public static boolean has(String program) {
        return find(program).isPresent();
    }

    public static Optional<Path> find(String program) {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1))
                .map(directory -> Path.of(directory, program).toAbsolutePath())
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
                .findFirst();
    }

    public static void signal(String name, long pid) {
        signal(name, List.of(pid));
    }

    /** Signals all these processes with one {@code kill}, so that they get the signal at the same time. */
    public static void signal(String name, List<Long> pids) {
        run(Stream.concat(Stream.of("kill", "-" + name), pids.stream().map(String::valueOf))
                        .toArray(String[]::new))
                .mustSucceed();
    }

    public Shell arguments(String... more) {
        builder.command().addAll(List.of(more));
        return this;
    }

    /** Adds to the environment that the command inherits. */
    public Shell environment(Map<String, String> more) {
        builder.environment().putAll(more);
        return this;
    }

    public Shell in(Path directory) {
        builder.directory(directory.toFile());
        return this;
    }

    /** For what the other methods do not offer. */
    public ProcessBuilder builder() {
        return builder;
    }

    /** Starts the command with both of its outputs in this file. */
    public Process start(Path log) throws IOException {
        return builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    }

    /** Starts the command. The caller reads its standard output, and its errors go to those of this JVM. */
    public Process start() throws IOException {
        return builder.redirectError(Redirect.INHERIT).start();
    }

    /** Starts the command. The caller reads both of its outputs as one. */
    public Process startMerged() throws IOException {
        return builder.redirectErrorStream(true).start();
    }

    /** Runs the command, whose input is empty unless it was redirected. After the limit it kills it, and fails. */
    public Result runWithin(Duration limit) {
        try {
            // Files, because a pipe would stay open as long as any child of the command lives.
            Path out = Files.createTempFile("kvorum-", ".out");
            Path err = Files.createTempFile("kvorum-", ".err");
            try {
                return run(limit, out, err);
            } finally {
                Files.delete(out);
                Files.delete(err);
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(interrupted);
        }
    }

    private Result run(Duration limit, Path out, Path err) throws IOException, InterruptedException {
        if (builder.redirectInput().equals(Redirect.PIPE)) {
            builder.redirectInput(NOWHERE.toFile());
        }
        Process process =
                builder.redirectOutput(out.toFile()).redirectError(err.toFile()).start();
        if (!process.waitFor(limit)) {
            process.destroyForcibly().waitFor();
            throw new AssertionError(
                    String.join(" ", builder.command()) + " took longer than " + limit + "\n" + text(out) + text(err));
        }
        return new Result(process.exitValue(), text(out), text(err));
    }

    private static String text(Path file) throws IOException {
        return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    }
}
