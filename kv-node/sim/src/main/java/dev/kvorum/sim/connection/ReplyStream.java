package dev.kvorum.sim.connection;

import dev.kvorum.core.node.connection.Output;
import dev.kvorum.sim.engine.Violation;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/** The way of replies through the node's buffer and a TCP window to the client. */
final class ReplyStream implements Output {
    private static final int WINDOW_BYTES = 20_000;

    private final Port port;
    private final Runnable onReady;
    private final Runnable onClosed;
    private final ArrayDeque<Command.Reply> unsent = new ArrayDeque<>();
    private final ArrayDeque<Command.Reply> window = new ArrayDeque<>();
    private long unsentBytes;
    private long windowBytes;
    private long movedAtMs;
    private int unflushed;
    private boolean isAwaited;
    private boolean isShutDown;
    private boolean closes;
    private boolean failsUnanswered;
    private boolean isAborted;

    ReplyStream(Port port, Runnable onReady, Runnable onClosed) {
        this.port = port;
        this.onReady = onReady;
        this.onClosed = onClosed;
    }

    void write(Command.Reply reply) {
        Violation.unless(!isShutDown, "C5: a reply is written behind the end of its connection");
        movedAtMs = unsent.isEmpty() ? port.node.nowMs() : movedAtMs;
        unsent.add(reply);
        unsentBytes += reply.sizeBytes();
        unflushed++;
    }

    boolean isAborted() {
        return isAborted;
    }

    boolean failsUnanswered() {
        return failsUnanswered;
    }

    /** The client's read. */
    Command.@Nullable Reply poll() {
        Command.Reply reply = window.poll();
        if (reply != null) {
            windowBytes -= reply.sizeBytes();
            port.node.run(port.life, this::send);
        }
        return reply;
    }

    boolean hasEnded() {
        return window.isEmpty() && ((isShutDown && unsent.isEmpty()) || !port.isUp());
    }

    private void send() {
        while (unsent.size() > unflushed && windowBytes < WINDOW_BYTES) {
            window.add(unsent.remove());
            windowBytes += window.getLast().sizeBytes();
            unsentBytes -= window.getLast().sizeBytes();
            movedAtMs = port.node.nowMs();
            if (isAwaited) {
                isAwaited = false;
                port.node.later(0, onReady::run);
            }
        }
        if (closes && unsent.isEmpty()) {
            closes = false;
            port.node.later(0, onClosed::run);
        }
    }

    @Override
    public long unsentBytes() {
        return unsentBytes;
    }

    @Override
    public boolean isStreaming() {
        return false;
    }

    @Override
    public long stalledMs() {
        return unsent.size() > unflushed ? port.node.nowMs() - movedAtMs : -1;
    }

    @Override
    public void awaitProgress() {
        isAwaited = true;
    }

    @Override
    public void afterWriting() {}

    @Override
    public void flush() {
        unflushed = 0;
        send();
    }

    @Override
    public boolean isFlushed() {
        return unflushed == 0;
    }

    @Override
    public boolean mayBeInTransit() {
        return !window.isEmpty();
    }

    @Override
    public void failUnanswered() {
        failsUnanswered = true;
    }

    @Override
    public void shutdown() {
        isShutDown = true;
    }

    @Override
    public void close() {
        isShutDown = true;
        closes = true;
        send();
    }

    @Override
    public void abort() {
        isAborted = true;
        unsent.clear();
        unsentBytes = 0;
        unflushed = 0;
        close();
    }
}
