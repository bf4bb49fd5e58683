package dev.kvorum.server.resp.connection;

import dev.kvorum.server.access.Visitors;
import dev.kvorum.server.config.DoorSettings;
import dev.kvorum.server.keyring.DoorKind;
import dev.kvorum.server.memory.Budget;
import dev.kvorum.server.net.Acceptance;
import dev.kvorum.server.net.KeepAlive;
import dev.kvorum.server.net.Tls;
import io.netty.channel.Channel;
import io.vertx.core.Vertx;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.net.NetSocket;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

/** Admits the RESP connections of one event loop, and keeps the list of them. Runs on the loop's thread. */
public final class Acceptor {
    private static final long SWEEP_MS = 1_000;

    private final RespLoop loop;
    private final DoorSettings config;
    private final Interpreter commands;
    private final Visitors visitors;
    private final Map<RespConnection, CommandReader> open = new LinkedHashMap<>();
    private final Set<RespConnection> unsettled = new LinkedHashSet<>();
    private Runnable stopSweeps = () -> {};

    /** At least so many of the open connections were closed by their clients. */
    private long leaving;

    private long countsAtMs = Long.MIN_VALUE;

    public Acceptor(RespLoop loop, DoorSettings config, Interpreter commands) {
        this.loop = loop;
        this.config = config;
        this.commands = commands;
        this.visitors = loop.node().access().visitors("resp");
    }

    /** Must be called on the event loop, before its first connection. */
    public void start() {
        loop.start();
        Vertx vertx = loop.context().owner();
        long timer = vertx.setPeriodic(Math.min(SWEEP_MS, config.now().halfRequestTimeoutMs()), _ -> sweep());
        stopSweeps = () -> vertx.cancelTimer(timer);
    }

    public void stop() {
        stopSweeps.run();
    }

    public RespLoop loop() {
        return loop;
    }

    public Set<RespConnection> connections() {
        return open.keySet();
    }

    /** The closed connections that still have requests in flight. */
    public Set<RespConnection> unsettled() {
        return unsettled;
    }

    /** Admits a new connection, which {@code prepare} sees before its first command, or turns it away. */
    public void onConnection(NetSocket socket, BiConsumer<RespConnection, NetSocketInternal> prepare) {
        if (isFull()) {
            turnAway(socket, config.now().connections() + " connections are open");
            return;
        }
        NetSocketInternal opened = (NetSocketInternal) socket;
        Channel channel = opened.channelHandlerContext().channel();
        if (Acceptance.isTooLate(channel, config.now().requestTimeoutMs())) {
            loop.meter().refused();
            socket.close();
            return;
        }
        Budget budget = loop.budget();
        if (!budget.takesConnections() || !budget.clients().take(Budget.CONNECTION_BYTES)) {
            turnAway(socket, "this node has no memory for another connection");
            return;
        }
        KeepAlive.enable(channel, config.now().tcpKeepAliveSeconds());
        Tls.offer(channel, DoorKind.RESP, config, budget);
        loop.meter().accepted();
        var reader = new CommandReader(loop, opened, commands, visitors);
        socket.closeHandler(_ -> onClosed(reader));
        prepare.accept(reader.connection, opened);
        open.put(reader.connection, reader);
        loop.meter().connections(open.size());
    }

    /** When thousands reconnect, the loop meets their new connections before it has ended the former ones. */
    private boolean isFull() {
        int most = config.now().connections();
        if (open.size() - leaving >= most && loop.nowMs() >= countsAtMs) {
            countsAtMs = loop.nowMs() + SWEEP_MS;
            leaving = open.keySet().stream()
                    .filter(connection -> connection.presence().hasClosed())
                    .limit(most)
                    .count();
        }
        return open.size() - leaving >= most;
    }

    private void onClosed(CommandReader reader) {
        leaving = Math.max(0, leaving - 1);
        RespConnection connection = reader.connection;
        if (open.remove(connection) != null) {
            loop.budget().clients().add(-Budget.CONNECTION_BYTES);
        }
        loop.meter().connections(open.size());
        reader.onClosed();
        unsettled.add(connection);
        connection.machine().whenSettled(_ -> unsettled.remove(connection));
    }

    private void turnAway(NetSocket socket, String why) {
        loop.commandMeter().turnedAway();
        socket.write("-BUSY overloaded " + why + "; try another node\r\n").onComplete(written -> socket.close());
    }

    private void sweep() {
        visitors.sweep();
        long nowMs = loop.nowMs();
        List.copyOf(open.values()).forEach(reader -> reader.sweep(nowMs));
        loop.onSwept();
    }
}
