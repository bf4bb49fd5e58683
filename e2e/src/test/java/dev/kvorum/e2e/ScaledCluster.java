package dev.kvorum.e2e;

import static dev.kvorum.e2e.SecuredCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kvorum.e2e.ground.Ground;
import dev.kvorum.e2e.ground.Node;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;

/**
 * A test's handle on a KVCluster that it resizes. Questions about the placement of shards go to the cluster's first
 * node, because scaling down never removes that one.
 */
final class ScaledCluster implements AutoCloseable {
    static final Duration LIMIT = Duration.ofMinutes(6).plusSeconds(Integer.getInteger("kvorum.e2e.keys", 0) / 1_000);

    private static final String SMALL = "small";

    private final Ground ground;
    private final String name;
    private final AdminClient admin;
    private final List<String> firstDoors;
    private volatile List<Node> nodes;

    ScaledCluster(Ground ground, String name) {
        this.name = name;
        this.ground = ground;
        ground.awaitReady(name, LIMIT);
        admin = new AdminClient(ground, name);
        firstDoors = ground.doors(name);
        nodes = ground.nodes(name);
    }

    /**
     * Creates a cluster for one test. Tests give it few shards, because a resize then finishes much sooner.
     */
    static ScaledCluster small(Ground ground, int nodes, int shards) {
        ground.apply(smallManifest(ground, nodes, shards));
        return new ScaledCluster(ground, SMALL);
    }

    /** The same from another example's manifest. */
    static ScaledCluster small(Ground ground, String example, int shards) {
        ground.apply(disposable(Ground.opened(example).replaceFirst("(?m)^  name: .*", "  name: " + SMALL), shards));
        return new ScaledCluster(ground, SMALL);
    }

    static String smallManifest(Ground ground, int nodes, int shards) {
        return disposable(ground.example(SMALL, nodes), shards);
    }

    private static String disposable(String manifest, int shards) {
        return ShortLivedNodes.in(manifest)
                .replace("storage: {", "shards: " + shards + "\n  storage: {whenDeleted: Delete, ");
    }

    String name() {
        return name;
    }

    void scale(int size) {
        ground.run("scale", "kvc/" + name, "--replicas=" + size);
    }

    /** Applies a JSON merge patch to the KVCluster's spec. The JSON may use single quotes instead of double ones. */
    void patch(String spec) {
        ground.patchSpec(name, spec);
    }

    String field(String path) {
        return ground.read("{" + path + "}", "kvc/" + name);
    }

    /**
     * Waits until the KVCluster has the condition RingStable, which means that a resize has finished. Then checks with
     * the nodes that no shard is still moving, and that the shards are spread evenly over {@code size} nodes.
     */
    void awaitStable(int size) {
        await("RingStable");
        assertThat(transitions().hasNonNull("change")).as("a change runs").isFalse();
        assertThat(shardsByNode()).hasSize(size);
        assertEvenShares();
        findNodes();
    }

    /** Waits until this condition is True for the current generation of the spec. */
    void await(String condition) {
        long endNs = System.nanoTime() + LIMIT.toNanos();
        while (ground.kubectl("wait", "--for=condition=" + condition, "kvc/" + name, "--timeout=30s")
                        .code()
                != 0) {
            assertThat(System.nanoTime())
                    .as(() -> field(".status") + transitions())
                    .isLessThan(endNs);
        }
    }

    /**
     * Checks that the nodes of each zone hold equally many shards, give or take one. Each of the three zones has one
     * replica of every shard.
     */
    private void assertEvenShares() {
        JsonNode ring = ring();
        Map<String, Integer> held = shardsByNode();
        for (JsonNode node : ring.path("nodes")) {
            long inZone = ring.path("nodes")
                    .valueStream()
                    .filter(other -> other.path("zone").equals(node.path("zone")))
                    .count();
            double share = ring.path("shards").asDouble() / (double) inZone;
            assertThat((double) held.getOrDefault(node.path("name").asText(), 0))
                    .as("shares of %s", held)
                    .isBetween(share - 1, share + 1);
        }
    }

    Map<String, Integer> shardsByNode() {
        return shardsByNode(ring());
    }

