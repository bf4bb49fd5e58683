package dev.kvorum.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.backup.log.PointName;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.keys.backup.Times;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A flush is undone from the change log: beside the running bucket, and as a new cluster of another size. */
class PointRestoreIT {

    private static final String READS = "DBSIZE;GET old;GET new;EXISTS gone;LLEN list;LINDEX list -1;SELECT 3;GET k";

    @Test
    void thePointBeforeAFlushIsRestoredAndDamageNamesTheLastGoodPoint(@TempDir Path directory) throws Exception {
        try (var site = new BackupSite(directory, 3)) {
            site.nodes.buckets.add(BucketSettings.shardedRedis("redis"));
            site.found(site.nodes.document("first", 4));
            ask(site.nodes, "redis", "SET old 1;SET gone 1;RPUSH list" + " element".repeat(3_000));
            ask(site.nodes, "default", "SET kept 1;SET gone 1");
            site.use("directory: " + site.store + "\ncontinuous: true\ncontinuousInterval: 1s");
            awaitPoint(site);
            ask(site.nodes, "redis", "SET new 2;DEL gone;RPUSH list last;SELECT 3;SET k three");
            ask(site.nodes, "default", "SET added 2;DEL gone");
            List<String> before = ask(site.nodes, "redis", READS);
            awaitPoint(site);
            ask(site.nodes, "redis", "FLUSHALL;SET after 1");
            awaitPoint(site);

            JsonObject points = site.admin.get(1, "points");
            assertThat(points.getJsonArray("ranges")).hasSize(1);
            assertThat(points.getJsonArray("events")).hasSize(1);
            JsonObject flush = points.getJsonArray("events").getJsonObject(0);
            assertThat(flush.getMap())
                    .containsEntry("kind", "flush")
                    .containsEntry("bucket", "redis")
                    .doesNotContainKey("database");
            String good = flush.getString("before");

            assertThat(restore(site, good, "undone").getString("point")).isEqualTo(good);
            assertThat(ask(site.nodes, "undone", READS)).isEqualTo(before);
            restore(site, Instant.now().toString(), "present");
            assertThat(ask(site.nodes, "present", "DBSIZE;EXISTS after")).containsOnly(":1");
            assertOtherTimesAreRefused(site);
            restoreAsOneNode(directory, site, good, before);
            assertDamageIsNoticedAndLeftBehind(site);
        }
    }

    private static void assertOtherTimesAreRefused(BackupSite site) {
        assertThat(restore(site, "2001-01-01T00:00:00Z", "early")
                        .getJsonObject("cause")
                        .encode())
                .contains("no_point", "the nearest is");
        for (String fields : List.of("'at':'2027-01-05T09:00:00'", "'at':'latest','backup':'20270105T090000Z-3f9a'")) {
            String body = "{'bucket':'redis'," + fields + "}";
            assertThat(site.admin.code(0, "POST", "restores", body.replace('\'', '"')))
                    .isEqualTo("bad_request");
        }
    }

    private static void restoreAsOneNode(Path directory, BackupSite site, String good, List<String> before)
            throws Exception {
        Path keys = directory.resolve("other-keys");
        BackupSite.writeKeys(keys, "directory: " + site.store, "8".repeat(64));
        try (var nodes = new LoopbackNodes(directory.resolve("second"), Map.of("KV_NODE_KEYS", keys.toString()), 1);
                var admin = new Administrator(nodes)) {
            nodes.buckets.add(BucketSettings.shardedRedis("redis"));
            JsonObject latest = await(admin, "search", JsonObject.of("clusterId", "first"), "found")
                    .getJsonObject("origin");
            assertAnIdNeedsConsent(admin, latest);
            assertThat(latest.getString("point")).isGreaterThan(good);
            nodes.buckets.addAll(
                    List.of(BucketSettings.shardedRedis("undone"), BucketSettings.shardedRedis("present")));
            loadOnceTheOldKeyIsAdded(
                    nodes, admin, keys, nodes.document("second", 8).put("origin", latest));
            nodes.restart(0);

            JsonObject origin =
                    await(admin, "search", JsonObject.of("at", good), "found").getJsonObject("origin");
            // An operator of 0.3.0 drops this field.
            assertThat(origin.remove("point")).isEqualTo(good);
            JsonObject document =
                    nodes.document("second", 8).put("origin", origin.put("restoredAtMs", System.currentTimeMillis()));
            await(admin, "load", JsonObject.of("founding", document), "loaded");
            admin.ask(0, "POST", "cluster", document.encode());
            nodes.awaitLinked();
            assertThat(ask(nodes, "redis", READS)).isEqualTo(before);
            assertThat(ask(nodes, "default", "EXISTS kept;EXISTS added;EXISTS gone"))
                    .containsExactly(":1", ":1", ":0");

            LoopbackNodes.awaitTrue(
                    "it lists", () -> admin.code(0, "GET", "points", "").equals("ok"));
            assertThat(admin.column(0, "points", "ranges", "cluster")).containsExactly("first");
            nodes.awaitRegistered();
            var order = JsonObject.of("at", good, "bucket", "redis", "into", "ancestral");
            assertThat(admin.job("POST", "restores", order.encode()).getString("point"))
                    .isEqualTo(good);
            assertThat(ask(nodes, "ancestral", READS)).isEqualTo(before);
        }
    }

