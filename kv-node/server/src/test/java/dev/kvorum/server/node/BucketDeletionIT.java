package dev.kvorum.server.node;

import static dev.kvorum.server.node.LoopbackNodes.awaitTrue;
import static dev.kvorum.server.node.Redis.parse;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kvorum.core.node.NodeStanding;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.BucketTraits;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Slots;
import dev.kvorum.storage.Count;
import dev.kvorum.storage.NodeStorage;
import dev.kvorum.testkit.RedisTalk;
import io.vertx.core.json.JsonArray;
import java.io.EOFException;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Deletes a bucket of each mode on three real nodes, of which one is down. */
@Timeout(120)
class BucketDeletionIT extends OnRealNodes {
    private static final int KEYS = 400;
    private static final int VALUE_BYTES = 5_000;
    private static final String DELETED = "bucket queue was deleted";

    @Test
    void clientsAreToldTheSpaceIsFreedAndNoKeyComesBack() throws Exception {
        start(Map.of("KVORUM_REQUEST_TIMEOUT_MS", "20000"));
        nodes.buckets.add(BucketSettings.led("queue").with(new BucketTraits(true, false, 10_240, false)));
        nodes.buckets.add(BucketSettings.named("shop").withDatabase(1));
        nodes.foundAll();
        nodes.awaitLinked();
        nodes.awaitFirstHomes();
        assertThat(emptiness("default", "queue", "shop")).containsOnly(true);
        fill();
        assertThat(emptiness("default", "queue", "shop")).containsOnly(false);
        nodes.awaitFeature(Feature.BUCKET_DELETION);
        nodes.stop(2);
        assertThat(ask(0, "SELECT 1;SET {a}hinted v")).containsOnly("+OK");
        JsonArray ids = admin.get(0, "node").getJsonArray("bucketIds");
        assertThat(admin.code(0, "DELETE", "buckets/shop", "")).contains("bad_request");

        deleteUnderWaitingClients(ids.getString(1));
        admin.ask(0, "DELETE", "buckets/" + ids.getString(2), "");
        admin.ask(0, "POST", "buckets", """
                {"name":"shop","mode":"quorum","conflict":"siblings","read":"all","write":"all","sloppy":false,
                 "database":1}""");
        admin.ask(0, "DELETE", "buckets/" + ids.getString(2), "");
        nodes.startAgain(2);

        for (int node = 0; node < 3; node++) {
            nodes.awaitState(node, NodeStanding.State.READY);
            NodeStorage store = nodes.server(node).process().store();
            awaitTrue(
                    "only the key of default is left",
                    () -> store.count(0, Slots.COUNT).equals(new Count.Counted(1)));
            File tables = nodes.volume(node).resolve("store/rocksdb").toFile();
            awaitTrue("the space is free", () -> tableBytes(tables) < KEYS * VALUE_BYTES / 4);
        }
        nodes.awaitLinked();
        assertThat(ask(2, "GET {a}0;SELECT 1;GET {a}0;GET {a}hinted")).containsExactly("$4 kept", "+OK", "$-1", "$-1");
        assertThat(emptiness("default", "shop")).containsExactly(false, true);
        assertThat(admin.column(2, "node", "buckets", "name")).containsExactly("default", "shop");
        assertThat(nodes.http(2, "GET", "queue/keys/list").body()).contains("bucket_unknown");
    }

    private Stream<Boolean> emptiness(String... buckets) {
        return Stream.of(buckets)
                .map(name -> admin.get(0, "buckets/" + name + "/empty").getBoolean("empty"));
    }

    /** One slot has more keys than a page of the purge, and the list has pages under hidden keys. */
    private void fill() {
        var random = new Random(1);
        StringBuilder commands = new StringBuilder("SET {a}0 kept;SELECT 1");
        for (int i = 0; i < KEYS; i++) {
            byte[] value = new byte[VALUE_BYTES];
            random.nextBytes(value);
            commands.append(";SET {a}" + i + " " + HexFormat.of().formatHex(value));
        }
        commands.append(";KV.BUCKET queue;RPUSH list").append((" " + "x".repeat(1_000)).repeat(100));
        assertThat(ask(0, commands.toString())).containsOnly("+OK", ":100");
    }

    private void deleteUnderWaitingClients(String id) throws Exception {
        URI watch = URI.create("http://" + nodes.host(1) + ":8080/v1/buckets/queue/watch?prefix=none");
        try (RedisTalk blocked = connect(1);
                RedisTalk subscriber = connect(1);
                InputStream events = watch.toURL().openStream()) {
            subscriber.ask(parse("KV.BUCKET queue;SUBSCRIBE news"));
            blocked.send(parse("KV.BUCKET queue BLPOP none 0"));
            awaitTrue(
                    "the client is blocked",
                    () -> nodes.server(1).process().broker().blockedClients() == 1);

            admin.ask(0, "DELETE", "buckets/" + id, "");

            assertThat(blocked.reply()).startsWith("-ERR bucket_unknown").contains(DELETED);
            assertThat(subscriber.reply()).contains(DELETED);
            assertThatThrownBy(subscriber::reply).isInstanceOf(EOFException.class);
            assertThat(new String(events.readAllBytes(), StandardCharsets.UTF_8))
                    .contains(DELETED);
        }
    }

    private static long tableBytes(File directory) {
        return Stream.of(Objects.requireNonNull(directory.listFiles()))
                .filter(file -> file.getName().matches(".*[.](sst|blob|log)"))
                .mapToLong(File::length)
                .sum();
    }

    private RedisTalk connect(int node) throws IOException {
        return new RedisTalk(nodes.host(node), 6379);
    }
}
