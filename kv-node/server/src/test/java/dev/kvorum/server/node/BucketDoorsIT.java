package dev.kvorum.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.ring.Bootstrap;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Level;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Both doors in front of both modes, on three real nodes whose default durability is {@code os}. */
@Timeout(60)
class BucketDoorsIT {

    private static final String ABORTED = "-EXECABORT Transaction discarded because of previous errors.";
    private static final String ID = "Idempotency-Key";

    @SuppressWarnings("NullAway.Init") // set before all tests
    private static LoopbackNodes nodes;

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final RedisTalk talk = connect(0);

    BucketDoorsIT() throws IOException {}

    @BeforeAll
    static void found(@TempDir Path directory) throws Exception {
        nodes = new LoopbackNodes(directory, Map.of("KVORUM_REQUEST_TIMEOUT_MS", "20000"));
        nodes.buckets.add(BucketSettings.led("led").withDatabase(0));
        nodes.buckets.add(BucketSettings.named("plain").withDatabase(3));
        Bootstrap usual = nodes.document("it");
        var weak = new Bootstrap(
                "it", 1, 16, 3, Level.ONE, Level.ONE, Durability.OS, usual.nodes(), usual.voters(), usual.buckets());
        for (int node = 0; node < 3; node++) {
            nodes.found(node, weak);
        }
        nodes.awaitLinked();
        nodes.awaitFirstHomes();
    }

    @AfterAll
    static void stop() {
        nodes.close();
    }

    @AfterEach
    void disconnect() throws IOException {
        talk.close();
        http.close();
    }

    @Test
    void databasesChooseBuckets() throws IOException {
        assertThat(ask("SET db a; SELECT 3; GET db; SET db b; SELECT 0; GET db; KV.BUCKET plain GET db"))
                .containsExactly("+OK", "+OK", "$-1", "+OK", "+OK", "$1 a", "$1 b");
        assertThat(send("GET", "led/keys/db", "").body()).isEqualTo("a");
        assertThat(last("SELECT 3; SELECT 4; CLIENT INFO")).contains(" db=3 ");
        assertThat(last("CONFIG GET databases")).endsWith(" 4");
    }

    @Test
    void compareAndSetHasOneWinnerAndARisingRevisionAtBothDoors() throws IOException {
        var first = send("PUT", "led/keys/cas", "a", "If-None-Match", "*", "Kvorum-Context", "ignored");
        String etag = header(first, "ETag");
        assertThat(header(first, "Kvorum-Durability")).isEqualTo("fsync");
        assertThat(header(first, "Kvorum-Replicas")).isIn("2", "3");
        assertThat(last("KV.GET cas")).contains(etag, "revision :" + revision(first));

        var second = send("PUT", "led/keys/cas", "b", "If-Match", etag);
        var late = send("PUT", "led/keys/cas", "c", "If-Match", etag);

        assertThat(revision(second)).isGreaterThan(revision(first)).isEqualTo(revision(late));
        assertThat(late.statusCode()).isEqualTo(412);
        assertThat(last("KV.DEL cas IFMATCH " + etag)).startsWith("-ERR precondition_failed ");
        assertThat(last("KV.DEL cas IFMATCH " + header(second, "ETag"))).contains("existed :1");
        assertThat(header(send("PUT", "plain/keys/cas", "a"), "Kvorum-Revision"))
                .isEmpty();
    }

