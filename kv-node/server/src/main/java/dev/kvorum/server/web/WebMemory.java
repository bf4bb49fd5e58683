package dev.kvorum.server.web;

import dev.kvorum.core.ring.BucketTraits;
import dev.kvorum.server.memory.Allowance;
import dev.kvorum.server.memory.Budget;
import dev.kvorum.server.memory.Holding;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOutboundBuffer;
import io.vertx.core.Future;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Charges what one HTTP connection keeps in memory to the {@link Budget}: the connection itself, requests that are
 * still arriving, and answers that the client has not taken. A client that takes none is disconnected when memory is
 * short. The answer to a write cannot be asked for again, so a connection that owes one is closed last.
 * Used on the connection's event loop.
 */
final class WebMemory {

    private static final Logger LOG = LoggerFactory.getLogger(WebMemory.class);

    /** What a request or an answer is charged beside its body. */
    static final int MESSAGE_BYTES = 1_024;

    /** A body that asks for more at once leaves the last quarter of the budget to other clients. */
    private static final int MAX_RESERVE_BYTES = 1 << 20;

    private final Channel channel;
    private final Budget budget;
    private final Holding head;
    private final Holding bodies;
    private final Holding answers;
    private final Holding direct;
    private final List<HttpServerResponse> runningWrites = new ArrayList<>(0);
    private long movedAtMs;
    private long bodyMovedAtMs = Long.MIN_VALUE;
    private int unsentWrites;
    private boolean closed;

    private WebMemory(Channel channel, Budget budget) {
        this.channel = channel;
        this.budget = budget;
        this.head = new Holding(budget.clients());
        this.bodies = new Holding(budget.clients());
        this.answers = new Holding(budget.clients());
        this.direct = new Holding(budget.replies());
    }

    /** Charges a connection that has just been accepted, until it closes. Null if there is no memory for it. */
    static @Nullable WebMemory open(Channel channel, Budget budget) {
        WebMemory memory = new WebMemory(channel, budget);
        if (!memory.head.tryResize(Budget.CONNECTION_BYTES)) {
            return null;
        }
        channel.closeFuture().addListener(gone -> memory.release());
        return memory;
    }

    /** The memory of the request's connection; null if that has closed. */
    static @Nullable WebMemory of(HttpServerRequest request) {
        WebPeer peer = WebPeers.serving(request);
        return peer == null ? null : peer.memory();
    }

    /** Charges further bytes of a request's head that is still incomplete. Without room, closes the connection. */
    void addToHead(int bytes) {
        if (closed || head.tryResizeFully(head.bytes() + bytes)) {
            return;
        }
        if (isSpared()) {
            head.resize(head.bytes() + bytes);
        } else {
            giveUp("its request is incomplete");
        }
    }

    /** Called before a request is served. */
    void onRequest(HttpServerRequest request) {
        if (mayWrite(request.method())) {
            forgetAnswered();
            runningWrites.add(request.response());
        }
    }

    void endHead() {
        head.resize(closed ? 0 : Budget.CONNECTION_BYTES);
    }

    /** Asks for more memory for bodies, before it is allocated. A negative number gives memory back. */
    boolean addToBodies(int bytes) {
        long allBytes = bodies.bytes() + bytes;
        return closed || (bytes > MAX_RESERVE_BYTES ? bodies.tryResize(allBytes) : bodies.tryResizeFully(allBytes));
    }

    Channel channel() {
        return channel;
    }

    void onBodyMoved() {
        bodyMovedAtMs = WebPeer.nowMs();
    }

    /** When a body that goes into a file has last made good progress. */
    long bodyMovedAtMs() {
        return bodyMovedAtMs;
    }

    /** What a long body is charged for the copies that its parsing makes. */
    int parsingBytes(int bodyBytes) {
        return (int) Math.clamp(3L * (bodyBytes - 2 * BucketTraits.MAX_PAIR_BYTES), 0, budget.commandBytes() / 4);
    }

    /** Whether a large answer to a read may be kept. One always may while memory is to spare, whatever its size. */
    boolean hasRoomForAnswer() {
        return budget.clients().hasSpare();
    }

