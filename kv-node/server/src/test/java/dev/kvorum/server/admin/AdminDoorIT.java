package dev.kvorum.server.admin;

import static dev.kvorum.server.door.DoorFixture.assertProblem;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.authority.rules.Rules;
import dev.kvorum.core.node.NodeStanding;
import dev.kvorum.server.door.DoorFixture;
import dev.kvorum.server.door.FakeAuthority;
import dev.kvorum.server.door.FakeNode;
import dev.kvorum.server.door.RawSocket;
import dev.kvorum.server.json.BootstrapJson;
import dev.kvorum.testkit.Http;
import dev.kvorum.testkit.Shell;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AdminDoorIT extends AdminTalk {

    private static final String DOCUMENT = new String(BootstrapJson.write(FakeNode.DOCUMENT), StandardCharsets.UTF_8);
    private static final String ID = "abcd" + "0".repeat(36);
    private static final String NAME = DoorFixture.config(Map.of()).node().name();
    private static final String NAME_AND_ZONE = "\"name\":\"" + NAME + "\",\"zone\":\"default\",";
    private static final String ADDRESSES = "\"version\":\"development\",\"addresses\":{\"host\":\"" + NAME
            + "\",\"http\":8080,\"resp\":6379,\"peer\":7600,\"membership\":7601,\"admin\":9600}";

    private static final String SETTINGS = "\"settings\":{\"requestTimeoutMs\":null,\"idleTimeoutMs\":null,"
            + "\"halfRequestTimeoutMs\":null,\"durability\":null,\"stepBack\":null}";

    @TempDir
    private @Nullable Path directory;

    AdminDoorIT() {
        super(Http.upgrading());
    }

    @Test
    void anExceptionCostsOnlyItsConnection() {
        try (RawSocket broken = new RawSocket(port);
                RawSocket other = new RawSocket(port)) {
            // The fake node throws when it is asked about repair.
            broken.send("GET /admin/v1/repair HTTP/1.1\r\nHost: localhost\r\n\r\n");
            assertThat(broken.readUntilGone()).isTrue();
            other.send("GET /health/live HTTP/1.1\r\nHost: x\r\n\r\n");
            assertThat(other.readThrough("\r\n")).startsWith("HTTP/1.1 200 ");
        }
    }

    @Test
    void healthFollowsTheStandingOfTheNode() {
        assertHealth(200, 200, 200, "{\"status\":\"ok\"}");
        fixture.node.becomeUnfounded();
        assertHealth(200, 200, 503, "{\"status\":\"unready\",\"reason\":\"waits for the bootstrap document\"}");
        fixture.node.become(NodeStanding.because(NodeStanding.State.FENCED, "data/000007.sst is damaged"));
        assertHealth(200, 200, 503, "{\"status\":\"unready\",\"reason\":\"data/000007.sst is damaged\"}");
        fixture.node.become(NodeStanding.because(NodeStanding.State.STARTING, "waits for the disk"));
        assertHealth(200, 200, 503, "{\"status\":\"unready\",\"reason\":\"waits for the disk\"}");
        fixture.node.become(NodeStanding.of(NodeStanding.State.DRAINING));
        assertHealth(200, 200, 503, "{\"status\":\"unready\",\"reason\":\"drains\"}");
        fixture.node.becomeUnopened();
        assertHealth(503, 200, 503, "{\"status\":\"unready\",\"reason\":\"opens its store\"}");
    }

    @Test
    void aNodeOfWhichALoopHangsDoesNotLive() {
        fixture.node.standStillFor(59_999);
        assertThat(get("/health/live").statusCode()).isEqualTo(200);
        fixture.node.standStillFor(60_000);
        HttpResponse<String> stuck = get("/health/live");
        assertThat(stuck.statusCode()).isEqualTo(503);
        assertThat(stuck.body())
                .isEqualTo("{\"status\":\"unready\",\"reason\":\"an event loop has been stalled for 60000 ms\"}");
        port = opened(Map.of("KVORUM_STUCK_LOOP_MS", "70000"));
        assertThat(get("/health/live").statusCode()).isEqualTo(200);
    }

    @Test
    void statsTellWhatAPersonLooksForFirst() {
        String idle = "{\"perSecond1s\":0.0,\"perSecond10s\":0.0,\"perSecond60s\":0.0,\"p50Us\":0,\"p99Us\":0}";
        assertThat(get("/admin/v1/stats").body())
                .contains("\"operations\":{\"get\":" + idle + ",\"put\":" + idle + ",")
                .contains("\"unservedPerSecond10s\":0.0,")
                .contains("\"bytesPerSecond\":{\"read\":0,\"written\":0},\"queueBytes\":{\"committer\":4096},"
                        + "\"disk\":{\"volumeBytes\":0,\"usedBytes\":0,\"freeBytes\":0,\"liveDataBytes\":0,"
                        + "\"tableBytes\":0,\"reserveBytes\":0},"
                        + "\"topShards\":[],"
                        + "\"topKeys\":[],\"readings\":{\"requests_get_ok_total\":0,");
    }

    @Test
    void aNodeTellsWhoItIs() {
        var state = Rules.found(FakeNode.DOCUMENT);
        String ids = "\"" + FakeNode.id(0) + "\",\"" + FakeNode.id(1) + "\",\"" + FakeNode.id(2) + "\"";
        assertThat(get("/admin/v1/node").body())
                .isEqualTo("{\"id\":\"" + ID + "\"," + NAME_AND_ZONE
                        + "\"volumeId\":\"0123456789abcdef0123456789abcdef\",\"state\":\"ready\",\"reason\":null,"
                        + "\"steady\":true,\"clients\":{\"plain\":0,\"anonymous\":0},"
                        + "\"clusterId\":\"cluster-1\",\"epoch\":1,"
                        + "\"ringHash\":\"" + FakeNode.RING.hashText() + "\","
                        + ADDRESSES + ",\"shards\":16,\"factor\":3,\"buckets\":[" + bucket("default") + ","
                        + bucket("orders") + "],\"bucketIds\":[\"" + state.bucketId(0) + "\",\"" + state.bucketId(1)
                        + "\"],\"nodes\":[" + ids + "]," + SETTINGS + ",\"featureLevel\":0}");
    }

    @Test
    void aFullNodeSaysSoAndStaysReady() {
        fixture.node.fillDisk();
        assertThat(get("/admin/v1/node").body()).contains("\"full\":true");
        assertThat(get("/health/ready").statusCode()).isEqualTo(200);
    }

    @Test
    void aNodeThatHasNotOpenedItsStoreTellsWhatItKnows() {
        fixture.node.becomeUnopened();
        assertThat(get("/admin/v1/node").body())
                .isEqualTo("{\"id\":null," + NAME_AND_ZONE
                        + "\"volumeId\":null,\"state\":\"starting\",\"reason\":null,"
                        + "\"steady\":true,\"clients\":{\"plain\":0,\"anonymous\":0},"
                        + "\"clusterId\":null,\"epoch\":0,\"ringHash\":null," + ADDRESSES
                        + ",\"shards\":0,\"factor\":0,\"buckets\":[],\"bucketIds\":[],\"nodes\":[]," + SETTINGS
                        + ",\"featureLevel\":0}");
    }

    private static String bucket(String name) {
        return "{\"name\":\"" + name + "\",\"mode\":\"quorum\",\"conflict\":\"siblings\",\"read\":\"quorum\","
                + "\"write\":\"quorum\",\"sloppy\":false}";
    }

    @Test
    void aRecoveryIsBegunOrRefusedWithItsReason() {
        assertThat(post("/admin/v1/recover", "{\"clusterId\":\"cluster-1\",\"generation\":2}")
                        .body())
                .isEqualTo("{\"generation\":2,\"applied\":41}");
        HttpResponse<String> refused = post("/admin/v1/recover", "{\"clusterId\":\"cluster-1\",\"generation\":3}");
        assertThat(refused.statusCode()).isEqualTo(409);
        assertThat(refused.body()).contains("recovery_refused").contains("recover to 2");
        assertThat(post("/admin/v1/recover", "{\"generation\":2}").body()).contains("clusterId is missing");
    }

    @Test
    void membersRingAndStatsAreShown() {
        assertThat(get("/admin/v1/members").body())
                .startsWith("{\"members\":[{\"id\":\"" + ID
                        + "\",\"name\":\"node-0\",\"zone\":\"zone-0\",\"state\":\"alive\","
                        + "\"incarnation\":1,\"host\":\"127.0.0.1\",\"heartbeat\":12,\"sinceMs\":5000,"
                        + "\"score\":100,\"authority\":\"active\",\"volumeId\":\"" + FakeAuthority.volume(0)
                        + "\",\"boot\":3,\"votes\":true,\"leads\":false},");
        assertThat(get("/admin/v1/ring").body())
                .startsWith("{\"clusterId\":\"cluster-1\",\"generation\":1,\"epoch\":1,\"hash\":\""
                        + FakeNode.RING.hashText()
                        + "\",\"shards\":16,\"factor\":3,\"featureLevel\":0,\"nodes\":[{\"id\":\"" + ID
                        + "\",\"name\":\"node-0\",\"zone\":\"zone-0\","
                        + "\"weight\":1,\"host\":\"127.0.0.1\",\"ports\":{\"http\":8080,\"resp\":6379,\"peer\":7600,"
                        + "\"membership\":7601,\"admin\":9600}},");
        assertThat(get("/admin/v1/stats").body())
                .contains("\"requests_get_ok_total\":0")
                .contains("\"ring_epoch\":1,\"queue_bytes\":{\"committer\":4096}");
        fixture.node.becomeUnfounded();
        assertThat(get("/admin/v1/ring").statusCode()).isEqualTo(503);
    }

    @Test
    void aFoundingDocumentIsAcceptedOnceAndRepeatedFreely() {
        String accepted = "{\"clusterId\":\"cluster-1\",\"epoch\":1,\"ringHash\":\"" + FakeNode.RING.hashText() + "\"}";
        assertThat(post("/admin/v1/cluster", DOCUMENT).body()).isEqualTo(accepted);
        assertThat(post("/admin/v1/cluster", DOCUMENT.replace(",", " ,\n")).body())
                .isEqualTo(accepted);
        assertProblem(
                post("/admin/v1/cluster", DOCUMENT.replace("\"shards\":16", "\"shards\":32")),
                409,
                "cluster_conflict",
                "shards is 32, accepted was 16");
    }

    @Test
    void aFoundingDocumentThatCannotBeTakenIsRefusedByName() {
        assertProblem(post("/admin/v1/cluster", ""), 400, "bad_request", "the body is empty");
        assertProblem(
                post("/admin/v1/cluster", DOCUMENT.replace("\"weight\":1", "\"wait\":1")),
                400,
                "bad_request",
                "nodes[0].weight is missing");
        assertProblem(
                post("/admin/v1/cluster", DOCUMENT.replace(ID, "ef" + ID.substring(2))),
                409,
                "foreign_node",
                "the document does not name " + ID);
        control.broken = true;
        assertProblem(
                post("/admin/v1/cluster", DOCUMENT),
                500,
                "storage_failed",
                "the bootstrap document could not be stored: java.io.IOException: disk");
        assertProblem(
                post("/admin/v1/cluster", "x".repeat(1_048_577)), 413, "value_too_large", "a body of 1048577 bytes");
    }

    @Test
    void settingsChangeWhileTheNodeRuns() {
        String changed = "{\"requestTimeoutMs\":\"500\",\"idleTimeoutMs\":null,\"halfRequestTimeoutMs\":null,"
                + "\"durability\":\"os\",\"stepBack\":null}";
        assertThat(patch("{\"requestTimeoutMs\":500,\"durability\":\"os\"}").body())
                .isEqualTo(changed);
        assertThat(get("/admin/v1/settings").body()).isEqualTo(changed);
        assertThat(Objects.requireNonNull(control.settings).now().requestTimeoutMs())
                .isEqualTo(500);
    }

    @Test
    void aSettingThatCannotChangeNowIsNamedAndNothingChanges() {
        assertProblem(
                patch("{\"durability\":\"os\",\"requestTimeoutMs\":0}"),
                400,
                "bad_request",
                "requestTimeoutMs is \\\"0\\\" in the request; use a whole number from 1 to 600000 (ms)");
        assertProblem(
                patch("{\"respPort\":7000}"),
                400,
                "bad_request",
                "respPort takes effect only when the node starts; write it to kv-node.yaml");
        assertProblem(
                patch("{\"requestTimeout\":1}"),
                400,
                "bad_request",
                "requestTimeout in the request is not a known setting; did you mean requestTimeoutMs");
        assertProblem(patch("{\"durability\":\"disk\"}"), 400, "bad_request", "durability is \\\"disk\\\"");
        assertThat(get("/admin/v1/settings").body()).contains("\"durability\":null");
    }

    @Test
    void closingConnectionsChecksItsOrderAndReports() {
        String path = "/admin/v1/connections/close";
        assertThat(post(path, "{\"percent\":50}").body())
                .isEqualTo("{\"connections\":50,\"clusterClients\":0,\"closed\":10000,\"busy\":100}");
        assertThat(post(path, "{\"percent\":101}").body()).contains("percent is 101; use 1 to 100");
        assertThat(post(path, "{}").statusCode()).isEqualTo(400);
        assertThat(post(path, "{\"percent\":5,\"idleMs\":0}").body()).contains("change_running");
    }

    @Test
    void drainingAnswersWhenNothingIsInFlight() {
        assertThat(post("/admin/v1/drain", "").body()).isEqualTo("{\"status\":\"drained\"}");
        HttpResponse<String> wrong = get("/admin/v1/drain");
        assertProblem(wrong, 405, "method_not_allowed", "GET is not possible here; use POST");
        assertThat(wrong.headers().firstValue("Allow")).contains("POST");
        assertProblem(
                get("/admin/v1/nothing"),
                404,
                "path_unknown",
                "there is nothing at this path; there are /health/started");
        assertProblem(get("/admin/v1/node?deep=1"), 400, "bad_request", "parameter deep is unknown");
    }

    @Test
    void metricsArePrometheusText() {
        fixture.metrics.meter("http");
        HttpResponse<String> metrics = get("/metrics");
        assertThat(metrics.headers().firstValue("Content-Type")).contains("text/plain; version=0.0.4; charset=utf-8");
        assertThat(metrics.body())
                .contains("# TYPE kvorum_requests_total counter\n")
                .contains("""
                        # HELP kvorum_queue_bytes Bytes that wait.
                        # TYPE kvorum_queue_bytes gauge
                        kvorum_queue_bytes{queue="committer"} 4096
                        """)
                .contains("kvorum_ring_epoch 1\n")
                .contains("jvm_memory_used_bytes{area=\"heap\"");
    }

    @Test
    void whereThereIsATokenOnlyItsBearerGetsIn() throws IOException {
        tokenFile("s3cret\n");
        assertThat(get("/health/live").statusCode()).isEqualTo(200);
        assertThat(get("/metrics").statusCode()).isEqualTo(200);
        HttpResponse<String> without = get("/admin/v1/node");
        String howTo = "send the header Authorization: Bearer with the token from adminTokenFile";
        assertProblem(without, 401, "unauthenticated", howTo);
        assertThat(without.headers().firstValue("WWW-Authenticate")).contains("Bearer realm=\"kvorum-admin\"");
        assertProblem(get("/admin/v1/nothing"), 401, "unauthenticated", howTo);
        assertProblem(bearing("s3cret2"), 401, "unauthenticated", "the token matches neither adminTokenFile");
        assertThat(bearing("s3cret").statusCode()).isEqualTo(200);
        assertThat(get("/admin/v1/node", "Authorization", "bearer s3cret").statusCode())
                .isEqualTo(200);
    }

    @Test
    void everyRouteThatNeedsTheTokenRefusesARequestWithoutIt() throws IOException {
        tokenFile("s3cret");
        assertThat(Routes.ALL)
                .filteredOn(route -> route.caller() != Route.Caller.ANYONE)
                .isNotEmpty()
                .allSatisfy(route -> assertThat(route.methods())
                        .map(method -> send(method.name(), route.path().replaceAll("\\{.*}", ID), "")
                                .statusCode())
                        .containsOnly(401));
    }

    @Test
    void theTokenIsCheckedFirstThenTheQueryThePathAndTheMethod() throws IOException {
        assertThat(send("PUT", "/admin/v1/nothing?a=1", "").statusCode()).isEqualTo(400);
        assertThat(send("PUT", "/admin/v1/shards/x/accept-loss", "").statusCode())
                .isEqualTo(400);
        assertThat(send("PUT", "/admin/v1/settings", "").headers().firstValue("Allow"))
                .contains("GET, HEAD, PATCH");
        tokenFile("s3cret");
        assertThat(send("PUT", "/admin/v1/settings?a=1", "").statusCode()).isEqualTo(401);
        assertThat(send("PUT", "/metrics", "").statusCode()).isEqualTo(405);
    }

    @Test
    void aTokenIsReplacedWithoutARestart() throws IOException {
        Path file = tokenFile("s3cret");
        assertThat(bearing("s3cret").statusCode()).isEqualTo(200);
        Files.writeString(file, "other");
        Files.setLastModifiedTime(file, FileTime.fromMillis(1_000));
        assertThat(bearing("s3cret").statusCode()).isEqualTo(401);
        assertThat(bearing("other").statusCode()).isEqualTo(200);
        Files.delete(file);
        assertProblem(bearing("other"), 401, "unauthenticated", "adminTokenFile is empty or cannot be read");
    }

    @Test
    void aTokenFileThatHangsLeavesTheLastTokenInForce() throws IOException {
        Path file = tokenFile("s3cret");
        assertThat(bearing("s3cret").statusCode()).isEqualTo(200);
        Files.delete(file);
        Shell.run("mkfifo", file.toString()).mustSucceed();
        try {
            assertThat(bearing("s3cret").statusCode()).isEqualTo(200);
            assertThat(bearing("other").statusCode()).isEqualTo(401);
        } finally {
            new RandomAccessFile(file.toFile(), "rw").close();
        }
    }

    private Path tokenFile(String token) throws IOException {
        Path file = Files.writeString(Files.createTempFile(directory, "token", ""), token);
        port = opened(Map.of("KVORUM_ADMIN_TOKEN_FILE", file.toString()));
        return file;
    }

    private HttpResponse<String> bearing(String token) {
        return get("/admin/v1/node", "Authorization", "Bearer " + token);
    }

    private void assertHealth(int started, int live, int ready, String readyBody) {
        assertThat(get("/health/started").statusCode()).isEqualTo(started);
        assertThat(get("/health/live").statusCode()).isEqualTo(live);
        assertThat(get("/health/ready").statusCode()).isEqualTo(ready);
        assertThat(get("/health/ready").body()).isEqualTo(readyBody);
    }

    private HttpResponse<String> get(String path, String... headers) {
        return send("GET", path, "", headers);
    }

    private HttpResponse<String> post(String path, String body) {
        return send("POST", path, body);
    }

    private HttpResponse<String> patch(String body) {
        return send("PATCH", "/admin/v1/settings", body);
    }
}
