package dev.kvorum.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kvorum.e2e.ground.Ability;
import dev.kvorum.e2e.ground.Ground;
import dev.kvorum.e2e.ground.Grounds;
import dev.kvorum.e2e.ground.Needs;
import dev.kvorum.testkit.Http;
import dev.kvorum.testkit.RedisTalk;
import dev.kvorum.testkit.Shell;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the two client protocols, HTTP and Redis (RESP), at every node, with valid and invalid requests. */
class DoorsE2E {

    private static final String KEYS = "/v1/buckets/default/keys/";
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final List<String> hosts = Grounds.shared().addresses("demo");
    private final Http http = Http.within(TIMEOUT, TIMEOUT);

    @Test
    void everyNodeAnswersForEveryKey() throws Exception {
        for (String writer : hosts) {
            for (String reader : hosts) {
                String key = "any-" + writer + "-" + reader;
                assertThat(send(writer, "PUT", KEYS + key, "v-" + key).statusCode())
                        .isEqualTo(201);
                assertThat(send(reader, "GET", KEYS + key, "").body()).isEqualTo("v-" + key);
                try (RedisTalk resp = new RedisTalk(reader, TIMEOUT)) {
                    assertThat(resp.call("GET", key)).isEqualTo("v-" + key);
                    assertThat(resp.call("DEL", key)).isEqualTo("1");
                }
                assertThat(send(writer, "GET", KEYS + key, "").statusCode()).isEqualTo(404);
            }
        }
    }

    @Test
    void theContextOfAnAnswerLetsOneReplaceWhatItShowed() throws Exception {
        send(hosts.get(0), "PUT", KEYS + "ctx", "one");
        HttpResponse<String> seen = send(hosts.get(1), "GET", KEYS + "ctx", "");
        String context = seen.headers().firstValue("Kvorum-Context").orElseThrow();

        HttpResponse<String> written = send(hosts.get(2), "PUT", KEYS + "ctx", "two", "Kvorum-Context", context);

        assertThat(written.statusCode()).isEqualTo(204);
        assertThat(send(hosts.get(0), "GET", KEYS + "ctx", "").body()).isEqualTo("two");
    }

    @Test
    void twoWritesUnderOneContextLeaveTwoSiblings() throws Exception {
        send(hosts.get(0), "DELETE", KEYS + "twins", "");
        String context = send(hosts.get(0), "GET", KEYS + "twins", "")
                .headers()
                .firstValue("Kvorum-Context")
                .orElseThrow();
        for (String value : List.of("left", "right")) {
            send(hosts.get(0), "PUT", KEYS + "twins", value, "Kvorum-Context", context);
        }

        HttpResponse<String> both = send(hosts.get(1), "GET", KEYS + "twins", "");

        assertThat(both.statusCode()).isEqualTo(300);
        assertThat(both.body()).contains("left", "right");
    }

    @Test
    void thePlainApiKeepsJsonAsItWas() throws Exception {
        String value = "{\"total\":90071992547409931,\"tags\":[\"a\",1.5,null]}";
        String body = "{\"key\":\"plain\",\"value\":" + value + "}";
        HttpResponse<String> put = send(hosts.get(0), "POST", "/api/v1/put", body, "Content-Type", "application/json");
        assertThat(put.statusCode()).as(put.body()).isEqualTo(200);

        HttpResponse<String> got = send(hosts.get(1), "GET", "/api/v1/getValue?key=plain", "");

        assertThat(Ground.json(got.body()).get("value")).isEqualTo(Ground.json(value));
    }

