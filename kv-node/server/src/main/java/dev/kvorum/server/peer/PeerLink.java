package dev.kvorum.server.peer;

import dev.kvorum.core.authority.Greeting;
import dev.kvorum.core.node.link.FrameReader;
import dev.kvorum.core.node.link.FrameWriter;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.wire.MalformedException;
import dev.kvorum.core.wire.SentTexts;
import dev.kvorum.server.memory.Allowance;
import dev.kvorum.server.thread.Clock;
import dev.kvorum.server.thread.TurnBudget;
import io.netty.buffer.ByteBuf;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.net.NetSocket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A link to another node that carries the lanes' messages. One event loop owns the socket and reads from it; all loops
 * write to it.
 *
 * <p>When the peer key changes, the link moves to another connection, its successor. The lanes do not notice, because
 * no message is lost or overtaken. The dialling node ends its writing on the former connection with an empty frame, and
 * the other answers that with its own. Each reads from the successor only after that frame. If either connection breaks
 * in between, the link closes like any other.
 */
public final class PeerLink {

    private static final Logger LOG = LoggerFactory.getLogger(PeerLink.class);

    /** The limit for unsent bytes on this connection. While it is exceeded, further messages are dropped. */
    private static final int MAX_WAITING_BYTES = 32 << 20;

    /** A connection may keep this much even if the others have used up the allowance for peers. */
    private static final int LEAST_WAITING_BYTES = 64 << 10;

    final Greeting greeting;
    public final NodeId peer;

    private final FrameReader reader;
    private final List<PeerLinks.Listener> loops;
    private final PeerLinks.Self self;
    private final AtomicLong waitingBytes = new AtomicLong();
    private final AtomicLong dropped = new AtomicLong();
    private final AtomicInteger writers = new AtomicInteger();
    private boolean isMalformed;
    private long witnessed;
    private long busyMs;
    private volatile LinkSocket reading;
    private volatile LinkSocket writing;
    private @Nullable LinkSocket successor;
    private boolean closed;

    /**
     * Wraps a socket on which the handshake is complete.
     *
     * @param greeting what the other node has sent
     * @param socket must be paused; {@link #begin} resumes it
     * @param reader holds the bytes that arrived after the handshake
     * @param loops all event loops that use the link
     */
    PeerLink(
            Greeting greeting,
            LinkSocket socket,
            FrameReader reader,
            List<PeerLinks.Listener> loops,
            PeerLinks.Self self) {
        this.greeting = greeting;
        this.peer = greeting.node();
        this.reading = socket;
        this.writing = socket;
        this.reader = reader;
        this.loops = loops;
        this.self = self;
        this.witnessed = greeting.volume().syncedCommit();
    }

    // ---- reading, on the loop of the socket

    /**
     * Starts to read messages, beginning with those that arrived together with the greeting. May be called on any
     * thread.
     */
    void begin() {
        LinkSocket from = reading;
        from.loop().context().runOnContext(here -> {
            receive(from);
            from.socket().resume();
        });
    }

    void onBytes(LinkSocket from, Buffer piece) {
        if (from.equals(reading) && !isMalformed) {
            long startMs = Clock.nowMs();
            reader.feed(piece.getBytes());
            receive(from);
            busyMs += Clock.nowMs() - startMs;
            if (busyMs >= TurnBudget.TURN_MS) {
                busyMs = 0;
                endBurst(from);
            }
        }
    }

    /** Netty would read a megabyte in a row, which can hold thousands of requests. */
    private static void endBurst(LinkSocket from) {
        var config = ((NetSocketInternal) from.socket())
                .channelHandlerContext()
                .channel()
                .config();
        if (config.isAutoRead()) {
            config.setAutoRead(false);
            from.loop().context().runOnContext(here -> config.setAutoRead(true));
        }
    }

    private void receive(LinkSocket from) {
        try {
            boolean wasLast = reader.drain(Clock.nowMs(), message -> from.loop().onMessage(peer, message));
            if (reader.syncedCommit() > witnessed) {
                witnessed = reader.syncedCommit();
                self.witness(greeting.volume().volume().toString(), witnessed);
            }
            if (wasLast) {
                readFromSuccessor();
            }
        } catch (MalformedException malformed) {
            // The socket closes later, and no message may overtake the one that could not be read.
            isMalformed = true;
            LOG.warn("link from {} closed: {}", from.socket().remoteAddress(), malformed.getMessage());
            close();
        }
    }

