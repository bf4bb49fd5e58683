package dev.kvorum.client.wire;

import dev.kvorum.client.error.ErrorCode;
import dev.kvorum.client.error.KvorumException;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientConnection;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpConnectOptions;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.HostAndPort;
import org.jspecify.annotations.Nullable;

/** An HTTP/2 connection. Each request is a stream of its own, so answers come in any order. */
final class HttpLink extends Link {

    /** How many streams a node allows on one connection. */
    private static final int MAX_IN_FLIGHT = 100;

    private static final String LEAVING = "the node is closing the connection";

    private final HttpClientAgent client;
    private final @Nullable String authorization;
    private @Nullable HttpClientConnection connection;
    private boolean leaving;
    private @Nullable EventStream events;

    HttpLink(Context context, Address address, long silenceMostMs, Dialer dialer, Greeting greeting) {
        super(context, address, silenceMostMs, greeting);
        this.client = dialer.http();
        Login login = dialer.access().login();
        this.authorization = login == null ? null : login.overHttp();
    }

    @Override
    void connect() {
        client.connect(new HttpConnectOptions().setHost(address.host()).setPort(address.port()))
                .onComplete(this::onConnected, this::onBroken);
    }

    private void onConnected(HttpClientConnection opened) {
        connection = opened;
        opened.exceptionHandler(this::onBroken);
        opened.closeHandler(gone -> close("the node closed the connection"));
        opened.goAwayHandler(notice -> leaving = true);
        if (isClosed()) {
            disconnect();
        }
        onHeard();
    }

    @Override
    void flush() {
        if (leaving && sent.isEmpty()) {
            close(LEAVING);
        } else if (leaving) {
            // After a GOAWAY the node still answers accepted streams, so fail only the unsent requests.
            refuseWaiting(LEAVING);
        }
        while (!leaving && connection != null && sent.size() < MAX_IN_FLIGHT && hasWaiting()) {
            Exchange next = take();
            ask(connection, (Request.Http) next.request())
                    .otherwise(this::lost)
                    .onSuccess(reply -> onReply(next, reply));
        }
    }

    private Future<Reply> ask(HttpClientConnection connection, Request.Http request) {
        RequestOptions options =
                new RequestOptions().setMethod(request.method()).setURI(request.uri());
        request.headers().forEach(options::putHeader);
        if (authorization != null) {
            options.putHeader(HttpHeaders.AUTHORIZATION, authorization);
        }
        return connection
                .request(options)
                // Vert.x would send an IPv6 address without brackets, which is a malformed request.
                .map(stream -> stream.authority(HostAndPort.create(address.uriHost(), address.port())))
                .compose(stream ->
                        request.body().length == 0 ? stream.send() : stream.send(Buffer.buffer(request.body())))
                .compose(response -> read(request, response));
    }

    private Future<Reply> read(Request request, HttpClientResponse response) {
        if (request.purpose() == Request.Purpose.WATCH && response.statusCode() == 200) {
            events = new EventStream(this, response);
            return Future.succeededFuture(new Reply.Events(events));
        }
        Buffer body = Buffer.buffer();
        response.handler(piece -> {
            onArrived(body.length(), piece.length());
            body.appendBuffer(piece);
        });
        return response.end().map(ended -> replyOf(response, body));
    }

    private static Reply replyOf(HttpClientResponse response, Buffer body) {
        int status = response.statusCode();
        boolean absent = status == 404 && response.headers().contains("kvorum-context");
        return status <= 300 || absent
                ? new Reply.Http(status, response.headers(), body.getBytes())
                : new Reply.Failed(Failures.ofProblem(status, body));
    }

    private Reply lost(Throwable cause) {
        return new Reply.Failed(KvorumException.unknown(ErrorCode.CONNECTION_LOST, address + ": " + cause));
    }

    private void onReply(Exchange exchange, Reply reply) {
        if (!isClosed() && sent.remove(exchange)) {
            onHeard();
            if (exchange.request().purpose() == Request.Purpose.WATCH && (events == null || exchange.isOver())) {
                close("the watch has not begun");
            }
            exchange.onReply(reply);
        }
    }

    @Override
    boolean expectsBytes() {
        return events == null ? super.expectsBytes() : events.isAwaited();
    }

    @Override
    void disconnect() {
        if (events != null) {
            events.onDisconnected();
        }
        if (connection != null) {
            connection.close();
        }
    }
}
