package dev.kvorum.e2e.ground;

import dev.kvorum.testkit.RedisTalk;
import dev.kvorum.testkit.Shell;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;

/** A running {@code kubectl port-forward}, which offers the ports of a pod or Service at a loopback address. */
public record PortForward(Process process, String address) implements AutoCloseable {

    private static final Duration LIMIT = Duration.ofSeconds(30);

    /**
     * Starts forwarding, and waits until the Redis port accepts connections.
     *
     * @param words kubectl's arguments: the pod or Service, its namespace if needed, and the ports, including 6379
     */
    static PortForward open(Kubectl kubectl, String address, List<String> words) {
        try {
            Process process = kubectl.command("port-forward", "--address", address)
                    .arguments(words.toArray(String[]::new))
                    .start(Shell.NOWHERE);
            Awaitility.await()
                    .atMost(LIMIT)
                    .until(() -> RedisTalk.isListening(address, RedisTalk.PORT, Duration.ofMillis(500)));
            return new PortForward(process, address);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    boolean isRunning() {
        return process.isAlive();
    }

    @Override
    public void close() {
        process.destroy();
    }
}