    static Map<String, Integer> shardsByNode(JsonNode ring) {
        List<JsonNode> replicas = ring.path("table")
                .valueStream()
                .flatMap(row -> row.path("replicas").valueStream())
                .toList();
        var held = new TreeMap<String, Integer>();
        ring.path("nodes")
                .forEach(
                        node -> held.put(node.path("name").asText(), Collections.frequency(replicas, node.path("id"))));
        return held;
    }

    /**
     * Refreshes the cached list of nodes. Call it sparingly: each lookup starts a command-line tool, which takes CPU
     * from the clients whose latency is measured.
     */
    void findNodes() {
        nodes = ground.nodes(name);
    }

    List<Node> nodes() {
        return nodes;
    }

    /**
     * The addresses to which clients should send requests: the cluster's Service where the tests can reach it,
     * otherwise the nodes that are ready now.
     */
    List<String> readyDoors() {
        return firstDoors.size() == 1 ? firstDoors : readyNodes();
    }

    /** The addresses of the nodes that are ready now. */
    List<String> readyNodes() {
        List<String> ready =
                nodes.stream().filter(this::isReady).map(Node::address).toList();
        return ready.isEmpty() ? firstDoors : ready;
    }

    boolean isReady(Node node) {
        return ask(node, "/health/ready").path("status").asText().equals("ok");
    }

    /** Whether the first node holds this one to be dead. */
    boolean isDead(Node node) {
        return ask(nodes.getFirst(), "/admin/v1/members")
                .path("members")
                .valueStream()
                .anyMatch(member -> member.path("name").asText().equals(node.name())
                        && member.path("state").asText().equals("dead"));
    }

    /** The messages of the autoscaler's events. */
    List<String> decisions() {
        String own = "--field-selector=reason=AutoscalerDecided,involvedObject.uid=" + field(".metadata.uid");
        return ground.get("events", own)
                .path("items")
                .valueStream()
                .map(event -> event.path("message").asText())
                .toList();
    }

    /** What a change to so many nodes would move, if they are dealt to the three zones in turn. */
    JsonNode plan(int size) throws IOException, InterruptedException {
        String target = IntStream.range(0, size)
                .mapToObj(
                        i -> "{\"name\":\"%s-zone-%c-%d\",\"zone\":\"zone-%2$c\"}".formatted(name, 'a' + i % 3, i / 3))
                .collect(Collectors.joining(",", "{\"nodes\":[", "]}"));
        AdminClient.Answer answer = admin.post(nodes.getFirst(), "/admin/v1/ring/plans", target);
        assertThat(answer.status()).as("%s", answer.body()).isEqualTo(200);
        return answer.body();
    }

    JsonNode ring() {
        return ask(nodes.getFirst(), "/admin/v1/ring");
    }

    JsonNode transitions() {
        return ask(nodes.getFirst(), "/admin/v1/transitions");
    }

    List<JsonNode> changes() {
        return ask(nodes.getFirst(), "/admin/v1/ring/changes")
                .path("changes")
                .valueStream()
                .toList();
    }

    JsonNode ask(Node node, String path) {
        return admin.look(node, path);
    }

    /**
     * Resets the cluster for the next test: scales it down to three nodes, and waits until the operator has deleted the
     * volume claims of all other nodes.
     */
    void restore() {
        patch("{'replicas':3,'rebalance':null,'storage':{'whenScaled':'Delete'}}");
        awaitStable(3);
        awaitClaims(3);
        patch("{'storage':{'whenScaled':'Retain'}}");
        ground.awaitReady(name, LIMIT);
    }

    private void awaitClaims(int count) {
        Awaitility.await(count + " claims are left")
                .atMost(LIMIT)
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> ground.run("get", "pvc", "-l", "kvorum.dev/cluster=" + name, "-o", "name")
                                .lines()
                                .count()
                        == count);
    }

    static double secondsSince(long fromNs) {
        return (System.nanoTime() - fromNs) / 1e9;
    }

    @Override
    public void close() {
        admin.close();
        if (name.equals(SMALL)) {
            ground.run("delete", "kvc/" + name);
            awaitClaims(0);
        }
    }
}
