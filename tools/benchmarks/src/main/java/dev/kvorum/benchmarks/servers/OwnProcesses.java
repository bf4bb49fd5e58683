package dev.kvorum.benchmarks.servers;

import dev.kvorum.testkit.Directories;
import dev.kvorum.testkit.RedisTalk;
import dev.kvorum.testkit.ServerProcess;
import dev.kvorum.testkit.Shell;
import io.vertx.core.net.SocketAddress;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Server processes that are started for one measurement. After it they are stopped, and their directory is deleted. */
final class OwnProcesses implements Servers {

    private static final Duration LOOK = Duration.ofMillis(50);

    private final String name;
    private final Path directory;
    private final List<ServerProcess> processes = new ArrayList<>();
    private final List<SocketAddress> addresses = new ArrayList<>();

    /** Every process that was started and must be stopped: the servers, and the tools that ran to prepare them. */
    private final List<ServerProcess> children = new ArrayList<>();

    private Consumer<ServerProcess> stop = ServerProcess::askToStop;
    private @Nullable Zones zones;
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
            processes.requireOpen();
            processes.close();
            throw failed;
        }
    }

    /**
     * Returns the absolute path of a program on the PATH, or fails.
     *
     * @param remedy what the user should do if the program is missing, for the error message
     */
    static String program(String name, String remedy) {
        return Shell.find(name)
                .orElseThrow(() -> new IllegalStateException(name + " is not on the PATH: " + remedy))
                .toString();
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
        stop = ServerProcess::close;
    }

    /** Puts the servers that are started from now on into {@link Zones}, unless there are no delays. */
    synchronized void separate(Zones.@Nullable Delays delays, String network, int... ports) {
        requireOpen();
        if (delays != null) {
            zones = new Zones(delays, directory, network, ports);
            killAtTheEnd();
        }
    }

    /** Works on files in the servers' directory. The cleanup waits meanwhile, or it would miss the newest files. */
    synchronized <T> T withFiles(Function<Path, T> work) {
        requireOpen();
        return work.apply(directory);
    }

    /** Starts a server that will listen at the address. It takes the index of an ended server with that address. */
    ServerProcess start(ProcessBuilder builder, SocketAddress address) {
        requireFree(address);
        ServerProcess process = spawn(builder, address.host(), address.host() + "-" + address.port());
        if (addresses.contains(address)) {
            processes.set(addresses.indexOf(address), process);
        } else {
            processes.add(process);
            addresses.add(address);
        }
        return process;
    }

    List<ServerProcess> all() {
        return List.copyOf(processes);
    }

    /** Sends the server SIGTERM, and waits for its end. */
    void stop(int index) {
        processes.get(index).askToStop();
        processes.get(index).awaitEnd();
    }

    /** Stops the last server, and forgets it. */
    void removeLast() {
        stop(processes.size() - 1);
        processes.removeLast();
        addresses.removeLast();
    }

    /** Asks all servers to stop, waits for that, and forgets them. Their files stay. */
    void stopAll() {
        processes.forEach(ServerProcess::askToStop);
        processes.forEach(ServerProcess::awaitEnd);
        processes.clear();
        addresses.clear();
    }

    /** Fails with the log of a server that has ended. */
    void requireAlive() {
        requireOpen();
        all().forEach(ServerProcess::requireAlive);
    }

    /** Runs a tool to its end, and returns its output. */
    String run(ProcessBuilder builder) {
        ServerProcess tool = spawn(builder, "localhost", "tool");
        if (tool.process().onExit().join().exitValue() != 0) {
            throw new IllegalStateException(String.join(" ", builder.command()) + " failed:\n" + tool.tail());
        }
        return tool.tail();
    }

    /**
     * Waits until the condition holds for the server with this index. Fails with its log if it ends or takes too long.
     */
    void await(int index, Duration patience, BooleanSupplier ready) {
        processes.get(index).await(patience, ready);
    }

    void awaitListening(int index, Duration patience) {
        SocketAddress address = addresses.get(index);
        await(index, patience, () -> RedisTalk.isListening(address.host(), address.port(), LOOK));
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

    private synchronized ServerProcess spawn(ProcessBuilder builder, String host, String log) {
        requireOpen();
        ProcessBuilder command = zones == null ? builder : zones.wrap(builder);
        children.add(ServerProcess.start(name, command, host, directory.resolve(log + ".log")));
        return children.getLast();
    }

    @Override
    public List<SocketAddress> addresses() {
        return addresses;
    }

    @Override
    public List<Long> pids() {
        return processes.stream().map(server -> server.process().pid()).toList();
    }

    @Override
    public synchronized Optional<Zones.Counts> zoneCounts() {
        requireOpen();
        return Optional.ofNullable(zones).map(Zones::counts);
    }

    @Override
    public synchronized void close() {
        closed = true;
        children.forEach(stop);
        children.forEach(ServerProcess::awaitEnd);
        try {
            Directories.delete(directory);
        } catch (UncheckedIOException left) {
            System.err.println("bench: " + directory + " was not removed: " + left.getMessage());
        }
        if (zones != null) {
            zones.close();
            zones = null;
        }
    }
}
