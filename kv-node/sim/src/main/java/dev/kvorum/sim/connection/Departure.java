package dev.kvorum.sim.connection;

import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.LoopStalls;
import dev.kvorum.core.request.Outcome;
import dev.kvorum.core.request.Presence;
import dev.kvorum.sim.engine.Violation;
import dev.kvorum.sim.world.Node;
import org.jspecify.annotations.Nullable;

/** When a client has closed its connection, and what its node may still do for it (C7). */
final class Departure {
    private static final int LONGEST_TICK_MS = 40;

    final Presence presence;

    private final Port port;
    private final long openedMs;

    /** Whether only the event loop sees the close, as that of a stream of HTTP/2. */
    private final boolean isHiddenFromHost;

    private Node.@Nullable Pause closedDuring;
    private boolean isClosed;

    Departure(Port port, boolean isHiddenFromHost) {
        this.port = port;
        this.isHiddenFromHost = isHiddenFromHost;
        this.openedMs = port.node.nowMs();
        this.presence = new Presence(port.node.stalls(), openedMs, () -> isClosed && !isHiddenFromHost);
    }

    /** The close reaches the host. */
    void onClosed() {
        if (!isClosed) {
            isClosed = true;
            closedDuring = port.node.isPaused() ? port.node.pauses().getLast() : null;
            port.node.run(port.life, () -> presence.onClosed(port.node.nowMs()));
        }
    }

    /** Whether the node has resumed from a stall during which the client closed. */
    boolean isAbandoned() {
        Node.Pause pause = closedDuring;
        return pause != null && pause.lastedMs() > LoopStalls.MIN_MS && !(isHiddenFromHost && beganWhileBehind(pause));
    }

    /** A loop waits for its sockets only once, however many stalls follow each other. */
    private boolean beganWhileBehind(Node.Pause pause) {
        return port.node.pauses().stream()
                .anyMatch(other -> other.fromMs < pause.fromMs && pause.fromMs - other.toMs() <= 3 * LONGEST_TICK_MS);
    }

    void onForwarded() {
        Violation.unless(!isAbandoned(), "C7: %s forwards a write whose client closed during a stall", port.node);
    }

    /** @param wasAbandoned when the connection submitted the write */
    void onWriteAnswered(boolean wasAbandoned, ClientReply reply) {
        Violation.unless(
                !wasAbandoned || (reply instanceof Failed failed && failed.outcome() == Outcome.NOT_APPLIED),
                "C7: %s runs a write whose client closed during a stall",
                port.node);
        Violation.unless(
                !reply.equals(Presence.ABANDONED) || (isClosed && hasStalled()),
                "C7: %s refuses a client that has not closed during a stall",
                port.node);
    }

    /** Short pauses in a row can keep a loop from its tick too. */
    private boolean hasStalled() {
        long pausedMs = port.node.pauses().stream()
                .filter(pause -> pause.toMs() >= openedMs - LONGEST_TICK_MS)
                .mapToLong(Node.Pause::lastedMs)
                .sum();
        return pausedMs >= LoopStalls.MIN_MS - LONGEST_TICK_MS - 1;
    }
}
