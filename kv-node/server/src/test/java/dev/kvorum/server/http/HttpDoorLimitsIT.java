package dev.kvorum.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.server.door.DoorFixture;
import dev.kvorum.server.door.RawSocket;
import io.vertx.core.Future;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the HTTP API with too many clients, oversized requests, and requests during its shutdown. */
class HttpDoorLimitsIT extends HttpTalk {

    /** Frames of HTTP/2. The second resets stream 1. */
    private static final String PING = "\0\0\b\6\0\0\0\0\0pingpong";

    private static final String CANCEL = "\0\0\4\3\0\0\0\0\1\0\0\0\b";
    private static final String GET = "GET /v1/buckets/default/keys/k HTTP/1.1\r\nHost: x\r\n\r\n";

    @Test
    void oneConnectionTooManyIsTurnedAway() {
        int narrow = opened(Map.of("KVORUM_CONNECTIONS", "1"));
        try (RawSocket first = new RawSocket(narrow)) {
            assertThat(first.send(GET).readThrough("}")).startsWith("HTTP/1.1 404 ");
            try (RawSocket second = new RawSocket(narrow)) {
                assertThat(second.send(GET).readAll())
                        .startsWith("HTTP/1.1 503 ")
                        .contains("\"code\":\"overloaded\"")
                        .contains("1 connections are open; try another node");
            }
            assertThat(first.send(GET).readThrough("}")).startsWith("HTTP/1.1 404 ");
        }
    }

    /**
     * While a process is paused, the kernel still accepts connections and requests for it. If the pause outlasts the
     * request timeout, the node must close such a connection, because its client may have given up.
     */
    @Test
    void aConnectionThatWaitedForLongerThanARequestMayTakeIsClosed() {
        int quick = opened(Map.of("KVORUM_REQUEST_TIMEOUT_MS", "1000"));
        try (RawSocket early = fixture.standStillDuring(() -> silentFor(quick, 1_200))) {
            assertThat(early.readUntilGone()).isTrue();
        }
        try (RawSocket later = new RawSocket(quick)) {
            assertThat(later.send(GET).readThrough("}")).startsWith("HTTP/1.1 404 ");
        }
    }

    private static RawSocket silentFor(int port, int ms) {
        RawSocket socket = new RawSocket(port).send(GET);
        assertThat(socket.isSilentFor(ms)).isTrue();
        return socket;
    }

    @ParameterizedTest
    @ValueSource(strings = {"G", "GET / HT", "GET / HTTP/1.1\r\nHost: x\r\n", "PRI * HTTP/2.0\r\n\r\nS"})
    void aFirstRequestThatStopsHalfWayIsAnsweredToo(String half) {
        int quick = opened(Map.of("KVORUM_HALF_REQUEST_TIMEOUT_MS", "200"));
        try (RawSocket socket = new RawSocket(quick)) {
            assertThat(socket.send(half).readAll())
                    .startsWith("HTTP/1.1 408 Request Timeout\r\nConnection: close\r\n")
                    .contains("\r\nContent-Type: application/problem+json\r\n")
                    .contains("\"code\":\"bad_request\"")
                    .contains("the request is not complete after 200 ms");
        }
    }

    @Test
    void framesOfHttp2AreNotTakenForHalfARequest() {
        int quick = opened(Map.of("KVORUM_HALF_REQUEST_TIMEOUT_MS", "500"));
        String settings = "\0\0\0\4\0\0\0\0\0";
        try (RawSocket socket = new RawSocket(quick)) {
            socket.send("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" + settings + PING).readThrough("pingpong");
            socket.send(PING).readThrough("pingpong");
            assertThat(socket.isSilentFor(1_200)).isTrue();
        }
    }

    @Test
    void anUploadThatItsClientCancelsDoesNotEndTheConnection() {
        int quick = opened(Map.of("KVORUM_HALF_REQUEST_TIMEOUT_MS", "500"));
        try (RawSocket socket = new RawSocket(quick)) {
            socket.send(beginPutOverHttp2("text/plain", true) + CANCEL + PING).readThrough("pingpong");
            socket.send(PING).readThrough("pingpong");
            assertThat(socket.isSilentFor(1_200)).isTrue();
        }
    }