    private static void assertAnIdNeedsConsent(Administrator admin, JsonObject latest) {
        var byId = JsonObject.of("backup", latest.getString("backup").replaceFirst("_.*", ""));
        admin.ask(0, "POST", "cluster/search", byId.encode());
        Supplier<JsonObject> status = () -> admin.get(0, "node").getJsonObject("restore");
        LoopbackNodes.awaitTrue("the search names a cause", () -> status.get().getValue("cause") != null);
        assertThat(status.get().encode()).contains("data_left_out", "clusterId: first");

        JsonObject alone = await(admin, "search", byId.put("acceptLoss", true), "found");
        assertThat(alone.getJsonObject("origin").getString("point")).isNull();
    }

    private static void loadOnceTheOldKeyIsAdded(
            LoopbackNodes nodes, Administrator admin, Path keys, JsonObject document) throws IOException {
        admin.ask(0, "POST", "cluster/load", JsonObject.of("founding", document).encode());
        Supplier<JsonObject> status = () -> admin.get(0, "node").getJsonObject("restore");
        LoopbackNodes.awaitTrue("the load names a cause", () -> status.get().getValue("cause") != null);
        JsonObject cause = status.get().getJsonObject("cause");
        assertThat(cause.getString("code")).isEqualTo("wrong_key");
        assertThat(cause.getString("message"))
                .matches("first/\\S+ needs the encryption key with the fingerprint \\w{16}; add the key .*;"
                        + " the node has only current \\(\\w{16}\\)");

        Files.writeString(keys.resolve("backup-key-old"), BackupSite.KEY);
        nodes.server(0).config().doors().keyring().reread();
        LoopbackNodes.awaitTrue(
                "the load goes on", () -> status.get().getString("phase").equals("loaded"));
    }

    private static void assertDamageIsNoticedAndLeftBehind(BackupSite site) throws Exception {
        JsonObject sound = site.admin.job("POST", "backups/latest/rehearsals", "{}");
        assertThat(sound.getString("phase")).isEqualTo("completed");
        assertThat(sound.getString("point")).isNotNull();

        ask(site.nodes, "redis", "MSET a 1 b 2 c 3 d 4 e 5 f 6 g 7 h 8");
        awaitPoint(site);
        var log = new StoredLog(site.store);
        log.assertNoticed(BackupSite.Harm.FILE_DAMAGED, log.lastWithFiles(), () -> {
            JsonObject failed = site.admin.job("POST", "backups/latest/rehearsals", "{}");
            LoopbackNodes.awaitTrue(
                    "the log gets another base",
                    () -> site.admin.column(0, "backups", "backups", "id").size() == 2);
            assertThat(site.admin.column(0, "backups", "backups", "parent")).containsOnlyNulls();
            JsonObject next = site.admin.job("POST", "backups/latest/rehearsals", "{}");
            assertThat(next.getString("phase")).as("%s", next).isEqualTo("completed");
            assertThat(next.getString("point")).isNotNull();
            return failed;
        });

        ask(site.nodes, "redis", "SET last 1");
        awaitPoint(site);
        PointName last = log.lastWithFiles();
        log.assertNoticed(BackupSite.Harm.FILE_MISSING, last, () -> restore(site, StoredLog.timeOf(last), "unused"));
    }

    private static void awaitPoint(BackupSite site) {
        // The point after the next one began later than all that was acknowledged.
        for (int point = 0; point < 2; point++) {
            String now = Times.format(Instant.now());
            LoopbackNodes.awaitTrue("a point follows " + now, () -> {
                JsonObject log = site.admin.get(0, "node").getJsonObject("changeLog", new JsonObject());
                return log.getString("newestPoint", "").compareTo(now) > 0;
            });
        }
    }

    private static JsonObject await(Administrator admin, String work, JsonObject body, String phase) {
        LoopbackNodes.awaitTrue(work + " shows " + phase, () -> {
            JsonObject status = admin.ask(0, "POST", "cluster/" + work, body.encode());
            assertThat(status.getValue("cause")).isNull();
            return status.getString("phase").equals(phase);
        });
        return admin.get(0, "node").getJsonObject("restore");
    }

    private static JsonObject restore(BackupSite site, String at, String into) {
        return site.admin.job(
                "POST",
                "restores",
                JsonObject.of("at", at, "bucket", "redis", "into", into).encode());
    }

    private static List<String> ask(LoopbackNodes nodes, String bucket, String commands) {
        List<String> replies = Redis.ask(nodes.host(0), 6380, Redis.parse("KV.BUCKET " + bucket + ";" + commands));
        assertThat(replies).noneMatch(reply -> reply.startsWith("-"));
        return replies.subList(1, replies.size());
    }
}
