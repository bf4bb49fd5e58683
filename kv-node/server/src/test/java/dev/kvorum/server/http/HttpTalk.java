package dev.kvorum.server.http;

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
        return fixture.listen(fixture.httpDoor(DoorFixture.config(variables).doors(), fixture.requests));
    }

    @AfterEach
    void close() {
        client.close();
        fixture.close();
    }

    int status(String method, String path, String body) {
        return send(method, path, body).statusCode();
    }

    HttpResponse<String> get(String path, String... headers) {
        return send("GET", path, "", headers);
    }

    HttpResponse<String> send(String method, String path, String body, String... headers) {
        return client.send(request(method, path, body, headers));
    }

    HttpRequest request(String method, String path, String body, String... headers) {
        return Http.request(method, "http://127.0.0.1:" + port + path, body, headers);
    }

    static String header(HttpResponse<?> answer, String name) {
        return answer.headers().firstValue(name).orElse("");
    }

    /** The preface, empty settings, and the headers of a request, which are not checked as a library would. */
    static String beginPutOverHttp2(String type, boolean hasBody) {
        String headers = field(":method", "PUT")
                + field(":scheme", "http")
                + field(":authority", "x")
                + field(":path", "/v1/buckets/default/keys/k")
                + field("content-type", type);
        return "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" + "\0\0\0\4\0\0\0\0\0" + "\0\0" + (char) headers.length()
                + (hasBody ? "\1\4" : "\1\5") + "\0\0\0\1" + headers;
    }

    /** A literal header field of HPACK. */
    private static String field(String name, String value) {
        return "\0" + (char) name.length() + name + (char) value.length() + value;
    }
}
