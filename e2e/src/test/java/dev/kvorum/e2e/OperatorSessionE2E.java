package dev.kvorum.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kvorum.e2e.ground.Ground;
import dev.kvorum.e2e.ground.Grounds;
import dev.kvorum.e2e.ground.Node;
import dev.kvorum.testkit.Http;
import java.io.IOException;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/**
 * Tests how the operator is fenced. It changes a cluster under a session, which a later session ends. The test locks
 * the operator out in this way, so it uses a cluster of its own.
 */
@Order(Grounds.AFTER_DEMO)
class OperatorSessionE2E {

    private static final String CLUSTER = "shop";
    private static final Duration READY_LIMIT = Duration.ofMinutes(2);
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final int BUCKET_UNKNOWN = 404;

    private final Ground ground = Grounds.empty();
    private final Http http = new Http(HttpClient.newBuilder(), Duration.ofSeconds(10));

    @BeforeEach
    void aClusterOfItsOwn() {
        ground.apply(ShortLivedNodes.in(ground.example(CLUSTER, 3).replace("  storage:", "  shards: 16\n  storage:")));
        ground.awaitReady(CLUSTER, READY_LIMIT);
    }

    @AfterEach
    void nothingStays() {
        http.close();
        ground.run("delete", "kvc", CLUSTER, "--wait=false");
        ground.run("delete", "pvc,secret", "-l", "kvorum.dev/cluster=" + CLUSTER, "--wait=false");
    }

    /**
     * Checks the KVCluster's status, adds and deletes buckets, and then poses as a second operator. That last step
     * locks the real operator out of the cluster for good, so the order matters.
     */
    @Test
    void bucketsOfTheSpecAreDeclaredUntilAnotherOperatorTakesOver() throws Exception {
        try (AdminClient admin = new AdminClient(ground, CLUSTER)) {
            theStatusSaysWhoDecides(admin);
            aBucketThatIsNewInTheSpecBecomesWritable();
            aBucketThatLeftTheSpecStaysUntilItIsDeleted();
            whoIsSupersededSaysSoAndDeclaresNothing(admin);
        }
    }

    private void theStatusSaysWhoDecides(AdminClient admin) {
        await().untilAsserted(() -> {
            JsonNode told = status().path("ring");
            JsonNode held = admin.get(ground.nodes(CLUSTER).getFirst(), "/admin/v1/ring")
                    .body();
            assertThat(texts(told.path("voters")))
                    .isEqualTo(names(held, texts(held.path("voters"))))
                    .hasSize(3);
            assertThat(names(held, Set.of(held.path("leader").asText())))
                    .containsExactly(told.path("leader").asText());
            assertThat(told.path("epoch").asLong()).isEqualTo(held.path("epoch").asLong());
        });
    }

    private void aBucketThatIsNewInTheSpecBecomesWritable() throws Exception {
        List<Node> nodes = ground.nodes(CLUSTER);
        assertThat(put(nodes.getFirst(), "carts")).isEqualTo(BUCKET_UNKNOWN);

        addBucket("carts");

        for (Node node : nodes) {
            await().until(() -> put(node, "carts") < 300);
        }
        await().until(() -> condition("UpdateAvailable").path("reason").asText().equals("UpToDate"));
        assertThat(ground.nodes(CLUSTER)).isEqualTo(nodes);
    }

    private void aBucketThatLeftTheSpecStaysUntilItIsDeleted() throws Exception {
        Node node = ground.nodes(CLUSTER).getFirst();
        addBucket("typo");
        await().until(() -> put(node, "typo") < 300);

        ground.edit("kvc/" + CLUSTER, "{'op':'remove','path':'/spec/buckets/2'}");
        String unlisted = "{.status.buckets[?(@.listed==false)].id}";
        String id = await().until(() -> ground.peek(unlisted, "kvc", CLUSTER), ids -> ids.startsWith("typo."));
        ground.awaitReady(CLUSTER, LIMIT);
        assertThat(put(node, "typo")).isLessThan(300);

        ground.run("annotate", "kvc", CLUSTER, "kvorum.dev/delete-buckets=" + id);
        await().until(() -> put(node, "typo") == BUCKET_UNKNOWN);
        // A deletion raises the ring's epoch, which the nodes report one by one.
        await().until(() -> !status().path("buckets").toString().contains(id));
        ground.awaitReady(CLUSTER, LIMIT);
    }

    private void whoIsSupersededSaysSoAndDeclaresNothing(AdminClient admin) throws Exception {
        Node node = ground.nodes(CLUSTER).getFirst();
        assertThat(admin.post(node, "/admin/v1/operator/sessions", "{\"operator\":\"another\"}")
                        .status())
                .isEqualTo(200);

        addBucket("orders");

        await().until(() -> condition("Degraded").path("reason").asText().equals("SessionSuperseded"));
        assertThat(condition("Degraded").path("message").asText()).contains("another opened session");
        JsonNode ready = condition("Ready");
        assertThat(ready.path("status").asText()).as("%s", ready).isEqualTo("True");
        assertThat(put(node, "orders")).isEqualTo(BUCKET_UNKNOWN);
        assertThat(put(node, "carts")).isLessThan(300);
    }

    private void addBucket(String name) {
        ground.edit("kvc/" + CLUSTER, "{'op':'add','path':'/spec/buckets/-','value':{'name':'" + name + "'}}");
    }

    private int put(Node node, String bucket) throws IOException, InterruptedException {
        String url = "http://" + node.address() + ":8080/v1/buckets/" + bucket + "/keys/a";
        return http.call(Http.request("PUT", url, "1")).statusCode();
    }

    private JsonNode condition(String type) {
        return ClusterObjects.condition(ground.get("kvc", CLUSTER), type).require();
    }

    private JsonNode status() {
        return ground.get("kvc", CLUSTER).path("status");
    }

    private static Set<String> texts(JsonNode array) {
        return array.valueStream().map(JsonNode::asText).collect(Collectors.toCollection(TreeSet::new));
    }

    private static Set<String> names(JsonNode ring, Set<String> ids) {
        return ring.path("nodes")
                .valueStream()
                .filter(node -> ids.contains(node.path("id").asText()))
                .map(node -> node.path("name").asText())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static ConditionFactory await() {
        return Awaitility.await().atMost(LIMIT);
    }
}
