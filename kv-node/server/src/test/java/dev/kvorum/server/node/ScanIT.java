package dev.kvorum.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.node.link.ScanMessage;
import dev.kvorum.core.node.link.ScanPosition;
import dev.kvorum.core.node.scan.ScanConfig;
import dev.kvorum.core.node.scan.StoreRead;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.Slots;
import dev.kvorum.server.door.HomeKeys;
import dev.kvorum.server.door.NodeView;
import dev.kvorum.server.json.JsonText;
import dev.kvorum.server.scan.CommitBarrier;
import dev.kvorum.server.scan.HomeScan;
import dev.kvorum.server.scan.ReplicaKeys;
import dev.kvorum.storage.NodeStorage;
import dev.kvorum.storage.Read;
import dev.kvorum.storage.commit.Change;
import dev.kvorum.storage.commit.Family;
import dev.kvorum.storage.commit.WriteOp;
import dev.kvorum.storage.rocks.StoredKey;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Tests listing a cluster's keys over HTTP. {@link RingChangesIT} tests the same while shards move. */
class ScanIT extends OnRealNodes {
    @Test
    void replicaThatMissedWritesNeitherHidesNorRevivesKeys() throws Exception {
        start(Map.of());
        nodes.buckets.add(BucketSettings.named("other"));
        nodes.foundAll();
        LoopbackNodes.awaitTrue(
                "scans are known", () -> nodes.http(0, "GET", "default/keys").statusCode() == 200);
        for (String key : List.of("default/keys/kept", "default/keys/gone", "default/keys/%FF", "other/keys/b")) {
            nodes.http(0, "PUT", key + "?w=all");
        }
        makeFirstNodeStale();

        assertThat(all("default/keys?limit=1")).containsExactlyInAnyOrder("kept", "/w==");
        assertThat(all("default/keys?prefix=ke")).containsExactly("kept");
        assertThat(all("other/keys?prefix=")).containsExactly("b");
        assertThat(Redis.call(nodes.host(0), 6380, "DBSIZE")).isEqualTo(":2\r\n");
        assertThat(call(0, "SCAN", "0", "MATCH", "gone")).doesNotContain("gone").startsWith("*2");

        nodes.http(0, "PUT", "default/keys/session?w=2", "Kvorum-TTL", "1h");
        assertExpiryGoesByTheClustersClock(nodes.server(0).process());
    }

    private static void assertExpiryGoesByTheClustersClock(NodeProcess node) throws IOException {
        Vertx vertx = Vertx.vertx();
        try {
            assertThat(sessions(vertx, node, 0)).containsExactly(1L, 1L);
            assertThat(sessions(vertx, node, 7_200_000)).containsExactly(0L, 0L);
        } finally {
            vertx.close().await();
        }
    }

    /** How often a count and a listing find the session, if the cluster's clock is this far ahead of the host's. */
    private static List<Long> sessions(Vertx vertx, NodeProcess node, long leadMs) throws IOException {
        InvocationHandler ahead = (proxy, method, arguments) -> switch (method.getName()) {
            case "clusterMs" -> node.clusterMs() + leadMs;
            case "home" -> node.store().identity().nodeId();
            default -> method.invoke(node, arguments);
        };
        var view = (NodeView)
                Proxy.newProxyInstance(NodeView.class.getClassLoader(), new Class<?>[] {NodeView.class}, ahead);
        byte[] key = JsonText.utf8("session");
        int slot = Slots.slotOf(key);
        var ask = new ScanMessage.Ask(
                1,
                Objects.requireNonNull(node.founded()).rowOf(slot).epoch(),
                new ScanMessage.Wanted(0, key, ScanPosition.before(slot), 10));
        var counted = new HomeScan(vertx, node.store(), view)
                .count(0, slot, slot, any -> true)
                .await();
        var listed = new ReplicaKeys(view, node.store())
                .read(new StoreRead(node.store().identity().nodeId(), ask, slot + 1, ScanConfig.STANDARD));
        return List.of(
                ((HomeKeys.Answer.Counted) counted).keys(), (long) listed.keys().size());
    }

    private void makeFirstNodeStale() throws Exception {
        NodeStorage store = nodes.server(0).process().store();
        Key gone = new Key(0, JsonText.utf8("gone"));
        byte[] former = ((Read.Found) store.getBlocking(gone.slot(), 0, gone.bytes())).value();
        nodes.http(0, "DELETE", "default/keys/gone?w=all");
        nodes.stop(2);
        // Make node 0 stale by changing its store directly. Its hash tree stays as is, so nothing repairs it.
        apply(store, new Change.Put(Family.DATA, stored("gone"), former));
        apply(store, new Change.Delete(Family.DATA, stored("kept")));
    }

    private static byte[] stored(String key) {
        return StoredKey.of(Slots.slotOf(JsonText.utf8(key)), 0, JsonText.utf8(key));
    }

    private static void apply(NodeStorage store, Change change) throws IOException {
        store.submit(new WriteOp(change, Durability.OS, 0, new RepairIT.Unheard()));
        CommitBarrier.await(store);
    }

    private List<Object> all(String path) {
        List<Object> keys = new ArrayList<>();
        for (String cursor = ""; cursor != null; ) {
            JsonObject page = new JsonObject(
                    nodes.http(0, "GET", path + "&cursor=" + cursor).body());
            page.getJsonArray("keys").forEach(keys::add);
            page.getJsonArray("keysBase64", new JsonArray()).forEach(keys::add);
            cursor = page.getString("cursor");
        }
        return keys;
    }
}