    @Test
    void aPairAboveTheLimitIsRefusedAtBothDoors() throws Exception {
        String key = "k".repeat(41);
        HttpResponse<String> http413 = send(hosts.get(0), "PUT", KEYS + key, "v".repeat(10_200));
        assertThat(http413.statusCode()).isEqualTo(413);
        assertThat(Ground.json(http413.body()).get("code").asText()).isEqualTo("value_too_large");
        try (RedisTalk resp = new RedisTalk(hosts.get(0), TIMEOUT)) {
            assertThatThrownBy(() -> resp.call("SET", key, "v".repeat(10_200)))
                    .isInstanceOf(RedisTalk.ErrorReply.class)
                    .hasMessageStartingWith("ERR");
            assertThat(resp.call("SET", key, "v".repeat(10_199))).isEqualTo("OK");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            GET    | /v1/buckets/default/keys/k?r=7        | 400 | bad_request     | r
            GET    | /v1/buckets/default/keys/k?rr=1       | 400 | bad_request     | rr
            GET    | /v1/buckets/default/keys/k?timeout=x  | 400 | bad_request     | timeout
            PUT    | /v1/buckets/default/keys/k?w=none     | 400 | bad_request     | w
            PUT    | /v1/buckets/default/keys/k?durability=ram | 400 | bad_request | durability
            PUT    | /v1/buckets/default/keys/k?zones=0    | 400 | bad_request     | zones
            GET    | /v1/buckets/nosuch/keys/k             | 404 | bucket_unknown  | nosuch
            GET    | /v1/buckets/default/keys/absent-key   | 404 | not_found       | no value
            GET    | /v1/buckets/default/keys/%ZZ          | 400 | bad_request     | key
            PUT    | /v1/buckets/default/keys/             | 400 | bad_request     | key
            GET    | /api/v1/getValue                      | 400 | bad_request     | key
            """)
    void aBadRequestIsToldWhatIsWrong(String method, String path, int status, String code, String named)
            throws Exception {
        String answer = rawTo(
                hosts.get(0),
                8080,
                method + " " + path + " HTTP/1.1\r\nHost: x\r\nContent-Length: 0\r\nConnection: close\r\n\r\n");

        assertThat(answer).startsWith("HTTP/1.1 " + status);
        JsonNode problem = Ground.json(answer.substring(answer.indexOf("\r\n\r\n") + 4));
        assertThat(problem.get("code").asText()).isEqualTo(code);
        assertThat(problem.get("detail").asText()).contains(named);
    }

    @ParameterizedTest
    @CsvSource({"Kvorum-Context,not~a~token", "Kvorum-TTL,soon", "Kvorum-Colour,blue"})
    void aBadHeaderIsNamed(String header, String value) throws Exception {
        HttpResponse<String> answer = send(hosts.get(0), "PUT", KEYS + "k", "v", header, value);

        assertThat(answer.statusCode()).isEqualTo(400);
        assertThat(Ground.json(answer.body()).get("detail").asText()).containsIgnoringCase(header);
    }

    @Test
    void theSingleEndpointIsOneNodeWithAllKeysWhicheverNodeAnswers() throws Exception {
        List<String> keys =
                IntStream.range(0, 30).mapToObj(key -> "single:" + key).toList();
        for (String key : keys) {
            assertThat(atEndpoint(0, "SET " + key + " v")).startsWith("+OK");
        }
        String id = atEndpoint(0, "CLUSTER MYID").lines().toList().get(1);
        for (int node = 0; node < hosts.size(); node++) {
            assertThat(atEndpoint(node, "CLUSTER SLOTS"))
                    .startsWith("*1\r\n*3\r\n:0\r\n:16383\r\n")
                    .contains(id);
        }
        assertThat(scanAtEveryNodeInTurn()).hasSameElementsAs(keys);
    }

    private List<String> scanAtEveryNodeInTurn() throws IOException {
        List<String> met = new ArrayList<>();
        String cursor = "0";
        for (int call = 0; call == 0 || !cursor.equals("0"); call++) {
            List<String> lines = atEndpoint(call, "SCAN " + cursor + " MATCH single:*")
                    .lines()
                    .toList();
            assertThat(lines).startsWith("*2");
            cursor = lines.get(2);
            lines.stream().filter(line -> line.startsWith("single:")).forEach(met::add);
        }
        return met;
    }

    private String atEndpoint(int turn, String command) throws IOException {
        return rawTo(hosts.get(turn % hosts.size()), 6380, command + "\r\nQUIT\r\n");
    }

    @Test
    void malformedRespIsAnsweredAndClosed() throws Exception {
        String answer = rawTo(hosts.get(0), RedisTalk.PORT, "*2\r\n$3\r\nGET\r\n$x\r\n");

        assertThat(answer).startsWith("-ERR Protocol error");
        assertThat(rawTo(hosts.get(0), RedisTalk.PORT, "*1\r\n$4\r\nQUIT\r\n")).startsWith("+OK");
    }

    @Test
    @Needs(Ability.POD_NETWORK)
    void redisBenchmarkRunsClean() {
        Assumptions.assumeTrue(Shell.has("redis-benchmark"), "redis-benchmark is not installed (redis-tools)");
        String host = hosts.get(0);

        Shell.Result alone = Shell.run(
                "redis-benchmark", "-h", host, "-t", "set,get", "-P", "16", "-n", "100000", "-r", "100000", "-q");
        Shell.Result cluster = Shell.run(
                "redis-benchmark", "--cluster", "-h", host, "-t", "set,get", "-n", "50000", "-r", "100000", "-q");

        assertThat(alone.code()).as(alone.both()).isZero();
        assertThat(alone.both()).doesNotContainIgnoringCase("error");
        assertThat(cluster.code()).as(cluster.both()).isZero();
        assertThat(cluster.both()).doesNotContainIgnoringCase("error");
    }

    private HttpResponse<String> send(String host, String method, String path, String body, String... headers) {
        return http.send(method, "http://" + host + ":8080" + path, body, headers);
    }

    private static String rawTo(String host, int port, String bytes) throws IOException {
        try (var socket = new java.net.Socket(host, port)) {
            socket.setSoTimeout((int) TIMEOUT.toMillis());
            socket.getOutputStream().write(bytes.getBytes(java.nio.charset.StandardCharsets.ISO_8859_1));
            return new String(socket.getInputStream().readAllBytes(), java.nio.charset.StandardCharsets.UTF_8);
        }
    }
}
