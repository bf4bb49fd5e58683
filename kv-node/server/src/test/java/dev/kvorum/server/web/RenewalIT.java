package dev.kvorum.server.web;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.server.door.DoorFixture;
import dev.kvorum.server.door.RawSocket;
import dev.kvorum.server.memory.Budget;
import dev.kvorum.server.metrics.RequestMeter;
import io.vertx.core.Future;
import io.vertx.core.http.GoAway;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientConnection;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpConnectOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class RenewalIT {
    @AutoClose
    private final DoorFixture fixture = new DoorFixture();

    private final List<HttpServerRequest> unanswered = new ArrayList<>();
    private final WebServer server = new WebServer(
            fixture.vertx,
            DoorFixture.doors(),
            Budget.of(24 << 20, 24 << 20),
            RequestMeter.unseen(),
            new WebServer.Door(fixture.node.access().visitors("http"), (request, _) -> serve(request)));
    private final int port = fixture.on(() -> server.listen("127.0.0.1", 0));
    private final HttpClientAgent client = fixture.vertx.createHttpClient(
            new HttpClientOptions().setProtocolVersion(HttpVersion.HTTP_2).setHttp2ClearTextUpgrade(false));

    @Test
    void busyConnectionIsToldOnceAndItsSuccessorNever() {
        try (RawSocket old = new RawSocket(port)) {
            assertThat(closesAmong(old, 1)).isZero();
            fixture.run(() -> server.renewConnectionsWithin(1));
            assertThat(closesAmong(old, 98)).isZero();
            assertThat(closesAmong(old, 1)).isOne();
        }
        try (RawSocket successor = new RawSocket(port)) {
            assertThat(closesAmong(successor, 150)).isZero();
        }
    }

    @Test
    void goAwayWaitsUntilNoStreamIsOpenAndRefusesNone() {
        List<GoAway> notices = new ArrayList<>();
        HttpClientConnection connection = fixture.on(() ->
                client.connect(new HttpConnectOptions().setHost("127.0.0.1").setPort(port)));
        connection.goAwayHandler(notices::add);
        Future<Integer> watch = fixture.on(() -> Future.succeededFuture(get(connection, "/watch")));
        fixture.waitUntil("the watch is open", () -> unanswered.size() == 1);

        fixture.run(() -> server.renewConnectionsWithin(1));
        for (int i = 0; i < 110; i++) {
            assertThat(fixture.on(() -> get(connection, "/"))).isEqualTo(200);
        }
        assertThat(fixture.on(() -> Future.succeededFuture(notices.size()))).isZero();

        fixture.run(() -> unanswered.getFirst().response().end());
        assertThat(fixture.on(() -> watch)).isEqualTo(200);
        fixture.waitUntil("the client has the notice", () -> !notices.isEmpty());
        assertThat(notices.getFirst().getErrorCode()).isZero();
        assertThat(notices.getFirst().getLastStreamId()).isEqualTo(Integer.MAX_VALUE);
    }

    @Test
    void requestsBehindTheNoticeAreNotServed() {
        try (RawSocket socket = new RawSocket(port)) {
            assertThat(closesAmong(socket, 99)).isZero();
            fixture.run(() -> server.renewConnectionsWithin(1));
            socket.send("GET / HTTP/1.1\r\nHost: a\r\n\r\nDELETE /watch HTTP/1.1\r\nHost: a\r\n\r\n");
            assertThat(socket.readAll()).containsOnlyOnce("HTTP/1.1 200").contains("Connection: close");
            assertThat(fixture.on(() -> Future.succeededFuture(unanswered.size())))
                    .isZero();
        }
    }

    @Test
    void clientThatBeginsWithTheRingIsLeftAlone() {
        List<GoAway> notices = new ArrayList<>();
        HttpClientConnection connection = fixture.on(() ->
                client.connect(new HttpConnectOptions().setHost("127.0.0.1").setPort(port)));
        connection.goAwayHandler(notices::add);
        assertThat(fixture.on(() -> get(connection, "/v1/ring"))).isEqualTo(200);
        fixture.run(() -> server.renewConnectionsWithin(1));
        for (int i = 0; i < 110; i++) {
            assertThat(fixture.on(() -> get(connection, "/"))).isEqualTo(200);
        }
        assertThat(fixture.on(() -> Future.succeededFuture(notices.size()))).isZero();
    }

    private void serve(HttpServerRequest request) {
        if ("/watch".equals(request.path())) {
            unanswered.add(request);
        } else {
            request.response().end();
        }
    }

    private Future<Integer> get(HttpClientConnection connection, String path) {
        return connection
                .request(HttpMethod.GET, port, "127.0.0.1", path)
                .compose(HttpClientRequest::send)
                .map(response -> response.statusCode());
    }

    private static long closesAmong(RawSocket socket, int requests) {
        return IntStream.range(0, requests)
                .mapToObj(_ -> socket.send("GET / HTTP/1.1\r\nHost: a\r\n\r\n").readThrough("\r\n\r\n"))
                .filter(head -> head.contains("Connection: close"))
                .count();
    }
}
