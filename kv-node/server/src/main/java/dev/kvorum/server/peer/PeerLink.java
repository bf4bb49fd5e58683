package dev.kvorum.server.peer;

import dev.kvorum.core.authority.Greeting;
import dev.kvorum.core.node.link.FrameReader;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.wire.MalformedException;
import dev.kvorum.server.memory.Allowance;
import dev.kvorum.server.thread.Clock;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A link to another node that carries the lanes' messages. One event loop owns the socket and reads from it; all loops
 * write to it.
 */
public final class PeerLink {

    private static final Logger LOG = LoggerFactory.getLogger(PeerLink.class);

    /** The limit for unsent bytes on this connection. While it is exceeded, further messages are dropped. */
    private static final int MOST_WAITING_BYTES = 32 << 20;

    /** A connection may keep this much even if the others have used up the allowance for peers. */
    private static final int LEAST_WAITING_BYTES = 64 << 10;

    final Greeting greeting;
    public final NodeId peer;
    private final NetSocket socket;
    private final FrameReader reader;
    private final PeerLinks.Listener loop;
    private final PeerLinks.Self self;
    private final AtomicLong waitingBytes = new AtomicLong();
    private final AtomicLong dropped = new AtomicLong();
    private long witnessed;

    /**
     * Wraps a socket on which the handshake is complete.
     *
     * @param greeting what the other node has sent
     * @param socket must be paused; {@link #begin} resumes it
     * @param reader holds the bytes that arrived after the handshake
     * @param loop the event loop that owns the socket
     */
    PeerLink(Greeting greeting, NetSocket socket, FrameReader reader, PeerLinks.Listener loop, PeerLinks.Self self) {
        this.greeting = greeting;
        this.peer = greeting.node();
        this.socket = socket;
        this.reader = reader;
        this.loop = loop;
        this.self = self;
        this.witnessed = greeting.volume().syncedCommit();
    }

    // ---- reading, on the loop of the socket

    /**
     * Starts to read messages, beginning with those that arrived together with the greeting. May be called on any
     * thread.
     */
    void begin() {
        loop.context().runOnContext(here -> {
            receive();
            socket.resume();
        });
    }

    void onBytes(Buffer piece) {
        reader.feed(piece.getBytes());
        receive();
    }

    private void receive() {
        try {
            reader.drain(Clock.nowMs(), message -> loop.onMessage(peer, message));
        } catch (MalformedException malformed) {
            LOG.warn("link from {} closed: {}", socket.remoteAddress(), malformed.getMessage());
            socket.close();
            return;
        }
        if (reader.syncedCommit() > witnessed) {
            witnessed = reader.syncedCommit();
            self.witness(greeting.volume().volume().toString(), witnessed);
        }
    }

    // ---- writing, on any thread

    /**
     * Whether the send buffer for this peer has room for another message. If not, the message is counted as dropped. A
     * connection takes at most as much as it leaves of the allowance, so a peer that stalls cannot starve the others.
     *
     * @param gatheredBytes the size of the messages that the caller has collected for this peer but not written yet
     * @param all what the connections to all peers may take together
     */
    boolean takes(int gatheredBytes, Allowance all) {
        long leftBytes = all.mostBytes() - all.usedBytes();
        if (waitingBytes.get() + gatheredBytes > Math.clamp(leftBytes, LEAST_WAITING_BYTES, MOST_WAITING_BYTES)) {
            dropped.incrementAndGet();
            return false;
        }
        return true;
    }

    /**
     * Sends a complete frame to the peer. Until the socket has taken its bytes, they count towards this connection's
     * limit for unsent bytes, and towards {@code all}.
     */
    void write(byte[] frame, Allowance all) {
        all.add(frame.length);
        waitingBytes.addAndGet(frame.length);
        socket.write(Buffer.buffer(frame)).onComplete(written -> {
            waitingBytes.addAndGet(-frame.length);
            all.add(-frame.length);
        });
    }

    long waitingBytes() {
        return waitingBytes.get();
    }

    long dropped() {
        return dropped.get();
    }

    void close() {
        socket.close();
    }
}
