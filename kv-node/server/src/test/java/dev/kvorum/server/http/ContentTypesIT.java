package dev.kvorum.server.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.request.Condition;
import dev.kvorum.core.request.Expiry;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Kind;
import dev.kvorum.server.door.RawSocket;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that no content type can break the answer that carries it. */
class ContentTypesIT extends HttpTalk {

    private static final String KEYS = "/v1/buckets/default/keys/";
    private static final List<String> UNFIT = List.of("a\u0001b", "a\r\nSet-Cookie: b", "a\r\n b", "a\0", "a\u007f");

    /** The frame RST_STREAM for the first stream, with PROTOCOL_ERROR. */
    private static final String RESET = "\0\0\4\3\0\0\0\0\1\0\0\0\1";

    @Test
    void controlCharactersAreRefusedOverHttp2() {
        for (String type : UNFIT) {
            try (RawSocket socket = new RawSocket(port)) {
                assertThat(socket.send(beginPutOverHttp2(type, false)).readThrough(RESET))
                        .endsWith(RESET);
            }
        }
        assertThat(get(KEYS + "k").statusCode()).isEqualTo(404);
    }

    @Test
    void storedControlCharactersAreAnsweredAsOctets() {
        for (int place = 0; place < UNFIT.size(); place++) {
            String key = "k" + place;
            store(key, UNFIT.get(place));
            HttpResponse<String> alone = get(KEYS + key);
            assertThat(alone.body()).isEqualTo("v");
            assertThat(header(alone, "Content-Type")).isEqualTo("application/octet-stream");
            store(key, "text/plain");
            assertThat(get(KEYS + key).body()).contains("\r\nContent-Type: application/octet-stream\r\nContent-Length");
            assertThat(get(KEYS + key, "Accept", "application/json").body())
                    .contains("{\"contentType\":\"application/octet-stream\",\"value\":\"v\"}");
        }
    }

    @Test
    void tabsAndHighBytesComeBackAsTheyWereSent() {
        String type = "text/plain;\tname=\u00c3\u00a9";
        String get = "GET " + KEYS + "k HTTP/1.1\r\nHost: x\r\n\r\n";
        try (RawSocket socket = new RawSocket(port)) {
            socket.send("PUT " + KEYS + "k HTTP/1.1\r\nHost: x\r\nContent-Type: " + type + "\r\n\r\n");
            assertThat(socket.readThrough("\r\n\r\n")).startsWith("HTTP/1.1 201 ");
            assertThat(socket.send(get).readThrough("\r\n\r\n")).contains(": " + type + "\r\n");
            store("k", "text/plain");
            assertThat(socket.send(get).readThrough("--\r\n")).contains("Content-Type: " + type + "\r\n");
        }
    }

    private void store(String key, String type) {
        var put = new Operation.Put(Kind.BYTES, type, "v".getBytes(UTF_8), Expiry.NEVER, Condition.NONE);
        fixture.run(() -> fixture.requests.putConcurrently(new Key(0, key.getBytes(UTF_8)), put));
    }
}
