package dev.kvorum.server.stream;

import dev.kvorum.core.authority.Greeting;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.server.peer.StreamSockets;
import dev.kvorum.server.stream.StreamMessage.Greeted;
import io.netty.channel.Channel;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The open connections of a node's streams. Greetings are checked as on a link: at the beginning, and again whenever
 * the authority's state changes. For any thread.
 */
final class Connections {

    private static final Logger LOG = LoggerFactory.getLogger(Connections.class);

    private final StreamSockets sockets;
    private final StreamLimits limits;
    private final Set<StreamConnection> open = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    Connections(StreamSockets sockets, StreamLimits limits) {
        this.sockets = sockets;
        this.limits = limits;
    }

    /** A connection that is not attached to a socket yet. */
    StreamConnection create() {
        var connection = new StreamConnection(limits.silence().toMillis(), limits.memory());
        open.add(connection);
        connection.whenEnded(() -> open.remove(connection));
        if (closed) {
            connection.end("the node stops");
        }
        return connection;
    }

    /** Connects to a source, and blocks until each node has accepted the other's greeting. */
    void dial(StreamConnection connection, NodeId source) throws IOException {
        var connected = new CompletableFuture<Channel>();
        sockets.dial(source)
                .onFailure(failure -> connection.end("it cannot be reached: " + failure.getMessage()))
                .onSuccess(connected::complete);
        connection.attach(connected);
        sockets.secure(connected.resultNow());
        connection.send(new Greeted(sockets.handshake(source, null)));
        Greeting other = connection.receive(Greeted.class).handshake().greeting();
        connection.greetedBy(other);
        String refusal = sockets.refusal(other, source);
        if (refusal != null) {
            throw new IOException(refusal);
        }
    }

    /** Answers the greeting of a target, and ends the connection unless it is accepted. Blocks. */
    void accept(StreamConnection connection, Greeting other, Channel channel) throws IOException {
        connection.greetedBy(other);
        connection.attach(CompletableFuture.completedFuture(channel));
        connection.send(new Greeted(sockets.handshake(other.node(), other)));
        String refusal = sockets.refusal(other, other.node());
        if (refusal != null) {
            LOG.warn("stream to {} refused: {}", channel.remoteAddress(), refusal);
            connection.end(refusal);
        }
    }

    void judgeAgain() {
        for (StreamConnection connection : open) {
            Greeting other = connection.peer();
            String refusal = other == null ? null : sockets.refusalNow(other);
            if (refusal != null) {
                connection.end(refusal);
            }
        }
    }

    /** Ends all connections, and those that are created later. */
    void endAll() {
        closed = true;
        open.forEach(connection -> connection.end("the node stops"));
    }
}
