package dev.kvorum.server.node;

import dev.kvorum.core.authority.Greeting;
import dev.kvorum.core.authority.GreetingVerdict;
import dev.kvorum.core.lane.ReplicationMessage;
import dev.kvorum.core.node.Lanes;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.Ring;
import dev.kvorum.core.ring.RingNode;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.TCPSSLOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The connections for replication between this node and all others: one per pair of nodes, dialled by the node with the
 * lower id, and again whenever it breaks. The sockets are spread over the event loops. The first loop keeps track of
 * them, and everything here runs on it unless a comment says otherwise. A link is read only when all loops know it,
 * because any of them may have to answer a message that arrives.
 */
final class PeerLinks {

    private static final Logger LOG = LoggerFactory.getLogger(PeerLinks.class);
    private static final int CONNECT_TIMEOUT_MS = 1_000;
    private static final int LEAST_PAUSE_MS = 50;
    private static final int MOST_PAUSE_MS = 1_000;

    /** How long a link with a retired node stays open, so that the requests it has forwarded get their answers. */
    private static final int FAREWELL_MS = 2_000;

    /** A link on which nothing arrived for this long is taken for dead: it is closed, and dialled again. */
    static final Duration SILENCE = Duration.ofSeconds(10);

    /** One event loop of this node. All methods except {@link #context} are called on its thread. */
    interface Listener {
        Context context();

        /** This link to another node is open. Send all messages for that node over it from now on. */
        void onOpened(PeerLink link);

        /** The link is closed. A newer one to the same peer may be open already. */
        void onClosed(PeerLink link);

        /** A message arrived on a link whose socket belongs to this loop. */
        void onMessage(NodeId from, ReplicationMessage message);
    }

    /** Writes this node's greetings and judges those of others. For any thread. */
    interface Self {
        NodeId id();

        /**
         * This node's greeting.
         *
         * @param other the node to greet; null if it is not known yet
         * @param shown the other's greeting; null if this node speaks first
         */
        Greeting greeting(@Nullable NodeId other, @Nullable Greeting shown);

        GreetingVerdict judge(Greeting other);

        /**
         * Judges the other side of an open link again, after this node has adopted a newer state of the authority (the
         * cluster's Raft group).
         */
        GreetingVerdict judgeAgain(Greeting other);

        /**
         * Remembers up to which batch of writes another node's volume is synced. If the volume ever shows a lower
         * number, it is an old copy.
         */
        void witness(String volumeId, long syncedCommit);
    }

    private static final class Dial {
        final RingNode node;
        int pauseMs = LEAST_PAUSE_MS;
        boolean busy;

        Dial(RingNode node) {
            this.node = node;
        }
    }

    private final Vertx vertx;
    private final Context first;
    private final Addresses addresses;
    private final List<Listener> loops;
    private final int silenceMs;
    private final NetClient client;
    private final Map<NodeId, PeerLink> links = new ConcurrentHashMap<>();
    private final TreeMap<NodeId, Dial> dials = new TreeMap<>();
    private final List<NetServer> servers = new ArrayList<>();
    private volatile @Nullable PeerGreeter greeter;
    private volatile boolean closed;

    /**
     * @param addresses used on the first loop
     * @param silence how long nothing may arrive on a link before it is closed, in whole milliseconds
     */
    PeerLinks(Addresses addresses, Duration silence, List<? extends Listener> loops) {
        this.loops = List.copyOf(loops);
        this.first = loops.getFirst().context();
        this.vertx = first.owner();
        this.addresses = addresses;
        this.silenceMs = (int) silence.toMillis();
        this.client =
                vertx.createNetClient(closedWhenSilent(new NetClientOptions().setConnectTimeout(CONNECT_TIMEOUT_MS)));
    }

    /**
     * The idle timeout closes the connection to a vanished node. A call of close() would first wait until unsent data
     * are written, which such a node never allows.
     */
    private <T extends TCPSSLOptions> T closedWhenSilent(T options) {
        options.setTcpNoDelay(true).setIdleTimeoutUnit(TimeUnit.MILLISECONDS).setReadIdleTimeout(silenceMs);
        return options;
    }

    /** Opens the replication port on all event loops. Each loop gets its share of the connections. */
    Future<Void> listen(String host, int port) {
        Future<Void> opened = Future.succeededFuture();
        for (Listener loop : loops) {
            NetServer server = vertx.createNetServer(closedWhenSilent(new NetServerOptions()))
                    .connectHandler(socket -> onAccepted(socket, loop));
            servers.add(server);
            opened = opened.compose(ready ->
                    Contexts.on(loop.context(), () -> server.listen(port, host).mapEmpty()));
        }
        return opened;
    }

    /**
     * Starts to accept connections from the nodes of the ring, and to dial them. Called when all event loops can answer
     * their messages.
     */
    void begin(Ring founding, Self self) {
        Lanes lanes = new Lanes(Lanes.OF_CLUSTERS, loops.size());
        greeter = new PeerGreeter(vertx, lanes, self, founding, new Sockets());
        dialAll(founding, self.id());
    }

