package dev.kvorum.server.resp;

import dev.kvorum.server.config.DoorConfig;
import dev.kvorum.server.config.DoorSettings;
import dev.kvorum.server.config.ServerConfig;
import dev.kvorum.server.door.GatedRequests;
import dev.kvorum.server.door.NodeView;
import dev.kvorum.server.memory.Budget;
import dev.kvorum.server.metrics.RequestMeter;
import dev.kvorum.server.net.Acceptance;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.NetSocket;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The server for the Redis protocol (RESP) on one event loop. Every loop runs one on the same port, and Vert.x
 * distributes new connections among them in turn. Runs on the loop's thread; other threads may call {@link #close} and
 * {@link #inputBytes}.
 */
public final class RespDoor {

    private static final long SWEEP_MS = 1_000;

    /**
     * A stopping node closes the connections of the single endpoint one by one within this time. If all connections of
     * a client's pool ended together, a request that has failed on one would be tried again on another dead one.
     */
    private static final int SPREAD_MS = 1_000;

    private static final int REDIRECT_LOOK_MS = 250;

    private final Vertx vertx;
    private final DoorSettings config;
    private final GatedRequests requests;
    private final RequestMeter meter;
    private final Commands commands;
    private final InputBuffer.Shared shared = new InputBuffer.Shared();
    private final Set<RespConnection> connections = new LinkedHashSet<>();
    private final List<NetServer> servers = new CopyOnWriteArrayList<>();
    private List<RespConnection> toFlush = new ArrayList<>();
    private List<RespConnection> flushing = new ArrayList<>();
    private @Nullable Context context;
    private long sweepTimer;
    private long sweptRefusals;

    /**
     * Creates the server of one event loop, without listening yet.
     *
     * @param requests admits and carries out the reads and writes that this server has parsed
     * @param meter counts the requests; must not be shared with another loop
     */
    public RespDoor(Vertx vertx, DoorSettings config, GatedRequests requests, NodeView node, RequestMeter meter) {
        this.vertx = vertx;
        this.config = config;
        this.requests = requests;
        this.meter = meter;
        this.commands = new Commands(node, vertx);
    }

    /**
     * Starts to listen for Redis clients. Must be called on the event loop that is to serve them.
     *
     * @param port 0 to choose any free port
     * @return the port, or the failure to listen, such as an address in use
     */
    public Future<Integer> listen(String host, int port) {
        context = vertx.getOrCreateContext();
        sweepTimer = vertx.setPeriodic(Math.min(SWEEP_MS, config.now().halfRequestTimeoutMs()), timer -> sweep());
        return open(host, port, this::onNodeClient);
    }

    /** Starts to listen for clients of the single endpoint. Must be called after {@link #listen}, on the same loop. */
    public Future<Integer> listenAsEndpoint(String host, int port, ServerConfig node) {
        return open(host, port, (connection, socket) -> {
            var local =
                    (InetSocketAddress) socket.channelHandlerContext().channel().localAddress();
            connection.client().cameThrough(Endpoint.of(node, local));
            socket.shutdownHandler(stopping ->
                    vertx.setTimer(ThreadLocalRandom.current().nextLong(1, SPREAD_MS), due -> connection.leave()));
        });
    }

    private void onNodeClient(RespConnection connection, NetSocketInternal socket) {
        socket.shutdownHandler(stopping -> leaveOnceRedirected(connection));
    }

    /** A node without shards keeps a cluster client until it has told it {@code MOVED}, or the grace time is over. */
    private void leaveOnceRedirected(RespConnection connection) {
        if (connections.contains(connection)
                && connection.client().routing().awaitsRedirect()
                && commands.redirects().holdsNoShard()) {
            vertx.setTimer(REDIRECT_LOOK_MS, later -> leaveOnceRedirected(connection));
        } else {
            connection.leave();
        }
    }

    private Future<Integer> open(String host, int port, BiConsumer<RespConnection, NetSocketInternal> prepare) {
        NetServer opened = vertx.createNetServer(options()).connectHandler(socket -> onConnection(socket, prepare));
        servers.add(opened);
        return opened.listen(port, host).map(NetServer::actualPort);
    }

    /**
     * Accepts no more connections, and answers the requests in flight. Closes the connections after {@code graceMs} at
     * the latest.
     */
    public Future<Void> close(long graceMs) {
        vertx.cancelTimer(sweepTimer);
        return Future.join(servers.stream()
                        .map(server -> server.shutdown(graceMs, TimeUnit.MILLISECONDS))
                        .toList())
                .mapEmpty();
    }

    /**
     * The memory taken by received commands that are incomplete or delayed by backpressure. Other threads may see a
     * slightly old value.
     */
    public long inputBytes() {
        return shared.keptBytes();
    }

    DoorConfig config() {
        return config.now();
    }

    Budget budget() {
        return config.budget();
    }

    /** Whether the node's budget is tight, or has refused somebody since the last sweep. */
    boolean isShortOfMemory() {
        return budget().isTight() || budget().clients().refusals() != sweptRefusals;
    }

    GatedRequests requests() {
        return requests;
    }

    RequestMeter meter() {
        return meter;
    }

    Commands commands() {
        return commands;
    }

    InputBuffer.Shared shared() {
        return shared;
    }

    Set<RespConnection> connections() {
        return connections;
    }

    /** Milliseconds since an arbitrary zero, on a clock that never goes back. */
    long nowMs() {
        return System.nanoTime() / 1_000_000;
    }

    /** Flushes a connection at the end of this turn of the event loop, so that several replies leave together. */
    void flushLater(RespConnection connection) {
        if (toFlush.isEmpty() && context != null) {
            context.runOnContext(turnEnds -> flushAll());
        }
        toFlush.add(connection);
    }

    /** Runs the work on this loop after a delay. */
    void after(long delayMs, Runnable work) {
        vertx.setTimer(delayMs, timer -> work.run());
    }

    /** Wraps a callback of the socket, so that Vert.x runs it in a later turn of this loop. */
    Runnable onLoop(Runnable event) {
        return () -> {
            if (context != null) {
                context.runOnContext(now -> event.run());
            }
        };
    }

    void forget(RespConnection connection) {
        if (connections.remove(connection)) {
            budget().clients().add(-Budget.CONNECTION_BYTES);
        }
        meter.connections(connections.size());
    }

    private void onConnection(NetSocket socket, BiConsumer<RespConnection, NetSocketInternal> prepare) {
        if (connections.size() >= config.now().connections()) {
            turnAway(socket, config.now().connections() + " connections are open");
            return;
        }
        NetSocketInternal opened = (NetSocketInternal) socket;
        if (Acceptance.isTooLate(
                opened.channelHandlerContext().channel(), config.now().requestTimeoutMs())) {
            meter.refused();
            socket.close();
            return;
        }
        if (!budget().takesConnections() || !budget().clients().take(Budget.CONNECTION_BYTES)) {
            turnAway(socket, "this node has no memory for another connection");
            return;
        }
        meter.accepted();
        RespConnection connection = new RespConnection(this, opened);
        prepare.accept(connection, opened);
        connections.add(connection);
        meter.connections(connections.size());
    }

    private static void turnAway(NetSocket socket, String why) {
        socket.write("-BUSY overloaded " + why + "; try another node\r\n").onComplete(written -> socket.close());
    }

    private void flushAll() {
        List<RespConnection> due = toFlush;
        toFlush = flushing;
        flushing = due;
        due.forEach(RespConnection::afterReplies);
        due.clear();
    }

    private void sweep() {
        long nowMs = nowMs();
        List.copyOf(connections).forEach(connection -> connection.sweep(nowMs));
        sweptRefusals = budget().clients().refusals();
    }

    private static NetServerOptions options() {
        return new NetServerOptions()
                .setTcpNoDelay(true)
                .setTcpKeepAlive(true)
                .setReuseAddress(true)
                .setAcceptBacklog(1_024);
    }
}
