package dev.kvorum.server.stream;

import dev.kvorum.core.authority.Greeting;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.server.net.Sockets;
import dev.kvorum.server.peer.StreamSockets;
import dev.kvorum.server.stream.StreamMessage.Greeted;
import io.netty.channel.Channel;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The open connections of a node's streams, and the one event loop that reads and writes them all. Greetings are
 * checked as on a link: at the beginning, and again whenever the authority's state changes. For any thread.
 */
final class Connections {

    private static final Logger LOG = LoggerFactory.getLogger(Connections.class);

    private final StreamSockets sockets;
    private final StreamLimits limits;
    private final EventLoopGroup loop;
    private final Set<StreamConnection> open = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    Connections(StreamSockets sockets, Sockets transport, StreamLimits limits) {
        this.sockets = sockets;
        this.limits = limits;
        var threads = new DefaultThreadFactory("stream-loop", true, Thread.NORM_PRIORITY);
        this.loop = new MultiThreadIoEventLoopGroup(1, threads, transport.ioHandlerFactory());
    }

    /** A connection that is not attached to a socket yet. */
    StreamConnection create() {
        var connection = new StreamConnection(loop.next(), limits.silence().toMillis(), limits.memory());
        open.add(connection);
        connection.whenEnded(() -> open.remove(connection));
        if (closed) {
            connection.end("the node stops");
        }
        return connection;
    }

    /** Connects to a source, and blocks until each node has accepted the other's greeting. */
    void dial(StreamConnection connection, NodeId source) throws IOException {
        sockets.dial(source)
                .onFailure(failure -> connection.end("it cannot be reached: " + failure.getMessage()))
                .onSuccess(channel -> connection.attach(
                        channel, () -> connection.send(new Greeted(sockets.handshake(source, null)))));
        Greeting other = connection.receive(Greeted.class).handshake().greeting();
        connection.greetedBy(other);
        String refusal = sockets.refusal(other, source);
        if (refusal != null) {
            throw new IOException(refusal);
        }
    }

    /** Answers the greeting of a target, and passes the connection on if the greeting is accepted. */
    void accept(Greeting other, Channel channel, Consumer<StreamConnection> welcome) {
        StreamConnection connection = create();
        connection.greetedBy(other);
        connection.attach(channel, () -> {
            connection.send(new Greeted(sockets.handshake(other.node(), other)));
            String refusal = sockets.refusal(other, other.node());
            if (refusal == null) {
                welcome.accept(connection);
            } else {
                LOG.warn("stream to {} refused: {}", channel.remoteAddress(), refusal);
                connection.close();
            }
        });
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

    /** Ends the event loop, which no stream may need any more. Blocks. */
    void close() {
        loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    }
}
