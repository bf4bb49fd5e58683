package dev.kvorum.server.resp.connection;

import dev.kvorum.core.resp.Answer;
import dev.kvorum.server.config.DoorConfig;
import dev.kvorum.server.config.DoorSettings;
import dev.kvorum.server.door.GatedRequests;
import dev.kvorum.server.door.NodeView;
import dev.kvorum.server.memory.Budget;
import dev.kvorum.server.metrics.CommandMeter;
import dev.kvorum.server.metrics.RequestMeter;
import dev.kvorum.server.metrics.TrackingMeter;
import dev.kvorum.server.resp.order.OpenViews;
import dev.kvorum.server.resp.order.Walks;
import dev.kvorum.server.resp.wire.InputBuffer;
import dev.kvorum.server.value.Download;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** What the RESP connections of one event loop share. Runs on the loop's thread. */
public final class RespLoop {

    private final Vertx vertx;
    private final DoorSettings config;
    private final GatedRequests requests;
    private final NodeView node;
    private final RequestMeter meter;
    private final CommandMeter commandMeter = new CommandMeter();
    private final TrackingMeter trackingMeter = new TrackingMeter();
    private final InputBuffer.Shared shared = new InputBuffer.Shared();
    private final Walks walks = new Walks(() -> config().requestTimeoutMs());
    private final OpenViews views = new OpenViews(() -> node().leaders());
    private List<Runnable> toFlush = new ArrayList<>();
    private List<Runnable> flushing = new ArrayList<>();
    private @Nullable Context context;
    private long sweptRefusals;

    public RespLoop(Vertx vertx, DoorSettings config, GatedRequests requests, NodeView node, RequestMeter meter) {
        this.vertx = vertx;
        this.config = config;
        this.requests = requests;
        this.node = node;
        this.meter = meter;
    }

    /** Must be called on the event loop. */
    void start() {
        context = vertx.getOrCreateContext();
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
        return new Download(answer, requests.admitted(), node, config);
    }

    public RequestMeter meter() {
        return meter;
    }

    public CommandMeter commandMeter() {
        return commandMeter;
    }

    public TrackingMeter trackingMeter() {
        return trackingMeter;
    }

    NodeView node() {
        return node;
    }

    public InputBuffer.Shared shared() {
        return shared;
    }

    public OpenViews views() {
        return views;
    }

    public Walks walks() {
        return walks;
    }

    /** Milliseconds since an arbitrary zero, on a clock that never goes back. */
    public long nowMs() {
        return System.nanoTime() / 1_000_000;
    }

    /** Flushes a connection at the end of this turn of the event loop, so that several replies leave together. */
    void atEndOfTurn(Runnable flush) {
        if (toFlush.isEmpty() && context != null) {
            context.runOnContext(turnEnds -> flushAll());
        }
        toFlush.add(flush);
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

    private void flushAll() {
        List<Runnable> due = toFlush;
        toFlush = flushing;
        flushing = due;
        due.forEach(Runnable::run);
        due.clear();
    }

    void onSwept() {
        sweptRefusals = budget().clients().refusals();
    }
}
