package dev.kvorum.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.api.BugDetectors;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.Level;
import dev.kvorum.server.door.LoggedLines;
import dev.kvorum.server.door.RespText;
import dev.kvorum.server.json.JsonDocument;
import dev.kvorum.server.node.Wire.Answer;
import dev.kvorum.server.node.Wire.Request;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A real node that is a cluster by itself, and the checks that all its doors agree on a key. */
final class FuzzedNode {

    static final String KEYS = "/v1/buckets/default/keys";

    final Wire wire;
    private final LoopbackNodes nodes;
    private final LoggedLines log = new LoggedLines();

    FuzzedNode() throws Exception {
        Map<String, String> patient = Map.of("KVORUM_REQUEST_TIMEOUT_MS", "50000", "KVORUM_LOOPS", "2");
        nodes = LoopbackNodes.oneInChildJvm(Files.createTempDirectory("fuzzed-node"), patient);
        // Jazzer reports every connection that its target opens, unless it is told which are meant.
        String own = nodes.host(0);
        var _ = BugDetectors.allowNetworkConnections((host, port) -> host.equals(own));
        nodes.shards = 8;
        nodes.foundAll(nodes.document("fuzzed", Level.QUORUM, Durability.OS));
        nodes.awaitFirstHomes();
        wire = new Wire(nodes.host(0));
    }

    static String path(String key) {
        return KEYS + "/" + percent(key);
    }

    void checkSet(String key, String value) throws Exception {
        String reply = wire.resp(List.of("SET", key, value));
        assertThat(reply).matches("\\+OK\r\n|-ERR .*\r\n");
        checkAndDelete(key, reply.startsWith("+") ? value : null);
    }

    /** On HTTP/1.1 a line end in a header would begin another header or request, so such a request goes over HTTP/2. */
    void checkPutOverHttp1(String key, Request put) throws Exception {
        boolean hasLineEnd =
                put.headers().stream().anyMatch(header -> header.getValue().contains("\n"));
        checkPut(key, put, hasLineEnd ? wire.http2(put) : wire.http1(put));
    }

    void checkPut(String key, Request put, Answer answer) throws Exception {
        checkAndDelete(key, served(answer).status() / 100 == 2 && !expires(put) ? put.body() : null);
    }

    private static boolean expires(Request put) {
        return put.headers().stream().anyMatch(header -> header.getKey().equals("kvorum-ttl"));
    }

    void checkPlainPut(String otherKey, String body) throws Exception {
        Answer answer = served(wire.http1(new Request("POST", "/api/v1/put", List.of(), body)));
        assertIsJson(answer.body());
        if (answer.status() != 200) {
            checkAndDelete(otherKey, null);
            return;
        }
        Map<String, byte[]> fields = JsonDocument.slices(Wire.bytes(body));
        String key = Objects.requireNonNull(JsonDocument.text(Objects.requireNonNull(fields.get("key"))));
        checkAndDelete(
                latin(key), new String(Objects.requireNonNull(fields.get("value")), StandardCharsets.ISO_8859_1));
    }

    /** Runs any command on a key that holds a number, and deletes the keys that its other words may have written. */
    void checkCommand(String key, String name, List<String> more) throws Exception {
        wire.resp(List.of("SET", key, "1"));
        List<String> words = new ArrayList<>(List.of(name, key));
        words.addAll(more);
        assertThat(wire.respAndEndSending(words)).matches("(?s)[-+:$*%].*\r\n");
        checkAndDelete(key, null);
        for (String other : more) {
            wire.resp(List.of("DEL", other));
        }
    }

    /** Writes twice with the same context, and asks for both forms of the answer with siblings. */
    void checkSiblings(String key, Request put) throws Exception {
        String context = served(wire.http2(Request.get(put.path()))).headers().getOrDefault("kvorum-context", "");
        List<Map.Entry<String, String>> headers = new ArrayList<>(List.of(Map.entry("kvorum-context", context)));
        served(wire.http2(new Request("PUT", put.path(), headers, "another value")));
        headers.addAll(put.headers());
        boolean isStored = served(wire.http2(new Request("PUT", put.path(), headers, put.body())))
                        .status()
                == 204;
        var accept = List.of(Map.entry("accept", "application/json"));
        Answer both = served(wire.http1(new Request("GET", put.path(), accept, "")));
        if (isStored && !expires(put)) {
            assertThat(both.status()).isEqualTo(300);
            assertThat(wire.http2(Request.get(put.path())).body()).contains("\r\n\r\n" + put.body() + "\r\n--");
            assertIsJson(both.body());
        }
        checkAndDelete(key, null);
    }

