package dev.kvorum.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kvorum.e2e.ground.Ground;
import dev.kvorum.e2e.ground.Node;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/**
 * A small KVCluster with some data, for tests that change it for good. Closing deletes it with its claims. A wait that
 * fails shows the status and the operator's log. Specs are JSON merge patches with single quotes.
 */
final class OwnCluster implements AutoCloseable {
    static final int SHARDS = 32;
    static final int PER_SECOND = 50;

    private static final Duration LIMIT = Duration.ofSeconds(Integer.getInteger("kvorum.e2e.waitSeconds", 480));
    private static final Duration LOOK_AGAIN = Duration.ofSeconds(1);
    private static final Filling FILLING = new Filling(1_000, 200);

    private final Ground ground;
    private final String namespace;
    private final String name;
    private volatile ClusterObjects seen = new ClusterObjects(MissingNode.getInstance());
    private volatile List<String> doors = List.of();

    OwnCluster(Ground ground, String name) {
        this(ground, "default", name);
    }

    OwnCluster(Ground ground, String namespace, String name) {
        this.namespace = namespace;
        this.ground = ground;
        this.name = name;
    }

    /** Creates the cluster, and writes the data. */
    void found(String spec) throws Exception {
        create(spec);
        FILLING.write(doors);
    }

    /** Creates three nodes in three zones, unless the spec says otherwise. */
    void create(String spec) {
        JsonNode manifest = json("""
            {'apiVersion':'kvorum.dev/v1alpha1','kind':'KVCluster',
             'metadata':{'name':'%1$s','labels':{'%2$s':'%1$s'}},
             'spec':{'replicas':3,'shards':%3$d,'zones':[{'name':'zone-a'},{'name':'zone-b'},{'name':'zone-c'}],
                     'security':{'tls':'Optional','anonymous':true},'buckets':[{'name':'default'}],
                     'storage':{'size':'1Gi','whenDeleted':'Delete','whenScaled':'Delete'},
                     'resources':{'requests':{'cpu':'100m','memory':'384Mi'},'limits':{'memory':'1Gi'}},'pod':%4$s}}
            """.formatted(name, ClusterObjects.LABEL, SHARDS, ShortLivedNodes.POD));
        merge(manifest.withObjectProperty("spec"), json(spec));
        ground.apply(manifest.toString(), "-n", namespace);
        awaitWhole(manifest.at("/spec/replicas").asInt());
    }

    private static void merge(ObjectNode into, JsonNode patch) {
        patch.forEachEntry((field, value) -> {
            if (value.isObject()) {
                merge(into.withObjectProperty(field), value);
            } else {
                into.set(field, value);
            }
        });
    }

    private static JsonNode json(String text) {
        return Ground.json(text.replace('\'', '"'));
    }

    void patch(String spec) {
        ground.patchSpec(name, spec, "-n", namespace);
    }

    /** The objects at the end of the last wait. */
    ClusterObjects seen() {
        return seen;
    }

    /** The addresses of the pods that were last seen ready. */
    List<String> doors() {
        return doors;
    }

    /** Fails if a request fails twice during the change, or if any acknowledged write is missing after it. */
    void underLoad(String title, UnderLoad.Change change) throws Exception {
        await(
                "all nodes have warmed up",
                _ -> ask("/admin/v1/node").stream()
                        .allMatch(node -> node.path("steady").asBoolean()));
        try (Traffic traffic = new Traffic(this::doors, title, PER_SECOND)) {
            LockSupport.parkNanos(LOOK_AGAIN.toNanos());
            long begunNs = System.nanoTime();
            change.happen();
            double seconds = ScaledCluster.secondsSince(begunNs);
            LockSupport.parkNanos(LOOK_AGAIN.multipliedBy(2).toNanos());
            System.out.printf(Locale.ROOT, "%s: %.0f s, ", title, seconds);
            traffic.endUnharmed();
        }
        assertHasItsData();
    }

    void assertHasItsData() throws Exception {
        assertThat(FILLING.missing(doors)).as("missing keys").isZero();
    }

