package dev.kvorum.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.server.door.DoorFixture;
import dev.kvorum.testkit.Http;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;

/**
 * The base class of the HTTP API's tests. It opens the API in front of a fake in-memory node, and has helpers to send
 * requests.
 */
class HttpTalk {

    final DoorFixture fixture = new DoorFixture();
    final Http client = new Http();
    final int port = opened(Map.of());

    int opened(Map<String, String> variables) {
        HttpDoor door = new HttpDoor(
                fixture.vertx,
                DoorFixture.config(variables).doors(),
                fixture.requests,
                fixture.node,
                fixture.metrics.meter("http"));
        return fixture.on(() -> door.listen("127.0.0.1", 0));
    }

    @AfterEach
    void close() {
        client.close();
        fixture.close();
    }

    static void assertProblem(HttpResponse<String> answer, int status, String code, String detail) {
        assertThat(answer.body()).contains("\"code\":\"" + code + "\"").contains("\"detail\":\"" + detail);
        assertThat(answer.statusCode()).isEqualTo(status);
        assertThat(header(answer, "Content-Type")).isEqualTo("application/problem+json");
    }

    int status(String method, String path, String body) {
        return send(client, request(method, path, body)).statusCode();
    }

    HttpResponse<String> get(String path, String... headers) {
        return send(client, request("GET", path, "", headers));
    }

    HttpRequest request(String method, String path, String body, String... headers) {
        return Http.request(method, "http://127.0.0.1:" + port + path, body, headers);
    }

    static HttpResponse<String> send(Http client, HttpRequest request) {
        return client.send(request);
    }

    static String header(HttpResponse<?> answer, String name) {
        return answer.headers().firstValue(name).orElse("");
    }
}
