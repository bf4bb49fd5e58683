package dev.kvorum.server.peer;

import dev.kvorum.core.authority.Greeting;
import dev.kvorum.core.node.link.ControlMessage;
import dev.kvorum.core.node.link.Frames;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.server.thread.Clock;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;

/** A link that carries the authority's messages. Used on the control loop only. */
final class ControlLink {

    /** The limit for unsent bytes on this connection. While it is exceeded, further messages are dropped. */
    private static final int MAX_WAITING_BYTES = 8 << 20;

    final Greeting greeting;
    final long greetedMs = Clock.nowMs();
    final NetSocket socket;

    /** Whether this node has opened the connection. Only that side replaces it, so that two never take turns. */
    final boolean isDialled;

    private long waitingBytes;
    private boolean trusted;

    /**
     * Wraps a socket on which the handshake is complete.
     *
     * @param greeting what the other node has sent
     */
    ControlLink(Greeting greeting, NetSocket socket, boolean isDialled) {
        this.isDialled = isDialled;
        this.greeting = greeting;
        this.socket = socket;
    }

    NodeId peer() {
        return greeting.node();
    }

    /**
     * Whether the other node's greeting was accepted, so that its Raft packets count. Commands, such as a request to
     * register, are accepted regardless, because each is validated when it is applied.
     */
    boolean isTrusted() {
        return trusted;
    }

    void trust(boolean mayBe) {
        trusted = mayBe;
    }

    void send(ControlMessage message) {
        // Clients cause inquiries, which must leave room for the authority's messages.
        if (waitingBytes > (message instanceof ControlMessage.Inquiry ? MAX_WAITING_BYTES / 4 : MAX_WAITING_BYTES)) {
            return;
        }
        byte[] frame = Frames.frame(message::write);
        waitingBytes += frame.length;
        socket.write(Buffer.buffer(frame)).onComplete(written -> waitingBytes -= frame.length);
    }

    void close() {
        socket.close();
    }
}