    /**
     * Adopts a newer ring: dials nodes that are new or have a new address, and closes links to nodes that are no longer
     * accepted.
     */
    void become(Ring next) {
        PeerGreeter greets = greeter;
        if (greets == null) {
            return; // not begun yet: begin() gets the ring that is current by then
        }
        greets.become(next);
        for (PeerLink link : List.copyOf(links.values())) {
            String refusal = greets.refusalNow(link);
            if (next.node(link.peer) == null) {
                closeSoon(link);
            } else if (refusal != null) {
                LOG.warn("link with node {} given up: {}", link.peer, refusal);
                forget(link);
                link.close();
            }
        }
        dials.keySet().removeIf(node -> next.node(node) == null);
        dialAll(next, greets.self());
    }

    /** Opens no more links, because this node is retired. */
    void retire() {
        closed = true;
        links.values().forEach(this::closeSoon);
    }

    private void closeSoon(PeerLink link) {
        vertx.setTimer(FAREWELL_MS, due -> {
            forget(link);
            link.close();
        });
    }

    private void dialAll(Ring ring, NodeId self) {
        for (RingNode node : ring.nodes()) {
            Dial known = dials.get(node.id());
            boolean isNew = known == null || !known.node.equals(node);
            if (self.compareTo(node.id()) < 0 && isNew) {
                Dial dial = new Dial(node);
                dials.put(node.id(), dial);
                dial(dial);
            }
        }
    }

    /**
     * Dials a node at once, because membership reports that it is alive again, instead of waiting for the next attempt.
     */
    void hurry(NodeId node) {
        Dial dial = dials.get(node);
        if (dial != null && !links.containsKey(node)) {
            dial.pauseMs = LEAST_PAUSE_MS;
            dial(dial);
        }
    }

    // ---- figures, for any thread

    int open() {
        return links.size();
    }

    long waitingBytes() {
        return links.values().stream().mapToLong(PeerLink::waitingBytes).sum();
    }

    long dropped() {
        return links.values().stream().mapToLong(PeerLink::dropped).sum();
    }

    Future<Void> close() {
        closed = true;
        List.copyOf(links.values()).forEach(PeerLink::close);
        Future<Void> done = client.close();
        for (NetServer server : servers) {
            done = done.eventually(server::close);
        }
        return done;
    }

    // ---- making links

    private void dial(Dial dial) {
        boolean current = dials.get(dial.node.id()) == dial;
        if (closed || !current || dial.busy || links.containsKey(dial.node.id())) {
            return;
        }
        dial.busy = true;
        RingNode node = dial.node;
        Listener loop = loops.get(dials.headMap(node.id()).size() % loops.size());
        addresses
                .resolve(node.host())
                .compose(address -> Contexts.on(loop.context(), () -> connect(node, address, loop)))
                .onComplete(answer -> first.runOnContext(here -> onDialled(dial, answer.cause())));
    }

    /** Opens a connection to a node. Runs on the event loop that will own the socket. */
    private Future<Void> connect(RingNode node, String address, Listener loop) {
        return client.connect(node.ports().peer(), address)
                .onSuccess(socket -> Objects.requireNonNull(greeter).greet(socket, loop, node.id()))
                .mapEmpty();
    }

    private void onDialled(Dial dial, @Nullable Throwable failure) {
        dial.busy = false;
        if (failure != null) {
            RingNode node = dial.node;
            LOG.debug(
                    "node {} at {}:{} cannot be reached: {}",
                    node.name(),
                    node.host(),
                    node.ports().peer(),
                    failure.getMessage());
            dialLater(dial);
        }
    }

    private void dialLater(Dial dial) {
        if (!closed) {
            vertx.setTimer(dial.pauseMs, due -> dial(dial));
            dial.pauseMs = Math.min(MOST_PAUSE_MS, dial.pauseMs * 2);
        }
    }

    /** Takes a connection that another node has opened. Runs on the event loop that accepted it. */
    private void onAccepted(NetSocket socket, Listener loop) {
        PeerGreeter greets = greeter;
        if (greets == null || closed) {
            socket.close();
        } else {
            greets.greet(socket, loop, null);
        }
    }

    private void open(PeerLink link) {
        PeerLink former = links.put(link.peer, link);
        if (former != null) {
            former.close();
        }
        Dial dial = dials.get(link.peer);
        if (dial != null) {
            dial.pauseMs = LEAST_PAUSE_MS;
        }
        LOG.info("link with node {} is open", link.peer);
        AtomicInteger unaware = new AtomicInteger(loops.size());
        for (Listener loop : loops) {
            loop.context().runOnContext(here -> {
                loop.onOpened(link);
                if (unaware.decrementAndGet() == 0) {
                    link.begin();
                }
            });
        }
    }

    private void forget(PeerLink link) {
        if (links.remove(link.peer, link)) {
            LOG.info("link with node {} is closed", link.peer);
            loops.forEach(loop -> loop.context().runOnContext(here -> loop.onClosed(link)));
        }
    }

    /**
     * Passes events of sockets from the event loops that own them to the first loop, which keeps track of all links.
     */
    private final class Sockets implements PeerGreeter.Listener {

        @Override
        public void onWelcome(PeerLink link) {
            first.runOnContext(here -> open(link));
        }

        @Override
        public void onGone(@Nullable PeerLink link, @Nullable NodeId dialled) {
            first.runOnContext(here -> {
                if (link != null) {
                    forget(link);
                }
                NodeId peer = link != null ? link.peer : dialled;
                Dial dial = peer == null ? null : dials.get(peer);
                if (dial != null) {
                    dialLater(dial);
                }
            });
        }
    }
}