    @Test
    void aConnectionWhoseLastRequestWasCancelledIsClosedWhenIdle() {
        int quick = opened(Map.of("KVORUM_IDLE_TIMEOUT_MS", "500"));
        try (RawSocket socket = new RawSocket(quick)) {
            socket.send(beginPutOverHttp2("text/plain", true) + CANCEL + PING);
            assertThat(socket.readAll()).contains("pingpong");
        }
    }

    @Test
    void aClientOfHttp2MaySendOnlyALittleAhead() {
        String streamWindow = "\0\4\0";
        String windowUpdate = "\0\0\4\b\0\0\0\0\0";
        try (RawSocket socket = new RawSocket(port)) {
            assertThat(socket.send(beginPutOverHttp2("text/plain", true) + PING).readThrough("pingpong"))
                    .endsWith("pingpong")
                    .doesNotContain(windowUpdate, streamWindow + "\20");
        }
    }

    @Test
    void bytesThatTrickleInBuyNoMoreTime() throws Exception {
        int quick = opened(Map.of("KVORUM_HALF_REQUEST_TIMEOUT_MS", "400"));
        try (RawSocket socket = new RawSocket(quick)) {
            long startNs = System.nanoTime();
            socket.send("GET / HTTP/1.1\r\n");
            Thread drip = Thread.ofVirtual().start(() -> sendForEver(socket, "X-Drip: 1\r\n", 100));
            assertThat(socket.readThrough("}")).startsWith("HTTP/1.1 408 ");
            assertThat(socket.readUntilGone()).isTrue();
            assertThat((System.nanoTime() - startNs) / 1_000_000).isBetween(400L, 2_500L);
            drip.join(5_000);
        }
    }

    @Test
    void aConnectionThatHasNotAskedYetMayWaitForAsLongAsAnIdleOne() {
        int quick = opened(Map.of("KVORUM_HALF_REQUEST_TIMEOUT_MS", "200", "KVORUM_IDLE_TIMEOUT_MS", "1500"));
        try (RawSocket socket = new RawSocket(quick)) {
            assertThat(socket.isSilentFor(800)).isTrue();
        }
        try (RawSocket socket = new RawSocket(quick)) {
            assertThat(socket.readAll()).isEmpty();
        }
    }

    @Test
    void connectionsBeyondTheLimitThatAskForNothingDoNotTurnOthersAway() {
        int narrow = opened(Map.of("KVORUM_CONNECTIONS", "1", "KVORUM_HALF_REQUEST_TIMEOUT_MS", "1000"));
        try (RawSocket first = new RawSocket(narrow)) {
            assertThat(first.send(GET).readThrough("}")).startsWith("HTTP/1.1 404 ");
            try (RawSocket second = new RawSocket(narrow)) {
                assertThat(first.send(GET).readThrough("}")).startsWith("HTTP/1.1 404 ");
                assertThat(second.readAll()).startsWith("HTTP/1.1 408 ");
            }
        }
    }

    @Test
    void aBodyWithoutEndIsCutOff() {
        try (RawSocket socket = new RawSocket(port)) {
            socket.send("PUT /v1/buckets/default/keys/k HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\n");
            String chunk = "10000\r\n" + "v".repeat(65_536) + "\r\n";
            Thread.ofVirtual().start(() -> sendForEver(socket, chunk, 0));
            assertThat(socket.readThrough("}")).startsWith("HTTP/1.1 413 ");
            assertThat(socket.readUntilGone()).isTrue();
        }
    }

    @Test
    void aDoorThatClosesAnswersWhatItWasAsked() {
        HttpDoor door = fixture.httpDoor(DoorFixture.doors(), fixture.requests);
        int closingPort = fixture.listen(door);
        fixture.run(fixture.requests::hold);
        try (RawSocket socket = new RawSocket(closingPort)) {
            socket.send(GET);
            fixture.waitUntilHeld(1);
            Future<?>[] closing = new Future<?>[1];
            fixture.run(() -> closing[0] = door.close(10_000));
            fixture.run(fixture.requests::release);
            assertThat(socket.readThrough("}")).startsWith("HTTP/1.1 404 ");
            fixture.on(() -> closing[0].map("closed"));
        }
    }

    private static void sendForEver(RawSocket socket, String chunk, int pauseMs) {
        try {
            while (true) {
                socket.send(chunk);
                LockSupport.parkNanos(pauseMs * 1_000_000L);
            }
        } catch (RuntimeException cutOff) {
            // Expected once the connection is closed. The test checks the server's response on another thread.
        }
    }
}
