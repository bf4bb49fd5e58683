package dev.kvorum.e2e.releases;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kvorum.e2e.ground.Ground;
import dev.kvorum.e2e.ground.Release;
import dev.kvorum.e2e.leader.RoamingClient;
import dev.kvorum.testkit.Http;
import dev.kvorum.testkit.NodeJvm;
import dev.kvorum.testkit.NodeLauncher;
import dev.kvorum.testkit.PatientHttp;
import dev.kvorum.testkit.Pause;
import dev.kvorum.testkit.RedisTalk;
import dev.kvorum.testkit.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Nodes of any release on loopback, run as {@code docs/operating/without-kubernetes.md} describes. */
final class PlainCluster implements AutoCloseable {

    static final Duration PATIENCE = Duration.ofMinutes(2);

    private static final int SHARDS = 16;

    private final NodeLauncher launcher = new NodeLauncher(PATIENCE);
    private final PatientHttp http = new PatientHttp();
    private final SortedMap<Integer, ServerProcess> running = new TreeMap<>();
    private final Path directory;
    private final Path keys;
    private final int size;
    private int starts;

    /** @param store the directory of the encrypted backups, which releases without backups ignore */
    PlainCluster(Path directory, int size, Path store) throws IOException {
        this.directory = directory;
        this.size = size;
        this.keys = Files.createDirectories(directory.resolve("keys"));
        Files.writeString(keys.resolve("policy.yaml"), "{accept: [plain], use: plain, tls: Optional, anonymous: true}");
        Files.writeString(keys.resolve("backup-key-current"), "5a".repeat(32));
        Files.writeString(keys.resolve("backup.yaml"), "directory: " + Files.createDirectories(store) + "\n");
    }

    void switchOnContinuousBackup() throws IOException {
        Path file = keys.resolve("backup.yaml");
        String store = Files.readAllLines(file).getFirst();
        Files.writeString(file, store + "\ncontinuous: true\ncontinuousInterval: 1s\n");
    }

    /** Starts all nodes on the volumes that they have. */
    void start(Release release) {
        IntStream.range(0, size).forEach(node -> start(node, release));
    }

    private void start(int node, Release release) {
        String name = "node-" + node;
        List<String> options = NodeJvm.join(NodeJvm.FIXED_MEMORY, List.of("-XX:TieredStopAtLevel=1"));
        var command = new ProcessBuilder(NodeLauncher.command(release.server(), options));
        Map<String, String> variables = command.environment();
        // A node refuses variables that look like settings, such as KVORUM_E2E_GROUND.
        variables.keySet().removeIf(variable -> variable.startsWith("KVORUM_"));
        variables.putAll(NodeLauncher.variables(name, "zone-" + node, host(node), directory.resolve(name)));
        variables.putAll(
                Map.of("KV_NODE_KEYS", keys.toString(), "KVORUM_LOOPS", "1", "KVORUM_REQUEST_TIMEOUT_MS", "30000"));
        Path log = directory.resolve(name + "-" + starts++ + ".log");
        running.put(node, ServerProcess.start(name, command, host(node), log));
    }

    /** Stops the node gracefully, and waits until it is ready with this release. */
    void restart(int node, Release release) {
        ServerProcess former = Objects.requireNonNull(running.remove(node));
        former.askToStop();
        former.awaitEnd();
        assertNoError(former);
        start(node, release);
        awaitReady();
    }

    void restartInTurn(Release release) {
        IntStream.range(0, size).forEach(node -> restart(node, release));
    }

    void awaitReady() {
        running.values().forEach(launcher::awaitReady);
    }

    /** Sends SIGKILL to all nodes at once. */
    void kill() {
        running.values().forEach(node -> node.process().destroyForcibly());
        running.values().forEach(ServerProcess::close);
        running.values().forEach(PlainCluster::assertNoError);
        running.clear();
    }

