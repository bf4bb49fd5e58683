package dev.kvorum.server.web;

import dev.kvorum.core.request.LoopStalls;
import dev.kvorum.core.request.Presence;
import dev.kvorum.server.access.ConnectionAuth;
import dev.kvorum.server.access.Visitors;
import dev.kvorum.server.json.Problem;
import dev.kvorum.server.net.Presences;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelPromise;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.util.ReferenceCountUtil;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.net.impl.ShutdownEvent;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Watches one HTTP connection for requests that begin and are never completed. It is the connection's first Netty
 * handler and sees the raw bytes, because Vert.x reports a request only when its headers are complete. On HTTP/2, where
 * bytes need not belong to any request, it watches only the bodies.
 *
 * <p>It also keeps the connection open until the answer is sent if the client has shut down its sending side, as {@code
 * nc} does.
 */
final class WebPeer extends ChannelDuplexHandler {

    /** Whether the server had room for the connection when it opened. */
    enum Place {
        /** The connection was within the server's connection limit, so its requests are served. */
        HELD,
        /** There are too many connections for the limit or for the memory: the first request is refused. */
        REFUSED
    }

    private final Channel channel;
    private final Place place;
    private final WebMemory memory;
    private final ConnectionAuth visitor;
    private final LoginDelay delay;
    private final Presence presence;
    private final Renewal renewal = new Renewal();
    private final List<Begun> begun = new ArrayList<>(1);
    private final List<HttpServerResponse> unanswered = new ArrayList<>(1);
    private @Nullable ChannelHandlerContext context;
    private boolean watchesBytes = true;
    private boolean ended;
    private boolean inputEnded;
    private boolean isClosing;
    private boolean isStopping;
    private long halfSinceMs;
    private long activeAtMs = nowMs();
    private @Nullable HttpServerResponse latest;

    /** A request whose headers are complete. */
    private record Begun(HttpServerRequest request, long atMs) {

        /** A stream of HTTP/2 that the client has reset is closed, but never ends. */
        boolean isOver() {
            return request.isEnded() || request.response().closed();
        }
    }

    private WebPeer(Channel channel, Place place, WebMemory memory, Visitors visitors, LoopStalls loop) {
        this.presence = Presences.of(channel, loop);
        this.delay = new LoginDelay(channel);
        this.visitor = visitors.enter(channel, () -> drop(channel));
        this.memory = memory;
        this.channel = channel;
        this.place = place;
        // A connection beyond the connection limit stays open only to get an error for its first request. Start the
        // timeout for that request now, so that the connection cannot stay idle.
        this.halfSinceMs = place == Place.REFUSED ? nowMs() : 0;
    }

    /** Adds this handler to a connection that has just been accepted. */
    static WebPeer on(Channel channel, Place place, WebMemory memory, Visitors visitors, LoopStalls loop) {
        WebPeer peer = new WebPeer(channel, place, memory, visitors, loop);
        channel.config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
        channel.pipeline().addFirst("half-requests", peer);
        return peer;
    }

    /**
     * Called when the connection has switched to HTTP/2. From now on, arriving bytes do not start the timeout for an
     * incomplete request, because they may be a ping or another frame that belongs to no request.
     */
    void becomesHttp2() {
        watchesBytes = false;
        halfSinceMs = 0;
        memory.endHead();
    }

    Channel channel() {
        return channel;
    }

    WebMemory memory() {
        return memory;
    }

    ConnectionAuth visitor() {
        return visitor;
    }

    Presence presence() {
        return presence;
    }

    LoginDelay delay() {
        return delay;
    }

    Renewal renewal() {
        return renewal;
    }

    Place place() {
        return place;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext added) {
        context = added;
    }

    @Override
    public void channelRead(ChannelHandlerContext read, Object message) {
        if (ended) {
            ReferenceCountUtil.release(message);
            return;
        }
        activeAtMs = nowMs();
        if (watchesBytes && halfSinceMs == 0 && !awaitsBody()) {
            halfSinceMs = activeAtMs;
        }
        int bytes = message instanceof ByteBuf received ? received.readableBytes() : 0;
        read.fireChannelRead(message);
        if (halfSinceMs != 0) {
            memory.addToHead(bytes);
        }
    }

    @Override
    public void write(ChannelHandlerContext sent, Object message, ChannelPromise promise) {
        activeAtMs = nowMs();
        var _ = sent.write(message, promise);
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext told, Object event) {
        if (event instanceof ChannelInputShutdownEvent) {
            inputEnded = true;
            presence.onClosed(nowMs());
            closeWhenAnswered();
        } else if (event instanceof ShutdownEvent stop) {
            isStopping = true;
            var _ = channel.eventLoop()
                    .schedule(() -> drop(channel), stop.timeout().toMillis(), TimeUnit.MILLISECONDS);
        }
        told.fireUserEventTriggered(event);
    }

