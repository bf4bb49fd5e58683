package dev.kvorum.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.server.door.RawSocket;
import dev.kvorum.testkit.Http;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.Charset;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the node's HTTP API follows the HTTP and JSON standards. */
class HttpRulesIT extends HttpTalk {

    private static final String KEYS = "/v1/buckets/default/keys/";

    /**
     * By default, Java's HTTP client offers an upgrade to HTTP/2 in its first request. If that request also has {@code
     * Expect: 100-continue}, the server must send the 100 before any switch of protocol.
     */
    @Test
    void whoWaitsForContinueGetsThatBeforeAnyOtherProtocol() {
        try (Http own = Http.upgrading()) {
            HttpRequest put = HttpRequest.newBuilder(request("PUT", KEYS + "k", "hello"), (name, value) -> true)
                    .expectContinue(true)
                    .timeout(Duration.ofSeconds(5))
                    .build();
            assertThat(own.send(put).statusCode()).isEqualTo(201);
            assertThat(own.send(request("GET", KEYS + "k", "")).body()).isEqualTo("hello");
        }
        try (Http own = Http.upgrading()) {
            assertThat(own.send(request("GET", KEYS + "k", "")).version()).isEqualTo(HttpClient.Version.HTTP_2);
        }
    }

    @Test
    void aRequestThatComesByteByByteIsTheSame() {
        try (RawSocket socket = new RawSocket(port)) {
            for (char next : "PUT /v1/ring HTTP/1.1\r\nHost: x\r\nContent-Length: 0\r\n\r\n".toCharArray()) {
                socket.send(String.valueOf(next));
            }
            assertThat(socket.readThrough("\r\n")).startsWith("HTTP/1.1 405 ");
        }
    }

    @Test
    void whoHasShutTheSendingSideGetsTheAnswers() {
        String get = "GET " + KEYS + "k HTTP/1.1\r\nHost: x\r\n\r\n";
        fixture.run(fixture.requests::hold);
        try (RawSocket socket = new RawSocket(port)) {
            socket.send(get).endSending();
            fixture.waitUntilHeld(1);
            fixture.run(fixture.requests::release);
            assertThat(socket.readAll()).startsWith("HTTP/1.1 404 ").endsWith("}");
        }
        try (RawSocket socket = new RawSocket(port)) {
            assertThat(socket.send(get.repeat(3)).endSending().readAll().split("HTTP/1.1 404 ", -1))
                    .hasSize(4);
        }
        try (RawSocket socket = new RawSocket(port)) {
            assertThat(socket.endSending().readAll()).isEmpty();
        }
    }

    @Test
    void whoShutsTheSendingSideAfterASweepStillGetsTheAnswer() {
        int quick = opened(Map.of("KVORUM_HALF_REQUEST_TIMEOUT_MS", "200"));
        fixture.run(fixture.requests::hold);
        try (RawSocket socket = new RawSocket(quick);
                RawSocket swept = new RawSocket(quick)) {
            socket.send("GET " + KEYS + "k HTTP/1.1\r\nHost: x\r\n\r\n");
            fixture.waitUntilHeld(1);
            assertThat(swept.send("GET /").readAll()).startsWith("HTTP/1.1 408 ");
            socket.endSending();
            assertThat(socket.isSilentFor(100)).isTrue();
            fixture.run(fixture.requests::release);
            assertThat(socket.readAll()).startsWith("HTTP/1.1 404 ").endsWith("}");
        }
    }

    @Test
    void aRequestNamesItsHost() {
        try (RawSocket socket = new RawSocket(port)) {
            socket.send("GET /v1/buckets HTTP/1.1\r\n\r\n");
            assertThat(socket.readThrough("}")).startsWith("HTTP/1.1 400 ").contains("header Host is missing");
        }
        try (RawSocket socket = new RawSocket(port)) {
            socket.send("GET /v1/buckets HTTP/1.0\r\n\r\n");
            assertThat(socket.readThrough("\r\n")).isEqualTo("HTTP/1.0 200 OK\r\n");
        }
    }

    @Test
    void aWriteMayNameSeveralVersionsAndWeakenedOnes() {
        String first = etag("one");
        String second = etag("two");
        assertThat(putIfMatch(first)).isEqualTo(412);
        assertThat(putIfMatch(first + ", " + second)).isEqualTo(204);
        assertThat(putIfMatch(first + "," + second)).isEqualTo(412);
        assertThat(putIfMatch("W/" + etag("three"))).isEqualTo(204);
        String last = etag("four");
        assertThat(send("DELETE", KEYS + "k", "", "If-Match", second + ", " + last)
                        .statusCode())
                .isEqualTo(204);
        assertThat(putIfMatch(second + ", " + last)).isEqualTo(412);
    }

    private String etag(String value) {
        return header(send("PUT", KEYS + "k", value), "ETag");
    }

    private int putIfMatch(String tags) {
        return send("PUT", KEYS + "k", "v", "If-Match", tags).statusCode();
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE"})
    void jsonInOtherEncodingsIsKeptAndShownInsideJsonAsText(String encoding) {
        for (String mark : new String[] {"", "\uFEFF"}) {
            byte[] json = (mark + "{\"n\":\"é\"}").getBytes(Charset.forName(encoding));
            HttpRequest put = HttpRequest.newBuilder(
                            request("PUT", KEYS + "k", "", "Content-Type", "application/json"), (name, value) -> true)
                    .PUT(HttpRequest.BodyPublishers.ofByteArray(json))
                    .build();
            assertThat(client.send(put).statusCode()).isIn(201, 204);
            assertThat(get("/api/v1/getValue?key=k").body()).isEqualTo("{\"key\":\"k\",\"value\":{\"n\":\"é\"}}");
            byte[] plain = (mark + "{\"key\":\"p\",\"value\":[1,\"é\"]}").getBytes(Charset.forName(encoding));
            HttpRequest post = HttpRequest.newBuilder(request("POST", "/api/v1/put", ""), (name, value) -> true)
                    .POST(HttpRequest.BodyPublishers.ofByteArray(plain))
                    .build();
            HttpResponse<String> written = client.send(post);
            assertThat(written.body()).isEqualTo("{\"key\":\"p\",\"status\":\"ok\"}");
            assertThat(get("/api/v1/getValue?key=p").body()).isEqualTo("{\"key\":\"p\",\"value\":[1,\"é\"]}");
        }
    }

    @Test
    void anIncompleteOfferOfAnUpgradeIsIgnored() {
        try (RawSocket socket = new RawSocket(port)) {
            socket.send("GET " + KEYS + "k HTTP/1.1\r\nHost: x\r\nConnection: Upgrade\r\nUpgrade: h2c\r\n\r\n");
            assertThat(socket.readThrough("\r\n")).startsWith("HTTP/1.1 404 ");
        }
    }
}
