package dev.kvorum.server.web;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.server.door.DoorFixture;
import dev.kvorum.server.door.LoggedLines;
import dev.kvorum.server.door.RawSocket;
import dev.kvorum.server.memory.Budget;
import dev.kvorum.server.metrics.RequestMeter;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("reads the log lines of Netty in this JVM")
class WebServerIT {

    private static final String GET = "GET / HTTP/1.1\r\nHost: x\r\n\r\n";

    /** More than the kernel's buffers of a connection hold. */
    private static final int LARGE_BYTES = 12 << 20;

    private final LoggedLines netty = new LoggedLines("io.netty.channel");
    private final DoorFixture fixture = new DoorFixture();
    private final Budget budget = Budget.of(24 << 20, 24 << 20);
    private final List<HttpServerRequest> unanswered = new ArrayList<>();

    @AfterEach
    void close() {
        netty.close();
        fixture.close();
    }

    @Test
    void aResetWhilePipelinedRequestsWaitClosesTheConnectionWithoutAWarning() throws IOException {
        var door = new WebServer.Door(fixture.node.access().visitors("http"), (request, _) -> unanswered.add(request));
        var server = new WebServer(fixture.vertx, DoorFixture.doors(), budget, RequestMeter.unseen(), door);
        int port = fixture.on(() -> server.listen("127.0.0.1", 0));
        try (Socket client = new Socket(InetAddress.getLoopbackAddress(), port)) {
            client.getOutputStream().write(GET.repeat(3).getBytes(StandardCharsets.US_ASCII));
            fixture.waitUntil("the first request has arrived", () -> unanswered.size() == 1);
            client.setSoLinger(true, 0); // closing then sends a reset
        }
        fixture.waitUntil(
                "the connection's memory is free", () -> budget.clients().usedBytes() == 0);
        assertThat(netty.all()).isEmpty();
    }

    @Test
    void aServerThatClosesLetsASlowClientReadItsAnswer() {
        assertThat(bytesReadAfter(server -> fixture.run(() -> server.close(60_000))))
                .isEqualTo(LARGE_BYTES);
    }

    @Test
    void aServerThatClosesWaitsForAStalledClientOnlyForTheGraceTime() {
        assertThat(bytesReadAfter(server -> fixture.on(() -> server.close(100).map("closed"))))
                .isLessThan(LARGE_BYTES);
    }

    /** How much of a large answer a client gets that reads it only after the closing. */
    private int bytesReadAfter(Consumer<WebServer> closing) {
        var door = new WebServer.Door(
                fixture.node.access().visitors("http"),
                (request, _) -> request.response().end("v".repeat(LARGE_BYTES)));
        var server = new WebServer(fixture.vertx, DoorFixture.doors(), budget, RequestMeter.unseen(), door);
        try (RawSocket socket = new RawSocket(fixture.on(() -> server.listen("127.0.0.1", 0)))) {
            socket.send(GET).readThrough("\r\n\r\n");
            closing.accept(server);
            fixture.on(() -> fixture.vertx.timer(50));
            return socket.readAll().length();
        }
    }
}
