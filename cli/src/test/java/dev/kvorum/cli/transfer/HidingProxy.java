package dev.kvorum.cli.transfer;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;

/** Stands before the Redis of {@link Servers}, and hides words of its replies, as a provider hides fields of INFO. */
final class HidingProxy implements AutoCloseable {

    private final ServerSocket server = new ServerSocket(0, 50, InetAddress.ofLiteral(Servers.HOST));
    private final String hidden;

    /** Runs whenever a word is hidden, before the client gets the reply. */
    volatile Runnable onHiding = () -> {};

    HidingProxy(String hidden) throws IOException {
        this.hidden = hidden;
        Thread.startVirtualThread(this::serve);
    }

    String address() {
        return "redis://" + Servers.HOST + ":" + server.getLocalPort();
    }

    private void serve() {
        try (Socket client = server.accept();
                Socket redis = new Socket(Servers.HOST, Servers.REDIS_PORT)) {
            Thread.startVirtualThread(this::serve);
            Thread.startVirtualThread(() -> pass(redis, client));
            pass(client, redis);
        } catch (IOException _) {
            // The test is over.
        }
    }

    /** A reply to INFO is small enough to arrive in one piece. */
    private void pass(Socket from, Socket to) {
        byte[] buffer = new byte[65_536];
        try (from;
                to) {
            to.setTcpNoDelay(true);
            for (int count; (count = from.getInputStream().read(buffer)) >= 0; ) {
                String text = new String(buffer, 0, count, ISO_8859_1);
                if (text.contains(hidden)) {
                    onHiding.run();
                }
                to.getOutputStream()
                        .write(text.replace(hidden, "x".repeat(hidden.length())).getBytes(ISO_8859_1));
            }
        } catch (IOException _) {
            // One side has left.
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
