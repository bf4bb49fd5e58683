package dev.kvorum.server.resp.connection;

import dev.kvorum.server.memory.Budget;
import io.vertx.core.internal.net.NetSocketInternal;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether a connection reads from its socket while its commands have to wait. Normally it does not, which slows
 * the client down. But many clients send a whole pipeline before they read a reply, and would then wait for ever. So
 * while a client takes no replies, its commands are read into the node's {@link Budget}. If that is used up, the client
 * is disconnected.
 */
final class Intake {

    /** A client that takes no reply for this long is taken to be still sending. */
    static final int STALL_MS = 50;

    /** For so long after a pause, bytes may arrive that the client had sent before or during it. */
    private static final int CATCH_UP_MS = 1_000;

    private static final Logger LOG = LoggerFactory.getLogger(Intake.class);

    private final NetSocketInternal socket;
    private final RespLoop loop;
    private final RespOutput output;
    private final Runnable lookAgain;
    private final BooleanSupplier isPipelining;
    private boolean paused;
    private boolean lookDue;
    private boolean holdsPipeline;
    private long behindUntilMs = Long.MIN_VALUE;

    /**
     * @param lookAgain is called once a paused client may have stalled, of which no event would tell
     * @param isPipelining whether the client has sent more than one of the commands that are still unanswered
     */
    Intake(
            NetSocketInternal socket,
            RespLoop loop,
            RespOutput output,
            Runnable lookAgain,
            BooleanSupplier isPipelining) {
        this.isPipelining = isPipelining;
        this.lookAgain = lookAgain;
        this.socket = socket;
        this.loop = loop;
        this.output = output;
    }

    /** The connection carries out commands as they arrive. */
    void flow() {
        if (paused) {
            paused = false;
            behindUntilMs = holdsPipeline ? loop.nowMs() + CATCH_UP_MS : behindUntilMs;
            socket.channelHandlerContext().channel().config().setAutoRead(true);
            socket.resume();
        }
    }

    /** The connection's commands have to wait. Reads on only if the client is stalled and memory is to spare. */
    void hold() {
        holdsPipeline = isPipelining.getAsBoolean() || (paused && holdsPipeline);
        if (output.stalledMs(loop.nowMs()) >= STALL_MS
                && loop.budget().clients().hasSpare()) {
            flow();
        } else if (!paused) {
            paused = true;
            socket.pause();
            // After pause() alone, Vert.x would read up to eight more times, and keep in memory what arrived.
            socket.channelHandlerContext().channel().config().setAutoRead(false);
        }
        if (!lookDue && paused && output.hasUnsent() && output.stalledMs(loop.nowMs()) < STALL_MS) {
            lookDue = true;
            loop.after(STALL_MS, () -> {
                lookDue = false;
                lookAgain.run();
            });
        }
    }

    /** Whether the bytes that arrive now may be the rest of a pipeline that this node had stopped reading. */
    boolean mayBeBehind() {
        return loop.nowMs() < behindUntilMs;
    }

    void warnOfClosing(long nowMs, long waitingBytes) {
        LOG.warn(
                "closed the RESP connection of {}: it has read no reply for {} ms, {} bytes of its commands wait, and"
                        + " the node is short of memory; send shorter pipelines, or raise clientMemoryBytes",
                socket.remoteAddress(),
                output.stalledMs(nowMs),
                waitingBytes);
    }

    /**
     * Whether the client must be disconnected because it takes no replies: at once if the budget is overdrawn, and
     * after {@code halfRequestTimeoutMs} if memory is short.
     */
    boolean isHopeless(long nowMs) {
        long stalledMs = output.stalledMs(nowMs);
        return (stalledMs >= STALL_MS && loop.budget().isOverdrawn())
                || (stalledMs > loop.config().halfRequestTimeoutMs() && loop.isShortOfMemory());
    }
}
