package dev.kvorum.cli.kube;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kvorum.cli.output.FailedException;
import java.io.BufferedReader;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A running {@code kubectl port-forward} to one pod. It ends with this process, also at Ctrl-C. */
public final class Tunnel implements AutoCloseable {

    private static final Pattern FORWARDING = Pattern.compile("Forwarding from 127\\.0\\.0\\.1:(\\d+) -> (\\d+)");
    private static final long PATIENCE_SECONDS = 20;
    private static final Set<Tunnel> OPEN = ConcurrentHashMap.newKeySet();

    static {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> OPEN.forEach(Tunnel::close)));
    }

    private final Process process;
    private final Map<Integer, Integer> localPorts = new ConcurrentHashMap<>();
    private final CompletableFuture<Tunnel> listening = new CompletableFuture<>();

    private Tunnel(Process process) {
        this.process = process;
    }

    static Tunnel open(List<String> command, int ports) throws IOException {
        var tunnel =
                new Tunnel(new ProcessBuilder(command).redirectErrorStream(true).start());
        OPEN.add(tunnel);
        Thread.ofPlatform().daemon().start(() -> tunnel.read(ports));
        try {
            return tunnel.listening
                    .orTimeout(PATIENCE_SECONDS, TimeUnit.SECONDS)
                    .join();
        } catch (CompletionException e) {
            tunnel.close();
            throw new IOException(
                    "kubectl port-forward: "
                            + (e.getCause() instanceof IOException said ? said.getMessage() : "no answer"),
                    e);
        }
    }

    /** Reads to the end: kubectl prints a line for each connection, and would block on a full pipe. */
    private void read(int ports) {
        String last = "it exited";
        try (BufferedReader lines = process.inputReader(UTF_8)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                Matcher found = FORWARDING.matcher(line);
                if (found.matches()) {
                    localPorts.put(Integer.valueOf(found.group(2)), Integer.valueOf(found.group(1)));
                }
                if (localPorts.size() == ports) {
                    listening.complete(this);
                }
                last = line;
            }
        } catch (IOException e) {
            last = FailedException.describe(e);
        }
        listening.completeExceptionally(new IOException(last));
    }

    public int localPort(int podPort) {
        return Objects.requireNonNull(localPorts.get(podPort));
    }

    public boolean isOpen() {
        return OPEN.contains(this) && process.isAlive();
    }

    @Override
    public void close() {
        // kubectl may be a script around the real one.
        process.descendants().forEach(ProcessHandle::destroy);
        process.destroy();
        OPEN.remove(this);
    }
}
