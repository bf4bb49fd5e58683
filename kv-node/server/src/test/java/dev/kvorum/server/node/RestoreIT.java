package dev.kvorum.server.node;

import static dev.kvorum.server.door.RespText.numbered;
import static dev.kvorum.server.node.LoopbackNodes.awaitTrue;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.node.NodeStanding;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.BucketTraits;
import dev.kvorum.core.ring.CrossSlot;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Slots;
import dev.kvorum.server.json.BootstrapJson;
import dev.kvorum.server.keyring.KeysDirectory;
import dev.kvorum.storage.PageLimits;
import dev.kvorum.storage.Scan;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backs one node up, and restores that into it and as three nodes with other shards. */
class RestoreIT {

    private static final int KEYS = 100;
    private static final BucketSettings CARTS = BucketSettings.led("carts")
            .withDatabase(1)
            .with(new BucketTraits(false, false, BucketTraits.MAX_LEADER_PAIR_BYTES, false));
    private static final BucketSettings WIDE =
            BucketSettings.named("wide").withDatabase(2).with(new BucketTraits(false, false, 100_000, false));
    private static final BucketSettings REDIS = BucketSettings.redis("redis");
    private static final BucketSettings SHARDED = BucketSettings.shardedRedis("sharded");
    private static final BucketSettings SPREAD =
            BucketSettings.led("spread").withDatabase(3).with(CARTS.traits().with(CrossSlot.ORDER_BY_KEY));
    private static final String READS =
            "SELECT 1;LRANGE list 0 -1;ZRANGE scores 0 -1 WITHSCORES;PEXPIRETIME scores;GET word";
    private static final String CHUNKED = numbered(700_000, "#,");

    @TempDir
    static Path directory;

    private static LoopbackNodes source;
    private static Map<String, String> variables;
    private static List<String> collections;

    @BeforeAll
    static void backUp() throws Exception {
        variables = withStoreIn(directory);
        source = new LoopbackNodes(directory.resolve("source"), variables, 1);
        source.found(
                0, BootstrapJson.read(source.document("first", 4).toBuffer().getBytes()));
        source.awaitLinked();
        declare(source, BucketSettings.named("typo"));
        declare(source, WIDE);
        declare(source, CARTS);
        declare(source, REDIS);
        awaitLeaders(source);
        redis(source, "KV.BUCKET redis;SET k zero;SELECT 9;RPUSH k" + numbered(5_000, " element#"));
        redis(source, "KV.BUCKET redis;RPUSH moved" + numbered(5_000, " element#"));
        redis(
                source,
                numbered(KEYS, "SET k# #;") + "SELECT 1;SET word w;ZADD scores" + numbered(1_000, " # m#")
                        + ";EXPIRE scores 9000;RPUSH list" + numbered(400, " #" + "x".repeat(1_000)));
        source.http(0, "PUT", "default/keys/typed", "Content-Type", "text/csv");
        source.awaitFeature(Feature.CHUNKED_STRINGS);
        assertThat(redis(source, "SELECT 1;SET {word}chunked " + CHUNKED)).containsOnly("+OK");
        source.awaitFeature(Feature.CROSS_SLOT);
        declare(source, SPREAD);
        redis(source, "SELECT 3;MULTI;SET first 1;RPUSH paged" + numbered(5_000, " element#") + ";EXEC");
        source.awaitFeature(Feature.SHARDED_DATABASES);
        declare(source, SHARDED);
        redis(source, "KV.BUCKET sharded;SET k zero;RPUSH l" + numbered(5_000, " element#") + ";MOVE l 15");
        collections = redis(source, READS);
        assertThat(collections).noneMatch(reply -> reply.startsWith("-") || reply.equals("*0"));
        assertThat(job(source, "backups", "{}").getString("phase")).isEqualTo("completed");
    }

    @AfterAll
    static void stop() {
        source.close();
    }

    @Test
    void keysComeBackIntoTheRunningClusterAlsoAcrossModes() throws Exception {
        redis(source, "SELECT 1;DEL list;DEL {word}chunked;ZREM scores m1;SET word changed");
        assertThat(restore("'bucket':'carts'").getLong("keys")).isEqualTo(2);
        assertChunkedStringIsWhole(source);
        assertThat(restore("'bucket':'carts','existing':'overwrite'").getLong("keys"))
                .isEqualTo(4);
        assertThat(redis(source, READS)).isEqualTo(collections);
        assertChunkedStringIsWhole(source);

        assertThat(restore("'bucket':'carts','into':'wide'").encode()).contains("partial");
        assertThat(redis(source, READS.replace("SELECT 1", "SELECT 2")).subList(2, 5))
                .isEqualTo(collections.subList(2, 5));
        assertThat(restore("'bucket':'default','prefix':'ty','into':'carts'").getLong("keys"))
                .isOne();
        assertThat(source.http(0, "GET", "carts/keys/typed").headers().firstValue("Content-Type"))
                .contains("text/csv");
    }

