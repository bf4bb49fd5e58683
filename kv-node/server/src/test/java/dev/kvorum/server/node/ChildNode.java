package dev.kvorum.server.node;

import dev.kvorum.server.Main;
import dev.kvorum.testkit.Shell;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/** A node of {@link LoopbackNodes} as a process of its own, which a test can kill the moment that a line is logged. */
final class ChildNode implements AutoCloseable {

    private static final String LOGGING = """
            <configuration>
              <appender name="out" class="ch.qos.logback.core.ConsoleAppender">
                <encoder><pattern>%level %msg%n</pattern></encoder>
              </appender>
              <logger name="dev.kvorum.server.stream" level="DEBUG"/>
              <logger name="dev.kvorum.server.data" level="DEBUG"/>
              <logger name="dev.kvorum.server.node" level="DEBUG"/>
              <root level="INFO"><appender-ref ref="out"/></root>
            </configuration>
            """;

    private record Trap(String text, CompletableFuture<Void> sprung) {}

    /** The lines that it has logged as errors. */
    final Queue<String> errors = new ConcurrentLinkedQueue<>();

    private final Shell java;
    private volatile @Nullable Trap trap;
    private volatile Process process;
    private volatile String lastLine = "";

    ChildNode(Path directory, Map<String, String> environment) throws IOException {
        // Each node has its own file, because another may be reading its one just now.
        Path logging = Files.writeString(Files.createTempFile(directory, "logback", ".xml"), LOGGING);
        // A killed JVM leaves the native libraries that it has unpacked in its temporary directory.
        java = Shell.java(
                        Main.class,
                        "-Xmx192m",
                        "-Djava.io.tmpdir=" + directory,
                        "-Dlogback.configurationFile=" + logging)
                .environment(environment);
        process = start();
    }

    private Process start() throws IOException {
        Process started = java.startMerged();
        Thread.ofPlatform().daemon().start(() -> follow(started));
        return started;
    }

    private void follow(Process started) {
        try (BufferedReader log = started.inputReader()) {
            for (String line = log.readLine(); line != null; line = log.readLine()) {
                lastLine = line.startsWith("\t") ? lastLine : line;
                if (started.isAlive()) {
                    onLine(line);
                }
            }
        } catch (IOException killed) {
            // A kill closes the pipe, and no further line is wanted.
        }
    }

    private void onLine(String line) {
        Trap set = trap;
        if (set != null && line.contains(set.text())) {
            set.sprung().complete(null);
        }
        if (line.startsWith("ERROR")) {
            errors.add(line);
        }
    }

    /** Completes, on the thread that reads the log, when the node next logs a line with this text. */
    CompletableFuture<Void> logs(String text) {
        Trap next = new Trap(text, new CompletableFuture<>());
        trap = next;
        return next.sprung();
    }

    /** Sends SIGKILL, and waits until the process is gone. */
    void kill() {
        process.destroyForcibly().onExit().join();
    }

    void startAgain() throws IOException {
        process = start();
    }

    @Override
    public String toString() {
        return process + ", whose last line is: " + lastLine;
    }

    @Override
    public void close() {
        kill();
    }
}