    /** Sends any path and headers while the key has a value. The request may choose a timeout that is too short. */
    void checkGet(String key, Request get) throws Exception {
        wire.resp(List.of("SET", key, "v"));
        Answer answer = wire.http2(get);
        if (!get.path().contains("ms")) {
            served(answer);
        }
        checkAndDelete(key, "v");
    }

    /** Checks that the node has not answered with an error of its own. */
    private static Answer served(Answer answer) {
        assertThat(answer.status()).as("%s", answer).isLessThan(500);
        return answer;
    }

    /**
     * Reads the key through every door, and then deletes it.
     *
     * @param written the value that a write has been acknowledged for; null if the key may have any value or none
     */
    private void checkAndDelete(String key, @Nullable String written) throws Exception {
        if (!key.isEmpty() && key.length() <= Key.MAX_BYTES) {
            Answer first = served(wire.http1(Request.get(path(key))));
            if (written != null) {
                assertThat(first.body()).isEqualTo(written);
                assertThat(first.status()).isEqualTo(200);
            }
            compareDoors(key, first);
            assertThat(wire.resp(List.of("DEL", key))).matches(":[01]\r\n");
        }
        assertThat(log.has("internal error while serving"))
                .as("a door has thrown")
                .isFalse();
        assertThat(log.has("exiting")).as("a machine has thrown").isFalse();
    }

    private void compareDoors(String key, Answer first) throws Exception {
        Answer second = served(wire.http2(Request.get(path(key))));
        String resp = wire.resp(List.of("GET", key));
        Answer plain = served(wire.http1(Request.get("/api/v1/getValue?key=" + percent(key))));
        List<String> listed = scan(key);
        assertIsJson(plain.body());
        // A value may expire at any moment. If it is there at the end, every door must have seen it.
        if (first.status() == 200 && wire.resp(List.of("EXISTS", key)).equals(":1\r\n")) {
            assertThat(second.body()).isEqualTo(first.body());
            assertThat(second.headers().get("content-type"))
                    .isEqualTo(first.headers().get("content-type"));
            assertThat(resp).isEqualTo(RespText.bulk(first.body()));
            assertShows(plain, first.body());
            assertThat(listed).contains(key);
        }
    }

    /** The plain API shows JSON as it is, text as a string, and other bytes in Base64. */
    private static void assertShows(Answer plain, String value) {
        String body = plain.body();
        String json = latin(new String(JsonDocument.utf8(Wire.bytes(value)), StandardCharsets.UTF_8));
        if (!body.endsWith("\"value\":" + json + "}")) {
            Map<?, ?> fields = (Map<?, ?>) Objects.requireNonNull(JsonDocument.tree(Wire.bytes(body)));
            Object text = fields.get("value");
            assertThat(text == null ? decoded(fields.get("valueBase64")) : latin((String) text))
                    .isEqualTo(value);
        }
    }

    /** Follows the cursors, because a node that is slow ends a page before it has read all shards. */
    private List<String> scan(String prefix) throws Exception {
        String first = KEYS + "?limit=1000&prefix=" + percent(prefix);
        List<String> keys = new ArrayList<>();
        Object cursor = null;
        do {
            Answer page = served(wire.http2(Request.get(cursor == null ? first : first + "&cursor=" + cursor)));
            assertIsJson(page.body());
            Map<?, ?> fields = (Map<?, ?>) Objects.requireNonNull(JsonDocument.tree(Wire.bytes(page.body())));
            keys.addAll(listed(fields));
            cursor = fields.get("cursor");
        } while (cursor instanceof String);
        return keys;
    }

    private static List<String> listed(Map<?, ?> fields) {
        List<String> keys = new ArrayList<>();
        if (fields.get("keys") instanceof List<?> texts) {
            texts.forEach(text -> keys.add(latin((String) text)));
        }
        if (fields.get("keysBase64") instanceof List<?> others) {
            others.forEach(other -> keys.add(decoded(other)));
        }
        return keys;
    }

    private static void assertIsJson(String body) throws IOException {
        var text = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(Wire.bytes(body)));
        try (JsonParser parser = new JsonFactory().createParser(text.toString())) {
            assertThat(parser.nextToken()).isNotNull();
            assertThat(parser.skipChildren().nextToken()).isNull();
        }
    }

    private static String decoded(@Nullable Object base64) {
        return new String(Base64.getDecoder().decode(String.valueOf(base64)), StandardCharsets.ISO_8859_1);
    }

    /** The UTF-8 bytes of the text, one character for each. */
    private static String latin(String text) {
        return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }

    private static String percent(String key) {
        return HexFormat.of().withPrefix("%").formatHex(Wire.bytes(key));
    }

    void close() {
        log.close();
        nodes.close();
    }
}