    /** Whether even reads of a few kilobytes are refused, because the connection cannot be closed to free them. */
    boolean takesOnlyWrites() {
        return budget.isOverdrawn() && isSpared();
    }

    /** How much of a long answer the socket gets at a time, for which it needs direct memory. */
    int pieceBytes() {
        return budget.replies().hasSpare() ? 128 << 10 : 8 << 10;
    }

    /** The socket has taken a piece of a long answer, and has got the next. */
    void onPiece() {
        movedAtMs = WebPeer.nowMs();
        addToAnswers(0);
    }

    void later(Runnable task) {
        channel.eventLoop().execute(task);
    }

    /** Charges an answer with a body of this size until the socket has taken it. */
    void awaitSent(HttpMethod method, Future<Void> sent, int bodyBytes) {
        if (closed) {
            return;
        }
        boolean waitsBehindOthers = answers.bytes() > 0;
        movedAtMs = waitsBehindOthers ? movedAtMs : WebPeer.nowMs();
        int writes = mayWrite(method) ? 1 : 0;
        unsentWrites += writes;
        addToAnswers(MESSAGE_BYTES + bodyBytes);
        sent.onComplete(taken -> {
            movedAtMs = WebPeer.nowMs();
            unsentWrites -= writes;
            addToAnswers(-MESSAGE_BYTES - bodyBytes);
        });
        // A client that reads well also has a large answer waiting for a moment, so allow more than the sweep does.
        boolean farOverdrawn = budget.replies().usedBytes() > budget.replies().mostBytes() / 2 * 3;
        boolean lacksHeap = (waitsBehindOthers || bodyBytes > MESSAGE_BYTES)
                && budget.clients().isOverdrawn();
        if ((lacksHeap || (farOverdrawn && direct.bytes() > 0)) && !isSpared()) {
            giveUp(answers.bytes() + " bytes of answers wait for it");
        }
    }

    /**
     * Called about once a second. Closes the connection if it has taken no answer since the last sweep while the budget
     * is overdrawn, or for {@code patienceMs} while it is tight.
     */
    void sweep(long sweepMs, long patienceMs) {
        long stalledMs = answers.bytes() == 0 ? 0 : WebPeer.nowMs() - movedAtMs;
        if ((stalledMs > sweepMs && budget.isOverdrawn() && !isSpared())
                || (stalledMs > patienceMs && budget.isTight())) {
            giveUp("it has read no answer for " + stalledMs + " ms");
        }
    }

    /** Whether the connection stays open although memory is short, because it owes the answer to a write. */
    private boolean isSpared() {
        forgetAnswered();
        return (unsentWrites > 0 || !runningWrites.isEmpty())
                && !endangersNode(budget.clients())
                && !endangersNode(budget.replies());
    }

    /** Escapes can make JSON three times as large as the room that was reserved for its values. */
    private static boolean endangersNode(Allowance part) {
        return part.usedBytes() > 2 * part.mostBytes();
    }

    private void forgetAnswered() {
        runningWrites.removeIf(response -> response.ended() || response.closed());
    }

    private static boolean mayWrite(HttpMethod method) {
        return !method.equals(HttpMethod.GET) && !method.equals(HttpMethod.HEAD);
    }

    private void addToAnswers(int bytes) {
        if (!closed) {
            answers.resize(answers.bytes() + bytes);
            ChannelOutboundBuffer unsent = channel.unsafe().outboundBuffer();
            direct.resize(unsent == null ? 0 : Math.min(answers.bytes(), unsent.totalPendingWriteBytes()));
        }
    }

    private void giveUp(String why) {
        LOG.warn("closed the HTTP connection of {}: {}, and the node is short of memory", channel.remoteAddress(), why);
        release();
        // Bypass Vert.x's handlers, which would wait until the client has read all answers.
        var _ = channel.pipeline().firstContext().close();
    }

    private void release() {
        closed = true;
        head.release();
        bodies.release();
        answers.release();
        direct.release();
    }
}
