package dev.kvorum.benchmarks.clients;

import dev.kvorum.benchmarks.servers.Entrance;
import io.vertx.core.Completable;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.SocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Uses Kvorum's HTTP door as most clients do: each request takes an idle connection, or opens one to the next node. It
 * writes HTTP/1.1 itself, because a library would take much of the processor from the nodes.
 */
final class HttpStore implements Store {

    private static final int PORT = 8080;
    private static final int MAX_CONNECTIONS = 4_096;
    private static final int NOT_FOUND = 404;
    private static final int LEAST_ERROR = 400;

    private final NetClient client;
    private final String headers;
    private final List<SocketAddress> nodes;
    private final Queue<Connection> idle = new ArrayDeque<>();
    private int open;
    private int turn;

    HttpStore(Vertx vertx, List<SocketAddress> nodes, Entrance entrance) {
        this.client = vertx.createNetClient(entrance.sockets());
        this.headers = entrance.headers();
        this.nodes = nodes;
    }

    @Override
    public void get(byte[] key, Completable<Boolean> answer) {
        send(Buffer.buffer(head("GET", key) + "\r\n"), answer);
    }

    @Override
    public void put(byte[] key, byte[] value, Completable<Object> answer) {
        String head = head("PUT", key) + "Content-Length: " + value.length + "\r\n\r\n";
        send(Buffer.buffer(head).appendBytes(value), answer::complete);
    }

    @Override
    public void close() {
        client.close();
    }

    private String head(String method, byte[] key) {
        return method + " /v1/buckets/default/keys/" + new String(key, StandardCharsets.US_ASCII)
                + " HTTP/1.1\r\nHost: kvorum\r\n" + headers;
    }

    private void send(Buffer request, Completable<Boolean> answer) {
        Connection connection = idle.poll();
        if (connection != null) {
            connection.send(request, answer);
        } else if (open == MAX_CONNECTIONS) {
            answer.fail("all " + MAX_CONNECTIONS + " connections wait for answers");
        } else {
            open++;
            client.connect(PORT, nodes.get(turn++ % nodes.size()).host())
                    .onSuccess(socket -> new Connection(socket).send(request, answer))
                    .onFailure(failure -> {
                        open--;
                        answer.fail(failure);
                    });
        }
    }

    private final class Connection {
        private final NetSocket socket;
        private String received = "";
        private @Nullable Completable<Boolean> waiting;

        Connection(NetSocket socket) {
            this.socket = socket;
            socket.handler(this::onBytes).closeHandler(closed -> onClosed());
        }

        void send(Buffer request, Completable<Boolean> answer) {
            waiting = answer;
            socket.write(request);
        }

        private void onBytes(Buffer piece) {
            received = received.concat(piece.toString(StandardCharsets.ISO_8859_1));
            HttpAnswer.parse(received).ifPresent(this::onAnswer);
        }

        private void onAnswer(HttpAnswer answer) {
            Completable<Boolean> asker = waiting;
            if (asker == null) {
                return;
            }
            waiting = null;
            received = "";
            idle.add(this);
            if (answer.status() < LEAST_ERROR || answer.status() == NOT_FOUND) {
                asker.succeed(answer.status() != NOT_FOUND);
            } else {
                asker.fail(answer.status() + " " + answer.body());
            }
        }

        private void onClosed() {
            open--;
            idle.remove(this);
            if (waiting != null) {
                waiting.fail("a connection was closed");
            }
        }
    }
}