    @Test
    void aLeaderBucketRefusesLevelsThatItDoesNotHonour() throws IOException {
        for (String level : List.of("w=1", "w=all", "durability=os", "zones=2", "r=all")) {
            assertThat(send("PUT", "led/keys/weak?" + level, "a").statusCode()).isEqualTo(400);
            assertThat(last("KV.PUT weak a " + level.replace('=', ' '))).startsWith("-ERR bad_request ");
        }
        assertThat(last("SELECT 3; KV.LEVEL W 1; SELECT 0; MSET weak a")).startsWith("-ERR bad_request ");
        assertThat(last("KV.LEVEL R one; KV.GET weak")).contains("value $-1").endsWith("replicas :1");
        assertThat(last("WATCH weak; KV.GET weak")).matches(".*replicas :[23]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"led", "plain"})
    void aRepeatedWriteCountsOnce(String bucket) throws IOException {
        ask("KV.BUCKET " + bucket + "; MSET {o}1 a o2 a {o}3 a");
        for (int attempt = 0; attempt < 2; attempt++) {
            assertThat(last("KV.ONCE a INCR once")).isEqualTo(":1");
            assertThat(last("WATCH once; MULTI; INCR once; INCR once; KV.ONCE b EXEC"))
                    .isEqualTo("*2 :2 :3");
            assertThat(last("KV.ONCE c DEL {o}1 o2 {o}3 {o}1")).isEqualTo(":3");
            assertThat(send("PUT", bucket + "/keys/new", "a", ID, "d", "If-None-Match", "*")
                            .statusCode())
                    .isEqualTo(201);
        }
        assertThat(last("KV.ONCE a DECR once")).matches("-ERR idempotency_mismatch .* \\[not_applied]");
        assertThat(send("PUT", bucket + "/keys/new", "b", ID, "d").statusCode()).isEqualTo(422);
        assertThat(last("GET once")).isEqualTo("$1 3");
    }

    @ParameterizedTest
    @ValueSource(strings = {"led", "plain"})
    void execRunsOnlyIfTheWatchedKeyIsUnchanged(String bucket) throws IOException {
        ask("KV.BUCKET " + bucket + "; WATCH w");
        send("PUT", bucket + "/keys/w", "5");

        assertThat(last("WATCH w; MULTI; INCR w; EXEC")).isEqualTo("*-1");
        assertThat(last("WATCH w; MULTI; INCR w; EXEC")).isEqualTo("*1 :6");
        assertThat(last("WATCH w; INCR w; MULTI; EXEC")).isEqualTo("*-1");
        assertThat(last("WATCH w; INCR w; UNWATCH; MULTI; INCR w; EXEC")).isEqualTo("*1 :9");
    }

    @Test
    void aTransactionThatSpansUnitsAppliesNothing() throws IOException {
        assertThat(ask("MULTI; SET x1 a; SET x2 a").getLast())
                .startsWith("-CROSSSLOT ")
                .contains("{hash tag}");
        assertThat(ask("EXEC; EXISTS x1 x2")).containsExactly(ABORTED, ":0");
        assertThat(last("MULTI; SET x1 a; KV.BUCKET plain SET x1 a")).contains("one bucket");
        assertThat(last("DISCARD; SELECT 3; MULTI; MSET {x}1 a {x}2 a")).contains("mode: leader");
    }

    @Test
    void theKeysOfOneSlotShareARevisionAndTheLimits() throws IOException {
        assertThat(last("MSET {m}1 a m b {n}1 c {m}2 d {m}1 e; MGET {m}2 {m}1 {n}1 {m}3 m"))
                .isEqualTo("*5 $1 d $1 e $1 c $-1 $1 b");
        assertThat(revision(send("GET", "led/keys/%7Bm%7D2", ""))).isEqualTo(revision(send("GET", "led/keys/m", "")));

        String pairs = IntStream.range(0, 1_000)
                .mapToObj(i -> " {big}" + i + " " + "v".repeat(900))
                .collect(Collectors.joining());
        assertThat(last("MSET {big} v" + pairs)).startsWith("-ERR value_too_large ");
        assertThat(last("MSET" + pairs)).isEqualTo("+OK");
        assertThat(last("MGET" + pairs.replaceAll(" v+", "") + " m"))
                .hasSizeGreaterThan(900_000)
                .endsWith("$1 b");
    }

    /** All is pipelined, so transactions and single commands must also keep their order. */
    @ParameterizedTest
    @ValueSource(strings = {"led", "plain"})
    void randomCommandsAnswerInATransactionAsTheyDoAlone(String bucket) throws IOException {
        List<String> keys = bucket.equals("led") ? List.of("{r}1", "{r}2", "{r}3") : List.of("r");
        List<List<String>> commands = new RandomCommands(7, keys)
                .next(400).stream()
                        .filter(BucketDoorsIT::isComparable)
                        .limit(250)
                        .toList();
        List<List<String>> mixed = new ArrayList<>();
        List<String> expected = new ArrayList<>();
        ask("KV.BUCKET default");
        List<String> alone = talk.ask(commands);
        for (int at = 0; at < commands.size(); at += 5) {
            mixed.addAll(List.of(commands.get(at), List.of("MULTI")));
            mixed.addAll(commands.subList(at + 1, at + 5));
            mixed.add(List.of("EXEC"));
            expected.addAll(List.of(alone.get(at), "+OK", "+QUEUED", "+QUEUED", "+QUEUED", "+QUEUED"));
            expected.add("*4 " + String.join(" ", alone.subList(at + 1, at + 5)));
        }
        ask("KV.BUCKET " + bucket);

        assertThat(talk.ask(mixed)).containsExactlyElementsOf(expected);
    }

    /** Leaves out what depends on the time, or aborts a transaction. */
    private static boolean isComparable(List<String> command) {
        return !(command.getFirst() + command.size()).matches("(?i)p?ttl2|select2|get1|incr3");
    }

    @Test
    void anAtomicBatchAppliesAllOrNothing() throws IOException {
        String batch = """
                {"atomic":true,"operations":[{"op":"put","key":"{b}1","value":"V"},
                {"op":"put","key":"{b}2","value":"V","ifAbsent":true},{"op":"get","key":"{b}1"}]}""";

        var first = send("POST", "led/batch", batch, ID, "e");
        var unmet = send("POST", "led/batch", batch.replace('V', 'W'));

        assertThat(first.body()).contains("\"value\":\"V\"", "\"revision\":\"" + revision(first) + '"');
        assertThat(send("POST", "led/batch", batch, ID, "e").body()).isEqualTo(first.body());
        assertThat(unmet.statusCode()).isEqualTo(412);
        assertThat(unmet.body()).contains("operations[1]");
        assertThat(last("GET {b}1")).isEqualTo("$1 V");
        assertThat(send("POST", "led/batch", batch.replace("{b}", "")).body()).contains("cross_slot");
        assertThat(send("POST", "plain/batch", batch).body()).contains("cross_slot");
    }

    @ParameterizedTest
    @ValueSource(strings = {"led", "plain"})
    void bothDoorsExplain(String bucket) throws IOException {
        var told = new JsonObject(header(send("PUT", bucket + "/keys/why?explain=true", "1"), "Kvorum-Explain"));
        String batch = "{\"operations\":[{\"op\":\"get\",\"key\":\"why\"}]}";

        assertThat(told.getJsonArray("path").getString(0)).isEqualTo("node-1");
        assertThat(told.getJsonArray("asked")).isNotEmpty();
        assertThat(send("POST", bucket + "/batch?explain=true", batch).body()).contains("\"explain\":{\"path\"");
        assertThat(last("KV.BUCKET " + bucket + "; KV.EXPLAIN EXISTS why"))
                .startsWith("*2 :1 ")
                .contains("node-0");
        assertThat(last("MULTI; INCR why; KV.EXPLAIN EXEC"))
                .startsWith("*2 *1 :2 ")
                .contains("syncUs");
    }

    private static RedisTalk connect(int node) throws IOException {
        return new RedisTalk(new InetSocketAddress(nodes.host(node), 6379));
    }

    private List<String> ask(String commands) throws IOException {
        return talk.ask(Stream.of(commands.split("; ", -1))
                .map(line -> List.of(line.split(" ", -1)))
                .toList());
    }

    private String last(String commands) throws IOException {
        return ask(commands).getLast();
    }

    private HttpResponse<String> send(String method, String path, String body, String... headers) {
        var request = HttpRequest.newBuilder(URI.create("http://" + nodes.host(1) + ":8080/v1/buckets/" + path))
                .method(method, HttpRequest.BodyPublishers.ofString(body));
        return http.sendAsync(
                        (headers.length == 0 ? request : request.headers(headers)).build(),
                        HttpResponse.BodyHandlers.ofString())
                .join();
    }

    private static String header(HttpResponse<?> answer, String name) {
        return answer.headers().firstValue(name).orElse("");
    }

    private static long revision(HttpResponse<?> answer) {
        return Long.parseLong(header(answer, "Kvorum-Revision"));
    }
}
