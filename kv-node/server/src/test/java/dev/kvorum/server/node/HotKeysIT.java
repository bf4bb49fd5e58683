package dev.kvorum.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.BucketTraits;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Ring;
import dev.kvorum.core.ring.RingNode;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Follows a hot key on three real nodes: which key it is, who is shown it, and how its home moves. */
class HotKeysIT extends OnRealNodes {

    private static final String KEY = "locks/keys/secret";
    private static final String PASSWORD = "the-long-password-of-the-viewer";

    @Test
    void aHotKeyIsShownToItsReadersAndItsHomeMoves() throws Exception {
        start(Map.of());
        nodes.buckets.add(BucketSettings.led("locks").with(new BucketTraits(true, false, 10_240, false)));
        nodes.foundAll();
        LoopbackNodes.awaitTrue(
                "the key is written", () -> nodes.http(0, "PUT", KEY).statusCode() < 300);
        assertThat(topKey("other").getMap()).containsOnlyKeys("bucket", "shard", "perSecond");
        JsonObject shown = topKey("sec");
        assertThat(shown.getMap()).containsEntry("bucket", "locks").containsEntry("key", "secret");
        moveHome(shown.getInteger("shard"));
    }

    @Test
    void transactionsAcrossSlotsCountForTheirCommonKey() throws Exception {
        start(Map.of());
        nodes.buckets.add(BucketSettings.shardedRedis("sharded"));
        nodes.foundAll();
        nodes.awaitFeature(Feature.COMMON_KEYS);
        var numbers = new AtomicInteger();
        LoopbackNodes.awaitTrue("the common key is shown", () -> {
            for (int sent = 0; sent < 50; sent++) {
                List<Map<String, String>> puts = Stream.of("n" + numbers.incrementAndGet(), "total")
                        .map(key -> Map.of("op", "put", "key", key, "value", "MQ=="))
                        .toList();
                var batch = JsonObject.of("atomic", true, "operations", puts);
                admin.send(0, "POST", ":8080/v1/buckets/sharded/batch", batch.encode());
            }
            return admin.get(0, "stats").getJsonArray("topKeys", new JsonArray()).stream()
                    .anyMatch(top -> "total".equals(((JsonObject) top).getString("key")));
        });
    }

    /** Reads the key until a user who may read this prefix finds it in the stats. */
    private JsonObject topKey(String prefix) {
        JsonObject user = JsonObject.of("defaultBucket", "locks", "password", PASSWORD, "admin", "View")
                .put("rights", List.of(Map.of("bucket", "locks", "prefix", prefix, "allow", List.of("read"))));
        LoopbackNodes.awaitTrue(
                "the user is kept",
                () -> admin.send(0, "PUT", ":9600/admin/v1/users/viewer", user.encode())
                                .statusCode()
                        == 200);
        String stats = "http://" + nodes.host(0) + ":9600/admin/v1/stats";
        var batch = JsonObject.of("operations", Collections.nCopies(200, Map.of("op", "get", "key", "secret")));
        JsonArray top = new JsonArray();
        LoopbackNodes.awaitTrue("the key is shown", () -> {
            admin.send(0, "POST", ":8080/v1/buckets/locks/batch", batch.encode());
            String body = client.send("GET", stats, "", "Authorization", "Bearer " + PASSWORD)
                    .body();
            return !top.addAll(new JsonObject(body).getJsonArray("topKeys", new JsonArray()))
                    .isEmpty();
        });
        return top.getJsonObject(0);
    }

    private void moveHome(int shard) {
        Ring ring = nodes.ring(0);
        RingNode next =
                Objects.requireNonNull(ring.node(ring.entry(shard).replicas().getLast()));
        String move = JsonObject.of("node", next.id().toString(), "epoch", ring.epoch())
                .encode();
        LoopbackNodes.awaitTrue(
                "the home moves",
                () -> admin.send(1, "POST", ":9600/admin/v1/shards/" + shard + "/home", move)
                                .statusCode()
                        == 200);
        LoopbackNodes.awaitTrue("the new home serves the key from memory", () -> {
            HttpResponse<String> read = nodes.http(0, "GET", KEY + "?explain=true");
            String explanation = read.headers().firstValue("Kvorum-Explain").orElse("");
            return read.body().equals("value")
                    && explanation.contains(next.name() + "\"],\"shard\":" + shard + ",\"source\":\"memory");
        });
        JsonObject stats = admin.get(Integer.parseInt(next.name().substring("node-".length())), "stats");
        assertThat(stats.getJsonObject("homeRequests").getLong(Integer.toString(shard)))
                .isPositive();
    }
}