    // ---- moving to a successor, on any loop

    /** The connection on which messages leave. */
    LinkSocket socket() {
        return writing;
    }

    /** Takes a paused connection as the successor. Returns false if the link cannot move to it. */
    synchronized boolean expect(LinkSocket next, Greeting other) {
        if (closed || successor != null || !greeting.volume().isSameProcess(other.volume())) {
            return false;
        }
        successor = next;
        return true;
    }

    /** Begins the move. The other node must expect this successor already. */
    synchronized void writeTo(LinkSocket next) {
        NetSocket former = writing.socket();
        writing = next;
        afterAllLoops(() -> former.write(Buffer.buffer(FrameWriter.last())));
    }

    private synchronized void readFromSuccessor() {
        LinkSocket next = successor;
        if (next == null) {
            throw new MalformedException("a last frame, but no connection to go on with");
        }
        NetSocket former = reading.socket();
        reading = next;
        successor = null;
        if (next.equals(writing)) {
            former.close();
        } else {
            writeTo(next);
        }
        afterAllLoops(this::begin);
        LOG.info("link with node {} has changed its key", peer);
    }

    /**
     * Runs the task when no loop still writes to the former connection, and each has taken the messages from it. The
     * successor may belong to another loop, from which later messages would otherwise reach their lane first.
     */
    private void afterAllLoops(Runnable task) {
        AtomicInteger left = new AtomicInteger(loops.size());
        for (PeerLinks.Listener loop : loops) {
            loop.context().runOnContext(here -> {
                loop.takeHanded();
                if (left.decrementAndGet() == 0) {
                    task.run();
                }
            });
        }
    }

    /** One of the link's connections has closed. Returns whether that ends the link. */
    synchronized boolean onClosed(LinkSocket gone) {
        if (gone.equals(reading) || gone.equals(writing)) {
            close();
            return true;
        }
        if (gone.equals(successor)) {
            successor = null;
        }
        return false;
    }

    // ---- writing, on any thread

    /**
     * Whether the send buffer for this peer has room for another message. A
     * connection takes at most as much as it leaves of the allowance, so a peer that stalls cannot starve the others.
     *
     * @param gatheredBytes the size of the messages that the caller has collected for this peer but not written yet
     * @param all what the connections to all peers may take together
     */
    boolean takes(int gatheredBytes, Allowance all) {
        long leftBytes = all.mostBytes() - all.usedBytes();
        return waitingBytes.get() + gatheredBytes <= Math.clamp(leftBytes, LEAST_WAITING_BYTES, MAX_WAITING_BYTES);
    }

    /** Each event loop calls this once. The texts last as long as the link, also if it moves to a successor. */
    SentTexts newTexts() {
        return new SentTexts(writers.getAndIncrement());
    }

    void onDropped() {
        dropped.incrementAndGet();
    }

    /**
     * Sends a complete frame to the peer. Until the socket has taken its bytes, they count towards this connection's
     * limit for unsent bytes, and towards {@code all}.
     */
    Future<Void> write(ByteBuffer frame, Allowance all) {
        int bytes = frame.remaining();
        all.add(bytes);
        waitingBytes.addAndGet(bytes);
        var socket = (NetSocketInternal) writing.socket();
        // TLS and the kernel both need direct memory, and would copy a buffer of Vert.x once more.
        ByteBuf direct = socket.channelHandlerContext().alloc().directBuffer(bytes);
        return socket.writeMessage(direct.writeBytes(frame)).onComplete(written -> {
            waitingBytes.addAndGet(-bytes);
            all.add(-bytes);
        });
    }

    long waitingBytes() {
        return waitingBytes.get();
    }

    long dropped() {
        return dropped.get();
    }

    synchronized void close() {
        closed = true;
        reading.socket().close();
        if (successor != null) {
            successor.socket().close();
        }
    }
}
