package dev.kvorum.server.resp.connection;

import dev.kvorum.core.resp.Answer;
import dev.kvorum.server.access.ConnectionAuth;
import dev.kvorum.server.access.Visitors;
import dev.kvorum.server.config.DoorConfig;
import dev.kvorum.server.config.DoorSettings;
import dev.kvorum.server.door.GatedRequests;
import dev.kvorum.server.keyring.DoorKind;
import dev.kvorum.server.memory.Budget;
import dev.kvorum.server.metrics.CommandMeter;
import dev.kvorum.server.metrics.RequestMeter;
import dev.kvorum.server.net.Acceptance;
import dev.kvorum.server.net.Tls;
import dev.kvorum.server.resp.order.Walks;
import dev.kvorum.server.resp.wire.InputBuffer;
import dev.kvorum.server.value.Download;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.net.NetSocket;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The RESP connections of one event loop, and what they share. Admits them, flushes their replies at the end of each
 * turn, and looks for those that have stalled. Runs on the loop's thread.
 */
public final class RespLoop {

    private static final long SWEEP_MS = 1_000;

    private final Vertx vertx;
    private final DoorSettings config;
    private final GatedRequests requests;
    private final Interpreter commands;
    private final RequestMeter meter;
    private final CommandMeter commandMeter = new CommandMeter();
    private final InputBuffer.Shared shared = new InputBuffer.Shared();
    private final Set<RespConnection> connections = new LinkedHashSet<>();
    private final Walks walks = new Walks(() -> config().requestTimeoutMs());
    private List<RespConnection> toFlush = new ArrayList<>();
    private List<RespConnection> flushing = new ArrayList<>();
    private @Nullable Context context;
    private @Nullable Visitors visitors;
    private long sweepTimer;
    private long sweptRefusals;

    public RespLoop(
            Vertx vertx, DoorSettings config, GatedRequests requests, Interpreter commands, RequestMeter meter) {
        this.vertx = vertx;
        this.config = config;
        this.requests = requests;
        this.commands = commands;
        this.meter = meter;
    }

    /** Must be called on the event loop, before its first connection. */
    public void start(Visitors ofDoor) {
        visitors = ofDoor;
        context = vertx.getOrCreateContext();
        sweepTimer = vertx.setPeriodic(Math.min(SWEEP_MS, config.now().halfRequestTimeoutMs()), timer -> sweep());
    }

    public void stop() {
        vertx.cancelTimer(sweepTimer);
    }

    public Context context() {
        return Objects.requireNonNull(context);
    }

    public DoorConfig config() {
        return config.now();
    }

    public Budget budget() {
        return config.budget();
    }

    /** Whether the node's budget is tight, or has refused somebody since the last sweep. */
    boolean isShortOfMemory() {
        return budget().isTight() || budget().clients().refusals() != sweptRefusals;
    }

    public GatedRequests requests() {
        return requests;
    }

    Download download(Answer.Streamed answer) {
        return new Download(answer, requests.admitted(), commands.node(), config);
    }

    public RequestMeter meter() {
        return meter;
    }

    public CommandMeter commandMeter() {
        return commandMeter;
    }

    Interpreter commands() {
        return commands;
    }

    public InputBuffer.Shared shared() {
        return shared;
    }

    public Walks walks() {
        return walks;
    }

    public Set<RespConnection> connections() {
        return connections;
    }

    /** Milliseconds since an arbitrary zero, on a clock that never goes back. */
    public long nowMs() {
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
    public void after(long delayMs, Runnable work) {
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

    ConnectionAuth enter(NetSocketInternal socket, Runnable close) {
        return Objects.requireNonNull(visitors)
                .enter(socket.channelHandlerContext().channel(), close);
    }

    void forget(RespConnection connection) {
        if (connections.remove(connection)) {
            budget().clients().add(-Budget.CONNECTION_BYTES);
        }
        meter.connections(connections.size());
    }

    /** Admits a new connection, which {@code prepare} sees before its first command, or turns it away. */
    public void onConnection(NetSocket socket, BiConsumer<RespConnection, NetSocketInternal> prepare) {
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
        Tls.offer(opened.channelHandlerContext().channel(), DoorKind.RESP, config, budget());
        meter.accepted();
        RespConnection connection = new RespConnection(this, opened);
        prepare.accept(connection, opened);
        connections.add(connection);
        meter.connections(connections.size());
    }

    private void turnAway(NetSocket socket, String why) {
        commandMeter.turnedAway();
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
        Objects.requireNonNull(visitors).sweep();
        long nowMs = nowMs();
        List.copyOf(connections).forEach(connection -> connection.sweep(nowMs));
        sweptRefusals = budget().clients().refusals();
    }
}