    @Test
    void aNewClusterIsFoundedOnlyWithAllItsDataAndNeverReadsTheBackupAgain() throws Exception {
        var later = source.http(0, "PUT", "default/keys/later").headers();
        String laterContext = later.firstValue("Kvorum-Context").orElseThrow();
        try (var nodes = new LoopbackNodes(directory.resolve("restored"), variables);
                var admin = new Administrator(nodes)) {
            nodes.buckets.addAll(List.of(CARTS, WIDE, REDIS, SPREAD, SHARDED));
            JsonObject origin =
                    await(admin, 0, "search", new JsonObject(), "found").getJsonObject("origin");
            JsonObject document =
                    nodes.document("second", 8).put("origin", origin.put("restoredAtMs", System.currentTimeMillis()));
            JsonObject lacking = document.copy();
            lacking.put(
                    "buckets",
                    document.getJsonArray("buckets").stream()
                            .filter(bucket -> !bucket.toString().contains("carts"))
                            .toList());
            await(admin, 1, "load", JsonObject.of("founding", lacking), "needs the bucket carts");
            load(admin, 1, document.copy().put("shards", 16).put("factor", 1));
            loadThroughDamageAndRestart(nodes, admin, document);
            for (int node = 0; node < 3; node++) {
                load(admin, node, document);
                admin.ask(node, "POST", "cluster", document.encode());
            }
            nodes.awaitLinked();
            assertThat(nodes.http(0, "GET", "default/keys/later", "Kvorum-Context", laterContext)
                            .statusCode())
                    .isEqualTo(404);
            assertRestored(nodes);
            repeatAKvRestoreOfTheSource(nodes);
            backUpBesideTheSource(admin);
            loseAVolume(nodes, admin, document);
        }
    }

    @Test
    void aBucketWithCrossSlotTakesItsOwnPagesAndThoseOfOneSlot() {
        assertThat(redis(source, "SELECT 3;DEL first paged")).endsWith(":2");

        restore("'bucket':'spread'");
        restore("'bucket':'redis','prefix':'moved','into':'spread'");

        assertPagesOfTheTransaction(source);
        assertThat(redis(source, "SELECT 3;LINDEX moved 2500")).endsWith("$11 element2500");
    }

    @Test
    void theDatabasesOfOneSlotAreRestoredIntoAShardedRedis() {
        restore("'bucket':'redis','prefix':'k','into':'sharded'");

        assertThat(redis(source, "KV.BUCKET sharded:9 LINDEX k 2500")).containsExactly("$11 element2500");
    }

    private static void assertPagesOfTheTransaction(LoopbackNodes nodes) {
        assertThat(redis(nodes, "SELECT 3;MULTI;GET first;LINDEX paged 2500;EXEC"))
                .endsWith("*2 $1 1 $11 element2500");
    }

    @Test
    void aRestoreThatWritesNothingSaysWhy() {
        assertThat(restore("'bucket':'default','prefix':'misspelt'").encode())
                .contains("partial", "none_matched", "no key", "misspelt");
        assertThat(restore("'bucket':'default','prefix':'k'").encode()).contains(KEYS + " keys exist");
    }

    @Test
    void anIncrementAcrossTheDeletionOfABucketRestoresOnlyTheLaterBucketOfItsName(@TempDir Path own) throws Exception {
        Map<String, String> withStore = withStoreIn(own);
        try (var nodes = new LoopbackNodes(own.resolve("source"), withStore, 1);
                var admin = new Administrator(nodes)) {
            admin.ask(0, "POST", "cluster", nodes.document("first", 4).encode());
            nodes.awaitLinked();
            declare(nodes, CARTS);
            declare(nodes, WIDE);
            awaitLeaders(nodes);
            redis(nodes, "SELECT 2;SET word kept;SELECT 1;SET word old;RPUSH list" + numbered(5_000, " element#"));
            String full = job(nodes, "backups", "{}").getString("id");
            admin.ask(
                    0,
                    "DELETE",
                    "buckets/" + admin.get(0, "node").getJsonArray("bucketIds").getString(1),
                    "");
            awaitTrue(
                    "it is gone",
                    () -> !admin.column(0, "node", "buckets", "name").contains("carts"));
            declare(nodes, CARTS);
            awaitLeaders(nodes);
            redis(nodes, "SELECT 1;SET word new");
            assertThat(job(nodes, "backups", "{}").getMap())
                    .containsEntry("phase", "completed")
                    .containsEntry("parent", full);

            job(nodes, "restores", JsonObject.of("bucket", "carts").encode());
            assertThat(redis(nodes, "SELECT 1;LLEN list")).endsWith(":0");
            job(
                    nodes,
                    "restores",
                    JsonObject.of("bucket", "carts", "backup", full).encode());
            assertThat(redis(nodes, "SELECT 1;LLEN list")).endsWith(":5000");
        }
        assertANewClusterHasOnlyTheLaterBucket(own.resolve("restored"), withStore);
    }

