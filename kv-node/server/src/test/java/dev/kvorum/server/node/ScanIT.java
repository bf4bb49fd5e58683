package dev.kvorum.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.Slots;
import dev.kvorum.server.json.JsonText;
import dev.kvorum.storage.NodeStorage;
import dev.kvorum.storage.Read;
import dev.kvorum.storage.StoredKey;
import dev.kvorum.storage.commit.Change;
import dev.kvorum.storage.commit.CommitListener;
import dev.kvorum.storage.commit.Family;
import dev.kvorum.storage.commit.WriteOp;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests listing a cluster's keys over HTTP. {@link RingChangesIT} tests the same while shards move. */
class ScanIT {
    @Test
    void replicaThatMissedWritesNeitherHidesNorRevivesKeys(@TempDir Path directory) throws Exception {
        try (LoopbackNodes nodes = new LoopbackNodes(directory)) {
            nodes.buckets.add(BucketSettings.named("other"));
            nodes.foundAll();
            LoopbackNodes.awaitTrue(
                    "scans are known",
                    () -> nodes.http(0, "GET", "default/keys").statusCode() == 200);
            for (String key : List.of("default/keys/kept", "default/keys/gone", "default/keys/%FF", "other/keys/b")) {
                nodes.http(0, "PUT", key + "?w=all");
            }
            NodeStorage store = nodes.server(0).process().store();
            Key gone = new Key(0, JsonText.utf8("gone"));
            byte[] former = ((Read.Found) store.getBlocking(gone.slot(), 0, gone.bytes())).value();
            nodes.http(0, "DELETE", "default/keys/gone?w=all");
            nodes.stop(2);
            // Make node 0 stale by changing its store directly. Its hash tree stays as is, so nothing repairs it.
            apply(store, new Change.Put(Family.DATA, stored("gone"), former));
            apply(store, new Change.Delete(Family.DATA, stored("kept")));

            assertThat(all(nodes, "default/keys?limit=1")).containsExactlyInAnyOrder("kept", "/w==");
            assertThat(all(nodes, "default/keys?prefix=ke")).containsExactly("kept");
            assertThat(all(nodes, "other/keys?prefix=")).containsExactly("b");
        }
    }

    private static byte[] stored(String key) {
        return StoredKey.of(Slots.slotOf(JsonText.utf8(key)), 0, JsonText.utf8(key));
    }

    private static void apply(NodeStorage store, Change change) throws IOException {
        store.submit(new WriteOp(change, Durability.OS, 0, new CommitListener() {
            @Override
            public void committed(long[] ids, int count) {}

            @Override
            public void failed(long[] ids, int count, Throwable cause) {}
        }));
        CommitBarrier.await(store);
    }

    private static List<Object> all(LoopbackNodes nodes, String path) {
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
