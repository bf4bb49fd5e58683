package dev.kvorum.client.wire;

import dev.kvorum.client.error.ErrorCode;
import dev.kvorum.client.error.KvorumException;
import io.vertx.core.Context;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.Queue;

/**
 * One connection to a node, from the attempt to open it until it is closed. Requests that wait are kept apart from
 * those that were sent. When the connection fails, only the sent ones have an unknown outcome.
 */
abstract sealed class Link permits RespLink, HttpLink {

    private static final int MAX_IDLE_MS = 60_000;

    /** A node replicates a large value only once it has all of it, and is silent meanwhile. */
    private static final int STORING_MS_PER_MIB = 1_000;

    /** The requests that were sent and are not answered, the oldest first. */
    final Queue<Exchange> sent = new ArrayDeque<>();

    final Address address;

    private final Queue<Exchange> waiting = new ArrayDeque<>();
    private final Context context;
    private final long silenceMostMs;
    private final Greeting greeting;
    private long silentMs;
    private boolean flushDue;
    private boolean closed;

    /** One question of the greeting. */
    private record Question(Request request, Link link) implements Exchange {
        @Override
        public void onReply(Reply reply) {
            link.onGreeted(reply);
        }
    }

    Link(Context context, Address address, long silenceMostMs, Greeting greeting) {
        this.context = context;
        this.address = address;
        this.silenceMostMs = silenceMostMs;
        this.greeting = greeting;
    }

    abstract void connect();

    /** Sends waiting requests, as many as the connection takes now. */
    abstract void flush();

    abstract void disconnect();

    final boolean isClosed() {
        return closed;
    }

    final void send(Exchange exchange) {
        if (isIdle()) {
            silentMs = 0;
        }
        greeting.onRequest();
        waiting.add(exchange);
        flushLater();
    }

    /** Flushes at the end of this turn of the event loop, so that all requests of the turn leave together. */
    final void flushLater() {
        if (!flushDue && hasUnsent()) {
            flushDue = true;
            context.runOnContext(turnEnds -> {
                flushDue = false;
                flush();
            });
        }
    }

    boolean hasUnsent() {
        return !waiting.isEmpty();
    }

    /**
     * Drops requests whose callers have given up from the head of the queue, and tells whether another one may be sent.
     * The questions of the greeting go first.
     */
    final boolean hasWaiting() {
        if (!greeting.letsRequestsPass()) {
            return !closed && greeting.hasQuestion();
        }
        while (!waiting.isEmpty() && waiting.element().isOver()) {
            waiting.remove();
        }
        return !waiting.isEmpty();
    }

    /** Moves the first waiting request to the sent ones, and returns it. Call {@link #hasWaiting} first. */
    final Exchange take() {
        Exchange next = greeting.hasQuestion() ? new Question(greeting.takeQuestion(), this) : waiting.remove();
        sent.add(next);
        next.onSent();
        if (next.request().sizeMib() > 0) {
            onProgress();
        }
        return next;
    }

    /** Takes the requests that were not sent yet out of the queue. */
    final List<Exchange> withdrawWaiting() {
        List<Exchange> withdrawn = List.copyOf(waiting);
        waiting.clear();
        return withdrawn;
    }

    private void onGreeted(Reply reply) {
        try {
            greeting.onAnswer(reply);
        } catch (KvorumException refusal) {
            waiting.forEach(greeting::reportOtherCluster);
            String detail = address + ": " + refusal.detail();
            failAll(waiting, new KvorumException(refusal.code(), refusal.outcome(), detail, refusal.retryAfterMs()));
            close(refusal.detail());
        }
    }

    final void onHeard() {
        silentMs = 0;
        flushLater();
    }

    /** More bytes of one answer have arrived. Each full MiB counts as progress. */
    final void onArrived(int earlierBytes, int moreBytes) {
        if ((earlierBytes + moreBytes) >> 20 > earlierBytes >> 20) {
            onProgress();
        }
    }

    /** A part of a large value has left or arrived. */
    final void onProgress() {
        silentMs = 0;
        long storingMs = storingMs();
        sent.forEach(exchange -> exchange.onProgress(storingMs));
        waiting.forEach(exchange -> exchange.onProgress(storingMs));
    }

    private long storingMs() {
        return STORING_MS_PER_MIB
                * sent.stream()
                        .mapToLong(exchange -> exchange.request().sizeMib())
                        .sum();
    }

    /**
     * Closes the connection if the node has not answered for too long, or if the connection has long been idle. The
     * time is summed from timer ticks instead of read from a clock, so that a pause of the client is not blamed on the
     * node.
     */
    final void tick(int tickMs) {
        waiting.removeIf(Exchange::isOver);
        silentMs += tickMs;
        long mostMs = expectsBytes() ? silenceMostMs : MAX_IDLE_MS;
        if (silentMs > mostMs && silentMs > mostMs + storingMs()) {
            close("no answer for " + silenceMostMs + " ms");
        }
    }

    final void onBroken(Throwable cause) {
        TlsFailures.explain(cause)
                .map(why -> KvorumException.notApplied(ErrorCode.TLS_FAILED, address + ": " + why))
                .ifPresent(failure -> failAll(waiting, failure));
        close(Objects.requireNonNullElse(cause.getMessage(), cause.toString()));
    }

    final void close(String reason) {
        if (!closed) {
            closed = true;
            disconnect();
            refuseWaiting(reason);
            failAll(sent, KvorumException.unknown(ErrorCode.CONNECTION_LOST, address + ": " + reason));
        }
    }

    final void refuseWaiting(String reason) {
        failAll(waiting, KvorumException.notApplied(ErrorCode.UNREACHABLE, address + ": " + reason));
    }

    private static void failAll(Queue<Exchange> queue, KvorumException failure) {
        List<Exchange> failed = List.copyOf(queue);
        queue.clear();
        failed.forEach(exchange -> exchange.onReply(new Reply.Failed(failure)));
    }

    boolean expectsBytes() {
        return !isIdle();
    }

    final boolean isIdle() {
        return sent.isEmpty() && waiting.isEmpty();
    }
}
