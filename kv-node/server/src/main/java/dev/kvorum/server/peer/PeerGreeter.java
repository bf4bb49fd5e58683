package dev.kvorum.server.peer;

import dev.kvorum.core.authority.Greeting;
import dev.kvorum.core.node.Greetings;
import dev.kvorum.core.node.lane.Lanes;
import dev.kvorum.core.node.link.FrameReader;
import dev.kvorum.core.node.link.FrameWriter;
import dev.kvorum.core.node.link.Handshake;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.Ring;
import dev.kvorum.core.wire.MalformedException;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Exchanges the greetings on a new connection for replication. Closes the connection if either side rejects the other.
 * Each socket is handled on the event loop that owns it.
 */
final class PeerGreeter {

    private static final Logger LOG = LoggerFactory.getLogger(PeerGreeter.class);
    private static final int HANDSHAKE_TIMEOUT_MS = 5_000;

    /** Hears which connections were accepted, and when they close. */
    interface Listener {

        /**
         * This node has accepted the other node's greeting. The socket stays paused until {@link PeerLink#begin} is
         * called.
         */
        void onWelcome(PeerLink link);

        /** The open link with a node; null if there is none. */
        @Nullable
        PeerLink linkWith(NodeId node);

        /**
         * A connection to another node has closed.
         *
         * @param link null if the connection closed before the other node's greeting was accepted
         * @param dialled the node that this side wanted to reach; null if the other side opened the connection
         */
        void onGone(@Nullable PeerLink link, @Nullable NodeId dialled);

        /** Another node has opened a connection for a stream. Its greeting is neither checked nor answered. */
        void onStream(Greeting other, NetSocket socket);
    }

    private final Vertx vertx;
    private final Lanes lanes;
    private final List<PeerLinks.Listener> loops;
    private final PeerLinks.Self self;
    private final Listener listener;
    private final Map<NodeId, String> refusals = new ConcurrentHashMap<>();
    private volatile Ring ring;

    PeerGreeter(Vertx vertx, List<PeerLinks.Listener> loops, PeerLinks.Self self, Ring founding, Listener listener) {
        this.vertx = vertx;
        this.lanes = new Lanes(Lanes.OF_CLUSTERS, loops.size());
        this.loops = loops;
        this.self = self;
        this.ring = founding;
        this.listener = listener;
    }

    NodeId self() {
        return self.id();
    }

    Ring ring() {
        return ring;
    }

    Greeting greeting(@Nullable NodeId other, @Nullable Greeting shown) {
        return self.greeting(other, shown);
    }

    /** Switches to a newer ring. From now on, connections are accepted only from the nodes in it. */
    void become(Ring next) {
        ring = next;
    }

    /**
     * Starts the handshake on a new socket. The node that opened the connection greets first. Each side begins to use
     * the connection when it has accepted the other's greeting.
     */
    void greet(NetSocket socket, PeerLinks.Listener loop, @Nullable NodeId dialled) {
        new Conversation(new LinkSocket(socket, loop), dialled, null).listen();
        if (dialled != null) {
            show(socket, dialled, null);
        }
    }

    /** Starts the handshake on a socket dialled as a link's successor. Completes when it is over, either way. */
    Future<Void> greetAsSuccessor(LinkSocket next, PeerLink moving) {
        var talk = new Conversation(next, moving.peer, moving);
        talk.listen();
        show(next.socket(), Handshake.ofSuccessor(greeting(moving.peer, null)));
        return talk.greeted.future();
    }

    private final class Conversation {
        private final NetSocket socket;
        private final LinkSocket own;
        private final @Nullable PeerLink moving;
        private final Promise<Void> greeted = Promise.promise();
        private final @Nullable NodeId dialled;
        private final FrameReader reader = new FrameReader();
        private final long timer;
        private @Nullable PeerLink link;

