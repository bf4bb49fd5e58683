package dev.kvorum.e2e.ground;

import dev.kvorum.testkit.Shell;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;

/** A running {@code kubectl port-forward}, which offers the ports of a pod or Service at a loopback address. */
public final class PortForward implements AutoCloseable {

    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final int RESP = 6379;

    private final Process process;
    private final String address;

    private PortForward(Process process, String address) {
        this.process = process;
        this.address = address;
    }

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
            Awaitility.await().atMost(LIMIT).until(() -> isOpen(address));
            return new PortForward(process, address);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean isOpen(String address) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(address, RESP), 500);
            return true;
        } catch (IOException closed) {
            return false;
        }
    }

    public String address() {
        return address;
    }

    boolean isRunning() {
        return process.isAlive();
    }

    @Override
    public void close() {
        process.destroy();
    }
}
