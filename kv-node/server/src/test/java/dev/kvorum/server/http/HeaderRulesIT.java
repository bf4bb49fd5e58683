package dev.kvorum.server.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kvorum.server.door.RawSocket;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the headers that change what a request means: each is refused where ignoring it would do harm. */
class HeaderRulesIT extends HttpTalk {

    private static final String KEY = "/v1/buckets/default/keys/k";
    private static final String PLAIN = "{\"key\":\"k\",\"value\":1}";

    @Test
    void aPartOfAValueDoesNotReplaceIt() {
        assertThat(put("Content-Range", "bytes 0-4/5")).isEqualTo(201);
        for (String part : new String[] {"bytes 0-4/10", "bytes 5-9/10", "bytes 0-4/*", "bytes 0-9/10"}) {
            assertThat(put("Content-Range", part)).as(part).isEqualTo(400);
        }
    }

    @Test
    void aTagOfAnotherServerMatchesNothing() {
        assertThat(put("If-Match", "\"word\"")).isEqualTo(412);
        String etag = header(send("PUT", KEY, "v"), "ETag");
        for (String tags : new String[] {"\"word\"", "\"\"", "W/\"a,b\", \"c\""}) {
            assertThat(put("If-Match", tags)).as(tags).isEqualTo(412);
        }
        assertThat(put("If-Match", etag + " word")).isEqualTo(400);
        assertThat(put("If-Match", "\"a,b\", " + etag)).isEqualTo(204);
    }

    @Test
    void aRequestNamesOneHost() {
        assertThat(raw("GET /v1/buckets HTTP/1.1\r\nHost: a\r\nHost: b\r\n\r\n"))
                .isEqualTo("HTTP/1.1 400");
        assertThat(raw("GET /v1/buckets HTTP/1.1\r\nHost: a\r\nHost: a\r\n\r\n"))
                .isEqualTo("HTTP/1.1 200");
    }

    @Test
    void aBodyInAnUnknownCodingIsNotStored() {
        String put = "PUT " + KEY + " HTTP/1.1\r\nHost: a\r\nTransfer-Encoding: %s\r\n\r\n1\r\nv\r\n0\r\n\r\n";
        assertThat(raw(put.formatted("gzip, chunked"))).isEqualTo("HTTP/1.1 501");
        assertThat(raw(put.formatted("gzip\r\nTransfer-Encoding: chunked"))).isEqualTo("HTTP/1.1 501");
        assertThat(raw(put.formatted("Chunked"))).isEqualTo("HTTP/1.1 201");
    }

    @Test
    void headWorksWhereverGetDoes() {
        assertThat(status("PUT", KEY, "v")).isEqualTo(201);
        assertThat(status("HEAD", "/v1/buckets/default/keys", "")).isEqualTo(200);
        assertThat(status("HEAD", "/api/v1/getValue?key=k", "")).isEqualTo(200);
        assertThat(status("GE", "/v1/buckets", "")).isEqualTo(405);
    }

    @Test
    void aWebPageOfAnotherOriginCannotWriteUnasked() {
        String other = "https://pages.example";
        assertThat(post("Origin", other, "Content-Type", "text/plain")).isEqualTo(403);
        assertThat(post("Origin", other, "Content-Type", "text/plain; a=+json")).isEqualTo(403);
        assertThat(post("Origin", "null")).isEqualTo(403);
        assertThat(get(KEY).statusCode()).isEqualTo(404);
        assertThat(post("Origin", other, "Content-Type", "application/json; charset=utf-8"))
                .isEqualTo(200);
        assertThat(post("Origin", other, "Sec-Fetch-Site", "same-origin")).isEqualTo(200);
        assertThat(post("Origin", "http://127.0.0.1:" + port)).isEqualTo(200);
        assertThat(post("Content-Type", "text/plain")).isEqualTo(200);
    }

    @Test
    void aSettingAllowsOtherOrigins() {
        int listed = opened(Map.of("KVORUM_ALLOWED_ORIGINS", "http://[::1]:3000, https://Pages.example:443/"));
        assertThat(postFrom("https://pages.example", listed)).isEqualTo(200);
        assertThat(postFrom("http://[::1]:3000", listed)).isEqualTo(200);
        for (String other : List.of("http://pages.example", "https://pages.example.org", "http://[::1]", "null")) {
            assertThat(postFrom(other, listed)).as(other).isEqualTo(403);
        }
        assertThat(postFrom("null", opened(Map.of("KVORUM_ALLOWED_ORIGINS", "*"))))
                .isEqualTo(200);
        for (String wrong : List.of("pages.example", "https://*.example", "https://pages.example/app")) {
            assertThatThrownBy(() -> opened(Map.of("KVORUM_ALLOWED_ORIGINS", wrong)))
                    .hasMessageContaining("allowedOrigins has");
        }
    }

    private int postFrom(String origin, int at) {
        return client.send("POST", "http://127.0.0.1:" + at + "/api/v1/put", PLAIN, "Origin", origin)
                .statusCode();
    }

    private int put(String... headers) {
        return send("PUT", KEY, "hello", headers).statusCode();
    }

    private int post(String... headers) {
        return send("POST", "/api/v1/put", PLAIN, headers).statusCode();
    }

    private String raw(String request) {
        try (RawSocket socket = new RawSocket(port)) {
            return socket.send(request).read("HTTP/1.1 200".length());
        }
    }
}