    private static void assertANewClusterHasOnlyTheLaterBucket(Path volumes, Map<String, String> withStore)
            throws Exception {
        try (var nodes = new LoopbackNodes(volumes, withStore, 1);
                var admin = new Administrator(nodes)) {
            nodes.buckets.addAll(List.of(CARTS, WIDE));
            JsonObject origin =
                    await(admin, 0, "search", new JsonObject(), "found").getJsonObject("origin");
            JsonObject document =
                    nodes.document("second", 2).put("origin", origin.put("restoredAtMs", System.currentTimeMillis()));
            load(admin, 0, document);
            assertThat(objects(nodes, 0)).isEqualTo(2);
            admin.ask(0, "POST", "cluster", document.encode());
            nodes.awaitLinked();
            awaitLeaders(nodes);
            assertThat(redis(nodes, "SELECT 2;GET word;SELECT 1;GET word;LLEN list"))
                    .containsExactly("+OK", "$4 kept", "+OK", "$3 new", ":0");
        }
    }

    private static Map<String, String> withStoreIn(Path parent) throws IOException {
        var keys = new KeysDirectory(parent.resolve("keys")).write(0, 0, 1);
        Files.writeString(
                keys.path().resolve("backup.yaml"),
                "clusterName: prod/demo\ndirectory: " + Files.createDirectory(parent.resolve("store")));
        return Map.of("KV_NODE_KEYS", keys.path().toString(), "KVORUM_REQUEST_TIMEOUT_MS", "10000");
    }

    /** The second piece is damaged at first, and afterwards the first one, which must not be needed again. */
    private static void loadThroughDamageAndRestart(LoopbackNodes nodes, Administrator admin, JsonObject document)
            throws Exception {
        Path piece = piece("4096-");
        flip(piece);
        await(
                admin,
                0,
                "load",
                JsonObject.of("founding", document),
                piece.getFileName().toString());
        assertThat(admin.code(0, "POST", "cluster", document.encode())).isEqualTo("starting");
        assertThat(nodes.http(0, "GET", "default/keys/k1").body()).contains("starting");
        nodes.restart(0);
        flip(piece);
        flip(piece("0000-"));
        load(admin, 0, document);
        flip(piece("0000-"));
    }

    private static void assertRestored(LoopbackNodes nodes) {
        assertThat(redis(nodes, numbered(KEYS, "GET k#;") + "PING"))
                .isEqualTo(redis(source, numbered(KEYS, "GET k#;") + "PING"));
        awaitLeaders(nodes);
        assertThat(redis(nodes, READS)).isEqualTo(collections);
        assertChunkedStringIsWhole(nodes);
        assertPagesOfTheTransaction(nodes);
        assertThat(redis(nodes, "KV.BUCKET redis GET k;KV.BUCKET redis:9 LINDEX k 2500"))
                .containsExactly("$4 zero", "$11 element2500");
        assertThat(redis(nodes, "KV.BUCKET sharded GET k;KV.BUCKET sharded:15 LINDEX l 2500"))
                .containsExactly("$4 zero", "$11 element2500");
        assertThat(redis(nodes, "SELECT 1;APPEND word x;STRLEN word").getLast()).isEqualTo(":2");
        assertThat(objects(nodes, 1)).isEqualTo(objects(nodes, 0)).isEqualTo(objects(nodes, 2));
    }

    private static void assertChunkedStringIsWhole(LoopbackNodes nodes) {
        String reply = redis(nodes, "SELECT 1;GET {word}chunked").getLast();
        assertThat(reply.equals("$" + CHUNKED.length() + " " + CHUNKED))
                .as("the reply that begins with %.100s is the whole string", reply)
                .isTrue();
    }

    /** As when a KVRestore is still in Git after a disaster. */
    private static void repeatAKvRestoreOfTheSource(LoopbackNodes copy) throws Exception {
        String order =
                "{'name':'kvrestore/%s','bucket':'default','prefix':'k1','existing':'overwrite'}".replace('\'', '"');
        assertThat(job(source, "restores", order.formatted("undo/first-uid:ab")).getString("phase"))
                .isEqualTo("completed");
        redis(copy, "SET k1 newer");

        assertThat(job(copy, "restores", order.formatted("undo/second-uid:ab")).encode())
                .contains("failed", "restore_repeated", "has the record");
        assertThat(redis(copy, "GET k1")).containsExactly("$5 newer");

        // This one may have run while the store took no record.
        assertThat(job(copy, "restores", order.formatted("old/fourth-uid:ab")).encode())
                .contains("failed", "restore_repeated", "generateName");
        assertThat(redis(copy, "GET k1")).containsExactly("$5 newer");

        job(copy, "restores", order.formatted("old-x7k2p/fifth-uid:generated"));
        assertThat(redis(copy, "GET k1")).containsExactly("$1 1");
    }