    /** While the server stops, Vert.x closes a connection without waiting until the socket has taken its answers. */
    @Override
    public void close(ChannelHandlerContext closing, ChannelPromise promise) {
        if (isStopping) {
            closing.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(_ -> {
                var _ = closing.close(promise);
            });
        } else {
            var _ = closing.close(promise);
        }
    }

    /**
     * Closes a broken socket, such as one that the client has reset, and lets Vert.x see only the closing. Vert.x
     * would first try to send the pending answers.
     */
    @Override
    public void exceptionCaught(ChannelHandlerContext broken, Throwable cause) {
        if (cause instanceof IOException) {
            var _ = broken.close();
        } else {
            broken.fireExceptionCaught(cause);
        }
    }

    /**
     * Suppresses reads from the socket once the client has shut down its sending side, because Netty would treat a
     * further read as a socket error. Also while a failed login waits for its answer.
     */
    @Override
    public void read(ChannelHandlerContext wish) {
        if (!inputEnded && !delay.isOn()) {
            wish.read();
        }
    }

    /**
     * Closes the connection once all received requests are answered. Vert.x hands over pipelined requests one at a
     * time, so this checks again after each answer.
     */
    private void closeWhenAnswered() {
        if (!watchesBytes || latest == null || context == null) {
            var _ = channel.close();
        } else if (latest.ended()) {
            // A plain close would discard the answers that the socket has not taken yet.
            context.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
        } else {
            latest.endHandler(sent -> channel.eventLoop().execute(this::closeWhenAnswered));
        }
    }

    /** Announces that the current HTTP/1.1 answer is the last, and closes the connection when it is sent. */
    void closeAfter(HttpServerResponse last) {
        isClosing = true;
        last.putHeader("Connection", "close");
        closeWhenAnswered();
    }

    /** Whether the last answer was announced. The client may then send its later requests again elsewhere. */
    boolean isClosing() {
        return isClosing;
    }

    /** Called when the headers of a request are complete. */
    void requestBegins(HttpServerRequest request) {
        halfSinceMs = 0;
        memory.endHead();
        begun.removeIf(Begun::isOver);
        begun.add(new Begun(request, nowMs()));
        latest = request.response();
        forgetAnswered();
        unanswered.add(latest);
        renewal.onRequest(request);
    }

    /** Whether nothing was read or written for {@code ms} milliseconds, and no answer is pending or unsent. */
    boolean isIdleFor(long ms) {
        forgetAnswered();
        ChannelOutboundBuffer unsent = channel.unsafe().outboundBuffer();
        return nowMs() - activeAtMs > ms
                && unanswered.isEmpty()
                && (unsent == null || unsent.totalPendingWriteBytes() == 0);
    }

    private void forgetAnswered() {
        unanswered.removeIf(response -> response.ended() || response.closed());
    }

    boolean isHalfFor(long ms) {
        long nowMs = nowMs();
        begun.removeIf(Begun::isOver);
        boolean body =
                begun.stream().anyMatch(request -> nowMs - Math.max(request.atMs(), memory.bodyMovedAtMs()) > ms);
        return body || (halfSinceMs != 0 && nowMs - halfSinceMs > ms);
    }

    /** Closes the connection without sending a response. */
    void close() {
        var _ = channel.close();
    }

    /**
     * Closes a connection whose request was not completed in time. On HTTP/1.1 the client first gets a 408 with this
     * detail.
     */
    void end(String detail) {
        if (ended) {
            return;
        }
        ended = true;
        ChannelHandlerContext raw = context;
        if (!watchesBytes || raw == null) {
            var _ = channel.close();
            return;
        }
        byte[] body = Problem.of(408, "bad_request", detail).toBytes();
        byte[] head = ("HTTP/1.1 408 Request Timeout\r\nConnection: close\r\nContent-Type: " + Problem.CONTENT_TYPE
                        + "\r\nContent-Length: " + body.length + "\r\n\r\n")
                .getBytes(StandardCharsets.US_ASCII);
        raw.writeAndFlush(Unpooled.wrappedBuffer(head, body)).addListener(ChannelFutureListener.CLOSE);
    }

    /** Bypasses Vert.x's handlers, which would wait until the client has read all answers. */
    private static void drop(Channel channel) {
        if (channel.isOpen()) {
            var _ = channel.pipeline().firstContext().close();
        }
    }

    private boolean awaitsBody() {
        return !begun.isEmpty() && !begun.getLast().request().isEnded();
    }

    static long nowMs() {
        return System.nanoTime() / 1_000_000;
    }
}
