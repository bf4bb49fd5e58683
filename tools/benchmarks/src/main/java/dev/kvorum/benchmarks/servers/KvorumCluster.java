package dev.kvorum.benchmarks.servers;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.SocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Starts Kvorum nodes in three zones, each on a loopback address of its own. Then it bootstraps a cluster of them
 * through the admin API, as the Kubernetes operator does.
 */
public final class KvorumCluster {

    /**
     * The cluster to start.
     *
     * @param jar the server's runnable jar
     * @param loops event loops of each node; null leaves the choice to the node
     * @param read the consistency level of reads in the default bucket, since the Redis protocol cannot choose one for
     *     a request
     * @param hasDefaultJit whether the nodes run without the huge pages and inlining limits of their container image
     */
    public record Shape(Path jar, int nodes, @Nullable Integer loops, String read, boolean hasDefaultJit) {}

    private static final List<String> TUNING = List.of(
            "-XX:MaxInlineLevel=5",
            "-XX:InlineSmallCode=1000",
            "-XX:FreqInlineSize=150",
            "-XX:+UseTransparentHugePages");

    /** The number of zones. It is also the replication factor, and the number of voters. */
    private static final int ZONES = 3;

    private static final int RESP_PORT = 6379;
    private static final int ADMIN_PORT = 9600;
    private static final Duration PATIENCE_PER_NODE = Duration.ofSeconds(20);

    private final Http http = new Http();
    private final OwnProcesses processes;
    private final Shape shape;
    private final String subnet;

    private KvorumCluster(OwnProcesses processes, Shape shape, String subnet) {
        this.processes = processes;
        this.shape = shape;
        this.subnet = subnet;
    }

    /** Starts the nodes, bootstraps the cluster, and returns when every node is ready. */
    public static Servers start(Shape shape) {
        return start(shape, "127.8.0.");
    }

    /** Starts a cluster on other addresses than {@link #start(Shape)}, so that both can run at the same time. */
    public static Servers startSecond(Shape shape) {
        return start(shape, "127.8.4.");
    }

    private static Servers start(Shape shape, String subnet) {
        if (!Files.isRegularFile(shape.jar())) {
            throw new IllegalArgumentException(
                    "no server to start at " + shape.jar() + ": build it first, or give --server");
        }
        return OwnProcesses.startAll("kvorum", processes -> new KvorumCluster(processes, shape, subnet).found());
    }

    private void found() {
        IntStream.range(0, shape.nodes()).forEach(this::startNode);
        List<JsonObject> nodes =
                IntStream.range(0, shape.nodes()).mapToObj(this::awaitIdentity).toList();
        String document = document(nodes, shape.read()).encode();
        for (int node = 0; node < shape.nodes(); node++) {
            http.post(url(node, "/admin/v1/cluster"), document);
        }
        for (int node = 0; node < shape.nodes(); node++) {
            String ready = url(node, "/health/ready");
            processes.await(node, patience(), () -> http.get(ready).isPresent());
        }
    }

    private void startNode(int node) {
        ProcessBuilder builder = command();
        Map<String, String> environment = builder.environment();
        environment.put("KVORUM_NAME", "bench-" + node);
        environment.put("KVORUM_ZONE", "zone-" + node % ZONES);
        environment.put("KVORUM_BIND_HOST", host(node));
        environment.put("KVORUM_ADVERTISE_HOST", host(node));
        environment.put("KVORUM_DATA_DIR", processes.directory("node-" + node).toString());
        if (shape.loops() != null) {
            environment.put("KVORUM_LOOPS", shape.loops().toString());
        }
        processes.start(builder, SocketAddress.inetSocketAddress(RESP_PORT, host(node)));
    }

    private ProcessBuilder command() {
        ProcessBuilder builder = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xms256m",
                "-Xmx256m",
                "-XX:MaxDirectMemorySize=320m",
                "-XX:+UseSerialGC",
                "-XX:+UseCompactObjectHeaders",
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-jar",
                shape.jar().toString());
        if (!shape.hasDefaultJit()) {
            builder.command().addAll(1, TUNING);
        }
        return builder;
    }

    /** Waits until the node answers. Returns its id, zone and addresses, as the bootstrap document lists them. */
    private JsonObject awaitIdentity(int node) {
        processes.await(node, patience(), () -> identity(node).isPresent());
        JsonObject seen = identity(node).orElseThrow(() -> new IllegalStateException("node " + node + " has gone"));
        JsonObject addresses = seen.getJsonObject("addresses");
        return new JsonObject()
                .put("id", seen.getString("id"))
                .put("name", seen.getString("name"))
                .put("zone", seen.getString("zone"))
                .put("weight", 1)
                .put("host", addresses.getString("host"))
                .put("ports", ports(addresses));
    }

    private Optional<JsonObject> identity(int node) {
        return http.get(url(node, "/admin/v1/node"))
                .map(JsonObject::new)
                .filter(seen -> "empty".equals(seen.getString("state")));
    }

    private static JsonObject ports(JsonObject addresses) {
        JsonObject ports = new JsonObject();
        for (String port : List.of("http", "resp", "peer", "membership", "admin")) {
            ports.put(port, addresses.getInteger(port));
        }
        return ports;
    }

    static JsonObject document(List<JsonObject> nodes, String read) {
        List<String> voters =
                nodes.stream().limit(ZONES).map(node -> node.getString("id")).toList();
        JsonObject bucket = new JsonObject()
                .put("name", "default")
                .put("mode", "quorum")
                .put("conflict", "siblings")
                .put("read", read)
                .put("write", "quorum")
                .put("sloppy", false);
        return new JsonObject()
                .put("clusterId", "bench")
                .put("generation", 1)
                .put("shards", 256)
                .put("factor", ZONES)
                .put("read", "quorum")
                .put("write", "quorum")
                .put("durability", "fsync")
                .put("nodes", new JsonArray(nodes))
                .put("voters", new JsonArray(voters))
                .put("buckets", new JsonArray().add(bucket));
    }

    private Duration patience() {
        return PATIENCE_PER_NODE.multipliedBy(shape.nodes());
    }

    private String url(int node, String path) {
        return "http://" + host(node) + ":" + ADMIN_PORT + path;
    }

    private String host(int node) {
        return subnet + (node + 1);
    }
}
