package dev.kvorum.benchmarks.servers;

import dev.kvorum.testkit.Directories;
import dev.kvorum.testkit.Pause;
import io.vertx.core.net.SocketAddress;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;

/** Server processes that are started for one measurement. After it they are stopped, and their directory is deleted. */
final class OwnProcesses implements Servers {

    private static final int STOP_SECONDS = 20;
    private static final int LOOK_MS = 50;
    private static final int LOG_CHARACTERS = 4_000;

    private final String name;
    private final Path directory;
    private final List<Process> processes = new ArrayList<>();
    private final List<SocketAddress> addresses = new ArrayList<>();

    /** Every process that was started and must be stopped: the servers, and the tools that ran to prepare them. */
    private final List<Process> children = new ArrayList<>();

    private Consumer<Process> stop = Process::destroy;
    private boolean closed;

    private OwnProcesses(String name) {
        this.name = name;
        try {
            this.directory = Files.createTempDirectory("kvorum-bench-");
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        Runtime.getRuntime().addShutdownHook(new Thread(this::close, "bench-cleanup"));
    }

    /** Lets {@code starter} start the servers and wait for them. If it throws, all processes and files are removed. */
    static Servers startAll(String name, Consumer<OwnProcesses> starter) {
        return startAs(name, processes -> {
            starter.accept(processes);
            return processes;
        });
    }

    /** Like {@link #startAll}, but returns what {@code starter} makes of the processes. */
    static <T> T startAs(String name, Function<OwnProcesses, T> starter) {
        OwnProcesses processes = new OwnProcesses(name);
        try {
            return starter.apply(processes);
        } catch (RuntimeException failed) {
            processes.close();
            throw failed;
        }
    }

    synchronized Path directory(String child) {
        requireOpen();
        try {
            return Files.createDirectories(directory.resolve(child));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /**
     * Makes {@link #close} kill the servers instead of asking them to stop. This is for servers whose orderly shutdown
     * is slow because it saves data, which are deleted anyway.
     */
    synchronized void killAtTheEnd() {
        stop = Process::destroyForcibly;
    }

    /** Works on files in the servers' directory. The cleanup waits meanwhile, or it would miss the newest files. */
    synchronized <T> T withFiles(Function<Path, T> work) {
        requireOpen();
        return work.apply(directory);
    }

    /** Starts a server that will listen at the address. It takes the index of an ended server with that address. */
    void start(ProcessBuilder builder, SocketAddress address) {
        requireFree(address);
        Process process = spawn(builder, logOf(address));
        if (addresses.contains(address)) {
            processes.set(addresses.indexOf(address), process);
        } else {
            processes.add(process);
            addresses.add(address);
        }
    }

    void kill(int index) {
        processes.get(index).destroyForcibly().onExit().join();
    }

    /** Sends the server SIGTERM, and waits for its end. */
    void stop(int index) {
        processes.get(index).destroy();
        awaitEnd(processes.get(index));
    }

    /** Stops the last server, and forgets it. */
    void removeLast() {
        stop(processes.size() - 1);
        processes.removeLast();
        addresses.removeLast();
    }

    /** Asks all servers to stop, waits for that, and forgets them. Their files stay. */
    void stopAll() {
        processes.forEach(Process::destroy);
        processes.forEach(OwnProcesses::awaitEnd);
        processes.clear();
        addresses.clear();
    }

    private boolean isAlive(int index) {
        return processes.get(index).isAlive();
    }

    /** Fails with the log of a server that has ended. */
    void requireAlive() {
        requireOpen();
        for (int index = 0; index < processes.size(); index++) {
            if (!isAlive(index)) {
                throw new IllegalStateException(name + " has ended at " + addresses.get(index) + ":\n" + log(index));
            }
        }
    }

    /** Runs a tool to its end, and returns its output. */
    String run(ProcessBuilder builder) {
        Path log = directory.resolve("tool.log");
        if (spawn(builder, log).onExit().join().exitValue() != 0) {
            throw new IllegalStateException(String.join(" ", builder.command()) + " failed:\n" + tail(log));
        }
        return tail(log);
    }

    /**
     * Waits until the condition holds for the server with this index. Fails with its log if it ends or takes too long.
     */
    void await(int index, Duration patience, BooleanSupplier ready) {
        if (!awaitWhileAlive(index, patience, ready)) {
            throw notStarted(index);
        }
    }

    /** Like {@link #await}, but returns false if the server ends. */
    boolean awaitWhileAlive(int index, Duration patience, BooleanSupplier ready) {
        long deadlineNs = System.nanoTime() + patience.toNanos();
        while (!ready.getAsBoolean()) {
            if (!isAlive(index)) {
                return false;
            }
            if (System.nanoTime() > deadlineNs) {
                throw notStarted(index);
            }
            Pause.of(Duration.ofMillis(LOOK_MS));
        }
        return true;
    }

    private IllegalStateException notStarted(int index) {
        requireOpen();
        return new IllegalStateException(name + " did not start at " + addresses.get(index) + ":\n" + log(index));
    }

    boolean isListening(int index) {
        SocketAddress address = addresses.get(index);
        try (Socket probe = new Socket()) {
            probe.connect(new InetSocketAddress(address.host(), address.port()), LOOK_MS);
            return true;
        } catch (IOException notYet) {
            return false;
        }
    }

    private String log(int index) {
        return tail(logOf(addresses.get(index)));
    }

    /**
     * Fails if the address is in use. Otherwise the server that listens there would be measured in place of the new
     * one.
     */
    private static void requireFree(SocketAddress address) {
        try (ServerSocket probe = new ServerSocket()) {
            probe.setReuseAddress(true);
            probe.bind(new InetSocketAddress(address.host(), address.port()));
        } catch (IOException taken) {
            throw new IllegalStateException(
                    "cannot listen at " + address + " (" + taken.getMessage() + "): is another bench running?", taken);
        }
    }

    /**
     * Fails if the cleanup has run. After Ctrl-C the main thread goes on beside the shutdown hook, and must not start a
     * process that nobody stops.
     */
    private synchronized void requireOpen() {
        if (closed) {
            throw new IllegalStateException("interrupted");
        }
    }

    private synchronized Process spawn(ProcessBuilder builder, Path log) {
        requireOpen();
        try {
            children.add(builder.redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start());
            return children.getLast();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed.getMessage(), failed);
        }
    }

    private Path logOf(SocketAddress address) {
        return directory.resolve(address.host() + "-" + address.port() + ".log");
    }

    private static String tail(Path log) {
        try {
            String all = Files.readString(log);
            return all.substring(Math.max(0, all.length() - LOG_CHARACTERS));
        } catch (IOException failed) {
            return failed.toString();
        }
    }

    @Override
    public List<SocketAddress> addresses() {
        return addresses;
    }

    @Override
    public List<Long> pids() {
        return processes.stream().map(Process::pid).toList();
    }

    @Override
    public synchronized void close() {
        closed = true;
        children.forEach(stop);
        children.forEach(OwnProcesses::awaitEnd);
        try {
            Directories.delete(directory);
        } catch (UncheckedIOException left) {
            System.err.println("bench: " + directory + " was not removed: " + left.getMessage());
        }
    }

    private static void awaitEnd(Process process) {
        try {
            if (!process.waitFor(STOP_SECONDS, TimeUnit.SECONDS)) {
                process.destroyForcibly().waitFor();
            }
        } catch (InterruptedException interrupted) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }
}