    private static void assertNoError(ServerProcess node) {
        assertThat(node.output().lines()).noneMatch(line -> line.contains(" ERROR "));
    }

    void bootstrap(List<String> buckets, int level) {
        launcher.bootstrap(List.copyOf(running.values()), document("first", buckets), level);
    }

    /** Bootstraps the cluster from the latest backup in the store, and returns its id. */
    String bootstrapFromBackup(List<String> buckets, int level) {
        var document = (ObjectNode) Ground.json(document("restored", buckets));
        var origin = (ObjectNode) await("POST", "cluster/search", "{\"backup\": \"latest\"}", inPhase("found"))
                .path("origin");
        document.set("origin", origin);
        await("POST", "cluster/load", "{\"founding\": " + document + "}", inPhase("loaded"));
        origin.put("restoredAtMs", System.currentTimeMillis());
        launcher.bootstrap(List.copyOf(running.values()), document.toString(), level);
        return origin.path("backup").asText();
    }

    private String document(String clusterId, List<String> buckets) {
        List<String> identities =
                running.values().stream().map(launcher::awaitIdentity).toList();
        return NodeLauncher.document(clusterId, SHARDS, size, identities, buckets.toString());
    }

    /** Takes a backup, which is incremental unless it is the first, and returns its id. */
    String backUp(String name) {
        String id = ask("POST", "backups", "{\"name\": \"" + name + "\"}")
                .path("id")
                .asText();
        await("GET", "jobs/" + id, "", inPhase("completed"));
        return id;
    }

    private static Predicate<JsonNode> inPhase(String phase) {
        return answer -> answer.path("phase").asText().equals(phase);
    }

    int featureLevel() {
        return ask("GET", "ring", "").path("featureLevel").asInt();
    }

    /** The name of the authority's leader, or "". */
    String leader() {
        return ask("GET", "members", "")
                .path("members")
                .valueStream()
                .filter(member -> member.path("leads").asBoolean())
                .map(member -> member.path("name").asText())
                .findFirst()
                .orElse("");
    }

    /** Waits until the first node reports this of the change log. */
    void awaitChangeLog(String pointer, String value) {
        await(
                "GET",
                "node",
                "",
                node -> node.at("/changeLog" + pointer).asText().equals(value));
    }

    /** Waits until the change log has a recovery point with all that was written so far. */
    void awaitPoint() {
        Instant now = Instant.now();
        await("GET", "node", "", node -> {
            JsonNode point = node.at("/changeLog/newestPoint");
            return point.isTextual() && Instant.parse(point.asText()).isAfter(now);
        });
    }

    /** The status with which an anonymous client's request for a missing key is answered. */
    int anonymousStatus(String bucket) {
        return Http.once("GET", url() + "/v1/buckets/" + bucket + "/keys/none", "")
                .statusCode();
    }

    private JsonNode await(String method, String path, String body, Predicate<JsonNode> condition) {
        JsonNode[] last = new JsonNode[1];
        try {
            Pause.until(path + " has the awaited answer", PATIENCE, Ground.LOOK_AGAIN, () -> {
                last[0] = ask(method, path, body);
                return condition.test(last[0]);
            });
        } catch (AssertionError late) {
            throw new AssertionError("the last answer was " + last[0], late);
        }
        return last[0];
    }

    private JsonNode ask(String method, String path, String body) {
        return Ground.json(http.insist(method, "http://" + host(0) + ":9600/admin/v1/" + path, body));
    }

    String url() {
        return "http://" + host(0) + ":8080";
    }

    /** The first release has no command that chooses a bucket. */
    RoamingClient client(String bucket) {
        return new RoamingClient(() -> {
            var talk = new RedisTalk(host(0), PATIENCE);
            return bucket.equals("default") ? talk : talk.prepare("KV.BUCKET", bucket);
        });
    }

    private static String host(int node) {
        return "127.78.1." + (node + 1);
    }

    @Override
    public void close() {
        try (launcher;
                http) {
            kill();
        }
    }
}
