package dev.kvorum.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.ring.Bootstrap;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Level;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.RingNode;
import dev.kvorum.server.json.BootstrapJson;
import dev.kvorum.testkit.Directories;
import dev.kvorum.testkit.Pause;
import dev.kvorum.testkit.RedisTalk;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/** Nodes as processes of their own, with a backup store, a quorum bucket and a sharded Redis. */
final class ChildCluster implements AutoCloseable {

    static final int RESP_PORT = 6380;
    static final Duration TIMEOUT = Duration.ofSeconds(15);

    final Administrator admin;

    private final Path directory;
    private final LoopbackNodes places;
    private final Map<Integer, ChildNode> running = new TreeMap<>();

    /** @param settings the lines of {@code backup.yaml} */
    ChildCluster(Path directory, String settings, int count) throws Exception {
        this.directory = Files.createDirectories(directory);
        Path keys = directory.resolve("keys");
        BackupSite.writeKeys(keys, settings, BackupSite.KEY);
        places = new LoopbackNodes(directory, Map.of("KV_NODE_KEYS", keys.toString(), "KVORUM_LOOPS", "1"), 0);
        places.buckets.add(BucketSettings.shardedRedis("redis"));
        admin = new Administrator(places);
        start(IntStream.range(0, count).toArray());
    }

    /** Processes start slowly on a busy computer, and do not answer until then. */
    static void await(String what, BooleanSupplier condition) {
        Pause.until(what, Duration.ofMinutes(2), Duration.ofMillis(200), condition);
    }

    void start(int... nodes) throws IOException {
        for (int node : nodes) {
            Path own = Files.createDirectories(directory.resolve("process-" + node));
            running.put(node, new ChildNode(own, places.environment(node)));
        }
        for (int node : nodes) {
            await("node " + node + " listens", () -> RedisTalk.isListening(host(node), 9600, TIMEOUT));
            await("node " + node + " has an id", () -> admin.get(node, "node").getValue("id") != null);
        }
    }

    /** Sends SIGKILL. */
    void kill(int node) {
        Objects.requireNonNull(running.remove(node)).kill();
    }

    String host(int node) {
        return places.host(node);
    }

    void bootstrap(String clusterId, int shards) {
        bootstrap(document(clusterId, shards));
    }

    /** Bootstraps the cluster from what this search finds, and returns that. */
    JsonObject restore(String clusterId, int shards, JsonObject search) {
        JsonObject origin = awaitPhase(0, "search", search, "found").getJsonObject("origin");
        JsonObject document = document(clusterId, shards).put("origin", origin);
        JsonObject load = JsonObject.of("founding", document);
        running.keySet().forEach(node -> admin.ask(node, "POST", "cluster/load", load.encode()));
        running.keySet().forEach(node -> awaitPhase(node, "load", load, "loaded"));
        origin.put("restoredAtMs", System.currentTimeMillis());
        bootstrap(document);
        return origin;
    }

    private JsonObject awaitPhase(int node, String work, JsonObject body, String phase) {
        await(work + " shows " + phase, () -> {
            JsonObject status = admin.ask(node, "POST", "cluster/" + work, body.encode());
            assertThat(status.getValue("cause")).isNull();
            return status.getString("phase").equals(phase);
        });
        return admin.get(node, "node").getJsonObject("restore");
    }

    private JsonObject document(String clusterId, int shards) {
        List<RingNode> nodes = running.keySet().stream()
                .map(node -> places.config(node).place(NodeId.parse(admin.id(node))))
                .toList();
        List<NodeId> voters = nodes.stream().limit(3).map(RingNode::id).toList();
        var document = new Bootstrap(
                clusterId, 1, shards, 3, Level.QUORUM, Level.QUORUM, Durability.FSYNC, nodes, voters, places.buckets);
        return Buffer.buffer(BootstrapJson.write(document)).toJsonObject();
    }

    private void bootstrap(JsonObject document) {
        running.keySet().forEach(node -> admin.ask(node, "POST", "cluster", document.encode()));
        running.keySet().forEach(this::awaitServing);
    }

    void awaitServing(int node) {
        await("node " + node + " serves", () -> {
            try (RedisTalk talk = connect(node, "redis")) {
                return talk.call("DBSIZE") != null;
            } catch (IOException notYet) {
                return false;
            }
        });
    }

    RedisTalk connect(int node, String bucket) throws IOException {
        return new RedisTalk(RedisTalk.connect(host(node), RESP_PORT, TIMEOUT)).prepare("KV.BUCKET", bucket);
    }

    /** Waits for a point that is later than now, and after which one node may stop. */
    void awaitPoint(int node) {
        Instant now = Instant.now();
        await("the log has a point after " + now, () -> {
            JsonObject log = admin.get(node, "node").getJsonObject("changeLog", new JsonObject());
            return log.getBoolean("settled", false)
                    && log.containsKey("newestPoint")
                    && Instant.parse(log.getString("newestPoint")).isAfter(now);
        });
    }

    /** Kills all nodes, and deletes their volumes. */
    void destroy() {
        running.values().parallelStream().forEach(ChildNode::kill);
        running.keySet().forEach(node -> Directories.delete(places.volume(node)));
        running.clear();
    }

    @Override
    public void close() {
        running.values().forEach(ChildNode::kill);
        admin.close();
    }
}