    void await(String what, Predicate<ClusterObjects> wanted) {
        long begunNs = System.nanoTime();
        while (!wanted.test(look())) {
            if (System.nanoTime() - begunNs > LIMIT.toNanos()) {
                throw failure("waited in vain until " + what);
            }
            LockSupport.parkNanos(LOOK_AGAIN.toNanos());
        }
    }

    /** Waits until the cluster is Ready with so many pods, and each has a ring whose replicas are all complete. */
    void awaitWhole(int nodes) {
        await(
                nodes + " nodes are ready and complete",
                now -> now.says("Ready").startsWith("True")
                        && now.processes().size() == nodes
                        && now.readyNodes().size() == nodes
                        && areReplicasComplete());
    }

    private boolean areReplicasComplete() {
        return ask("/admin/v1/ring").stream()
                .map(ring -> ring.path("table"))
                .allMatch(table -> table.size() == SHARDS && table.valueStream().allMatch(OwnCluster::isComplete));
    }

    private static boolean isComplete(JsonNode shard) {
        return shard.path("incomplete").isEmpty()
                && shard.path("awaited").isEmpty()
                && !shard.has("move")
                && shard.path("loss").asText().equals("none");
    }

    void awaitNewVolume(String pod, String former) {
        await(
                pod + " is ready on a new volume",
                now -> !List.of("", former).contains(now.volumeOf(pod))
                        && now.readyNodes().stream()
                                .anyMatch(node -> node.name().equals(pod)));
    }

    /** Waits until the status names the rule that holds a replacement up, and then watches the claims for a time. */
    void assertHeldUp(String rule, Duration time) {
        Map<String, String> claims = seen.claims("/metadata/uid");
        Predicate<ClusterObjects> isHeldUp = now -> {
            if (!now.claims("/metadata/uid").equals(claims)
                    || !now.claims("/metadata/deletionTimestamp").values().stream()
                            .allMatch(String::isEmpty)) {
                throw failure("a claim was deleted");
            }
            return now.says("Degraded").startsWith("True NodeGone")
                    && now.says("Degraded").contains(rule);
        };
        await("the status says '" + rule + "'", isHeldUp);
        long sinceNs = System.nanoTime();
        await("it still says so", isHeldUp.and(_ -> System.nanoTime() - sinceNs > time.toNanos()));
        System.out.println("Degraded: " + seen.says("Degraded"));
    }

    /** The ids that the ready nodes have for their volumes. One that was declared lost never comes back. */
    List<String> volumeIds() {
        return ask("/admin/v1/node").stream()
                .map(node -> node.required("volumeId").asText())
                .toList();
    }

    Map<String, Integer> shardsByNode() {
        return ScaledCluster.shardsByNode(ask("/admin/v1/ring").getFirst());
    }

    /** What each ready node answers at this path of the admin API; an empty object for one that is silent. */
    List<JsonNode> ask(String path) {
        try (AdminClient admin = new AdminClient(ground, namespace, name)) {
            return seen.readyNodes().stream()
                    .map(node -> admin.look(node, path))
                    .toList();
        }
    }

    private ClusterObjects look() {
        ClusterObjects now = ClusterObjects.of(ground, namespace, name);
        seen = now;
        if (!now.readyNodes().isEmpty()) {
            doors = now.readyNodes().stream().map(Node::address).toList();
        }
        return now;
    }

    private AssertionError failure(String what) {
        return new AssertionError(String.join(
                "\n",
                name + ": " + what,
                seen.cluster().path("status").toPrettyString(),
                ground.kubectl("get", "nodes,sts,pods,pvc", "-n", namespace, "-o", "wide")
                        .both(),
                ground.kubectl("logs", "-n", "kvorum-system", ground.operator(), "--tail=40")
                        .both()));
    }

    @Override
    public void close() {
        ground.run("delete", "kvc/" + name, "-n", namespace, "--ignore-not-found");
        await("its objects are gone", now -> now.items().isEmpty());
    }
}