    private static void backUpBesideTheSource(Administrator copy) {
        copy.job("POST", "backups", "{}");
        awaitTrue(
                "an ancestor is no other cluster",
                () -> copy.get(0, "jobs").encode().contains("\"otherClusters\":[]"));
        try (var admin = new Administrator(source)) {
            JsonObject latest = admin.get(0, "backups/latest");
            assertThat(latest.getMap()).containsEntry("clusterId", "first").containsEntry("clusterName", "prod/demo");
            assertThat(job(source, "backups/latest/rehearsals", "{}").getString("backup"))
                    .isEqualTo(latest.getString("id"));
            awaitTrue("the copy is noticed", () -> admin.get(0, "jobs").encode().contains("\"clusterId\":\"second\""));
            assertThat(directory.resolve("store/first/outlived/second")).exists();
        }
    }

    private static void loseAVolume(LoopbackNodes nodes, Administrator admin, JsonObject document) throws Exception {
        assertThat(admin.code(
                        0,
                        "POST",
                        "cluster/load",
                        JsonObject.of("founding", document).encode()))
                .isIn("cluster_conflict", "starting");
        nodes.stop(2);
        Files.move(nodes.volume(2), directory.resolve("lost"));
        nodes.startAgain(2);
        load(admin, 2, nodes.document("third", 8).put("origin", document.getValue("origin")));
        admin.invite(0, 2);
        assertThat(objects(nodes, 2)).as("what it had loaded").isZero();
        nodes.awaitEndAndRestart(2);
        nodes.awaitState(2, NodeStanding.State.READY);
        assertThat(objects(nodes, 2)).isEqualTo(objects(nodes, 0));
        assertThat(Objects.requireNonNull(nodes.server(2).process().ownCluster().origin())
                        .lineage())
                .containsExactly("first");
    }

    private static int objects(LoopbackNodes nodes, int node) {
        var all = new PageLimits(10_000, 1 << 24);
        return ((Scan.Page) nodes.server(node).process().store().scan(0, Slots.COUNT, Optional.empty(), all))
                .entries()
                .size();
    }

    private static void load(Administrator admin, int node, JsonObject document) {
        await(admin, node, "load", JsonObject.of("founding", document), "\"loaded\"");
    }

    private static JsonObject await(Administrator admin, int node, String work, JsonObject body, String text) {
        awaitTrue(
                work + " shows " + text,
                () -> admin.ask(node, "POST", "cluster/" + work, body.encode())
                        .encode()
                        .contains(text));
        return admin.get(node, "node").getJsonObject("restore");
    }

    private static Path piece(String start) throws IOException {
        try (Stream<Path> files = Files.walk(directory.resolve("store"))) {
            return files.filter(file -> file.getFileName().toString().matches(start + ".*sst"))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private static void flip(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length / 2] ^= 1;
        Files.write(file, bytes);
    }

    /** So the buckets' numbers do not follow their names. */
    private static void declare(LoopbackNodes nodes, BucketSettings bucket) throws Exception {
        NodeProcess node = nodes.server(0).process();
        awaitTrue(
                "all features are on",
                () -> Objects.requireNonNull(node.founded()).has(Feature.RESTORE_NOTES));
        LoopbackNodes.await(node.ownCluster().decide(0, new Command.DeclareBucket(bucket)));
        awaitTrue(
                "it has the bucket",
                () -> Objects.requireNonNull(node.founded()).bucket(bucket.name()) != null);
    }

    private static void awaitLeaders(LoopbackNodes nodes) {
        nodes.awaitFirstHomes();
        nodes.awaitFeature(Feature.BUCKET_DELETION);
        awaitTrue("the node trusts its clock", () -> !nodes.server(0).process().doubtsTime());
        for (String key : List.of("list", "scores", "word")) {
            awaitTrue(
                    key + " has a leader",
                    () -> nodes.http(0, "GET", "carts/keys/%7B" + key + "%7D").statusCode() == 404);
        }
    }

    private static JsonObject restore(String fields) {
        return job(source, "restores", "{" + fields.replace('\'', '"') + "}");
    }

    private static JsonObject job(LoopbackNodes nodes, String path, String body) {
        try (var admin = new Administrator(nodes)) {
            return admin.job("POST", path, body);
        }
    }

    private static List<String> redis(LoopbackNodes nodes, String commands) {
        return Redis.ask(nodes.host(0), Redis.parse(commands));
    }
}