        Conversation(LinkSocket own, @Nullable NodeId dialled, @Nullable PeerLink moving) {
            this.socket = own.socket();
            this.own = own;
            this.moving = moving;
            this.dialled = dialled;
            this.timer = vertx.setTimer(HANDSHAKE_TIMEOUT_MS, late -> socket.close());
        }

        void listen() {
            socket.exceptionHandler(broken -> LOG.debug("link to {}: {}", socket.remoteAddress(), broken.getMessage()));
            socket.closeHandler(gone -> onClosed());
            socket.handler(this::onBytes);
        }

        void onBytes(Buffer piece) {
            PeerLink open = link;
            if (open != null) {
                open.onBytes(own, piece);
                return;
            }
            try {
                reader.feed(piece.getBytes());
                Handshake other = reader.nextHandshake();
                if (other != null) {
                    vertx.cancelTimer(timer);
                    onHandshake(other);
                }
            } catch (MalformedException malformed) {
                LOG.warn("link from {} closed: {}", socket.remoteAddress(), malformed.getMessage());
                socket.close();
            }
        }

        private void onHandshake(Handshake other) {
            if (dialled == null && other.isOfStream()) {
                socket.handler(early -> socket.close());
                listener.onStream(other.greeting(), socket);
            } else if (moving != null || (dialled == null && other.isOfSuccessor())) {
                succeed(
                        other,
                        moving != null
                                ? moving
                                : listener.linkWith(other.greeting().node()));
            } else {
                judge(other);
            }
            greeted.tryComplete();
        }

        /** The greeting needs no verdict: it must come from the process whose link is open. */
        private void succeed(Handshake other, @Nullable PeerLink open) {
            socket.pause();
            if (open == null || !other.isOfSuccessor() || !open.expect(own, other.greeting())) {
                socket.close();
                return;
            }
            link = open;
            if (dialled == null) {
                show(socket, Handshake.ofSuccessor(greeting(open.peer, other.greeting())));
            } else {
                open.writeTo(own);
            }
        }

        private void judge(Handshake other) {
            Greeting greeting = other.greeting();
            if (dialled == null) {
                show(socket, greeting.node(), greeting);
            }
            String refusal = refusal(other, dialled);
            if (refusal == null) {
                refusals.remove(greeting.node());
                socket.pause();
                PeerLink open = new PeerLink(greeting, own, reader, loops, self);
                link = open;
                listener.onWelcome(open);
                return;
            }
            if (!refusal.equals(refusals.put(greeting.node(), refusal))) {
                LOG.warn("refused the link with {} (logged once for each reason): {}", socket.remoteAddress(), refusal);
            }
            socket.close();
        }

        void onClosed() {
            vertx.cancelTimer(timer);
            greeted.tryComplete();
            if (link == null ? moving == null : link.onClosed(own)) {
                listener.onGone(link, dialled);
            }
        }
    }

    private void show(NetSocket socket, @Nullable NodeId other, @Nullable Greeting shown) {
        show(socket, new Handshake(greeting(other, shown), lanes.count()));
    }

    private static void show(NetSocket socket, Handshake handshake) {
        socket.write(Buffer.buffer(FrameWriter.handshake(handshake)));
    }

    private @Nullable String refusal(Handshake other, @Nullable NodeId expected) {
        String refusal = refusal(other.greeting(), expected);
        return refusal != null ? refusal : other.mismatch(lanes);
    }

    @Nullable
    String refusal(Greeting other, @Nullable NodeId expected) {
        if (expected != null && !expected.equals(other.node())) {
            return "node " + other.node() + " answered at the address of node " + expected;
        }
        return Greetings.refusalOfLink(other, self.judge(other), ring);
    }

    /**
     * Checks the peer of an open link again after the authority's state has changed. Returns why the link must be
     * closed, or null if it may stay.
     */
    @Nullable
    String refusalNow(Greeting other) {
        return Greetings.refusalOfLink(other, self.judgeAgain(other), ring);
    }
}
