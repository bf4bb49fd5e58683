package dev.kvorum.server.node;

import static dev.kvorum.server.door.WebUsers.bearer;
import static dev.kvorum.server.door.WebUsers.password;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.server.door.RawSocket;
import dev.kvorum.testkit.Http;
import dev.kvorum.testkit.RedisTalk;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests on a real node that admits anonymous clients that they cannot reach a bucket that was created for a user. */
class PrivateBucketsIT {

    /** Named as the operator names a KVUser's Redis. */
    private static final String OF_OPERATOR = "sharded-app-0123456789abcdef";

    private static final String REFUSED = "-NOPERM forbidden";

    @TempDir
    static Path directory;

    private static BackupSite site;

    @BeforeAll
    static void start() throws Exception {
        site = new BackupSite(directory.resolve("first"), 1);
        site.nodes.buckets.add(BucketSettings.shardedRedis(OF_OPERATOR));
        site.found(site.nodes.document("first", 4));
        site.nodes.awaitFeature(Feature.PRIVATE_BUCKETS);
        putUser("app", OF_OPERATOR);
        assertThat(as("app", "SET secret-key secret-value")).containsExactly("+OK");
    }

    @AfterAll
    static void stop() {
        site.close();
    }

    @Test
    void aUsersRedisIsRefusedOnEveryPort() {
        assertPrivate(site, OF_OPERATOR);
        assertThat(as("app", "GET secret-key")).containsExactly("$12 secret-value");
        assertThat(site.nodes
                        .http(0, "GET", OF_OPERATOR + "/keys/secret-key", bearer("app"))
                        .body())
                .isEqualTo("secret-value");
    }

    @Test
    void theToolsOfAnAnonymousClientShowNothingOfIt() throws Exception {
        try (var monitor = new RawSocket(site.nodes.host(0), 6380);
                var user = new RedisTalk(site.nodes.host(0), 6380)) {
            assertThat(monitor.send("MONITOR\r\n").readThrough("\r\n")).startsWith("+OK");
            user.ask(Redis.parse("AUTH app " + password("app") + ";CLIENT SETNAME secret-name"
                    + ";CONFIG SET slowlog-log-slower-than 0;GET secret-key;ECHO secret-word;PUBLISH secret-channel m"
                    + ";KV.BUCKET led;KV.BUCKET " + OF_OPERATOR + ";KV.BUCKET " + OF_OPERATOR + " GET secret-key"));

            assertThat(anonymously(site, "KV.BUCKET " + OF_OPERATOR + ";INFO keyspace;CLIENT LIST;SLOWLOG GET")
                            .subList(1, 4))
                    .noneMatch(reply -> reply.contains("secret") || reply.contains("keys="));
            anonymously(site, "CLIENT KILL TYPE normal LADDR " + site.nodes.host(0) + ":6380 USER app;ECHO last-word");
            assertThat(user.call("PING")).isEqualTo("PONG");
            assertThat(monitor.readThrough("last-word")).doesNotContain("secret");
        }
    }

    @Test
    void aSharedBucketStaysOpenEvenForAUserOfItsName() {
        site.admin.ask(0, "POST", "buckets", "{\"name\":\"shop\",\"redis\":true}");
        putUser("shop", "shop");

        assertThat(as("shop", "SET k shared")).containsExactly("+OK");
        assertThat(anonymously(site, "KV.BUCKET shop;GET k")).containsExactly("+OK", "$6 shared");
    }

    @Test
    void clientsThatWaitInABucketLoseItWhenItIsMarked() throws Exception {
        String bucket = "{\"name\":\"late\",\"redis\":true}";
        site.admin.ask(0, "POST", "buckets", bucket);
        putUser("late", "late");
        try (var subscriber = opened("KV.BUCKET late\r\nPSUBSCRIBE *\r\n", ":1\r\n");
                var popper = opened("KV.BUCKET late\r\nBLPOP jobs 0\r\n", "+OK\r\n");
                var queued = opened("KV.BUCKET late\r\nMULTI\r\nGET secret-key\r\n", "+QUEUED\r\n");
                var cache = opened("HELLO 3\r\nKV.BUCKET late\r\nCLIENT TRACKING ON BCAST\r\nECHO on\r\n", "\non\r\n");
                var watch = new RawSocket(site.nodes.host(0), 8080)) {
            watch.send("GET /v1/buckets/late/watch HTTP/1.1\r\nHost: h\r\n\r\n").readThrough("200 OK");

            site.admin.ask(0, "PUT", "buckets/late", bucket.replace("}", ",\"private\":true}"));
            as("late", "SET secret-key secret-value;RPUSH jobs secret-job;PUBLISH news secret-message");

            assertThat(queued.send("EXEC\r\n").readThrough("\r\n")).startsWith(REFUSED);
            assertThat(popper.readThrough("\r\n")).startsWith(REFUSED);
            assertThat(watch.readThrough("event: error")).doesNotContain("secret");
            assertThat(subscriber.readUntilGone()).isTrue();
            assertThat(cache.send("ECHO off\r\n").readThrough("\noff\r\n")).doesNotContain("secret");
            assertThat(as("late", "LLEN jobs")).containsExactly(":1");
        }
    }

    @Test
    void aMarkOutlastsItsUserARestartAndEachKindOfRestore() throws Exception {
        site.admin.ask(0, "POST", "buckets", "{\"name\":\"cart\",\"redis\":true,\"private\":true}");
        putUser("cart", "cart");
        assertThat(as("cart", "SET secret-key secret-value")).containsExactly("+OK");
        site.job("backups", JsonObject.of("name", "all"), "completed");
        site.admin.ask(0, "DELETE", "users/cart", "");
        site.nodes.restart(0);
        site.nodes.awaitLinked();
        assertPrivate(site, "cart");

        for (String source : List.of("cart", OF_OPERATOR)) {
            String copy = "copy-of-" + source.charAt(0);
            site.job("restores", JsonObject.of("name", copy, "bucket", source, "into", copy), "completed");
            assertPrivate(site, copy);
            String intoShared = JsonObject.of("bucket", source, "into", "led").encode();
            assertThat(site.admin.code(0, "POST", "restores", intoShared)).isEqualTo("bucket_exists");
        }
        assertPrivateInARestoredCluster();
    }

    /** The document lists the buckets as the operator would, without marks. */
    private static void assertPrivateInARestoredCluster() throws Exception {
        try (var restored = new BackupSite(directory.resolve("restored"), 1)) {
            restored.use("directory: " + site.store);
            var buckets = new JsonArray();
            site.admin.get(0, "node").getJsonArray("buckets").forEach(bucket -> {
                ((JsonObject) bucket).remove("private");
                buckets.add(bucket);
            });
            JsonObject origin = restored.await(
                            "cluster/search", JsonObject.of(), seen -> "found".equals(seen.getString("phase")))
                    .getJsonObject("origin");
            JsonObject document = restored.nodes
                    .document("restored", 4)
                    .put("buckets", buckets)
                    .put("origin", origin);
            restored.await(
                    "cluster/load",
                    JsonObject.of("founding", document),
                    seen -> "loaded".equals(seen.getString("phase")));
            origin.put("restoredAtMs", System.currentTimeMillis());
            restored.found(document);

            assertPrivate(restored, "cart");
            assertPrivate(restored, OF_OPERATOR);
        }
    }

    private static void assertPrivate(BackupSite at, String bucket) {
        String commands = "KV.BUCKET " + bucket + ";GET secret-key;FLUSHALL;KEYS *;SCAN 0;DBSIZE;EVAL return(1) 0"
                + ";SCRIPT FLUSH;FUNCTION LIST;PUBLISH c m;SUBSCRIBE __keyevent@0__:set;PUBSUB CHANNELS;BLPOP jobs 0"
                + ";WATCH k;KV.BUCKET " + bucket + ":3;KV.BUCKET " + bucket + " GET secret-key";
        for (int port : List.of(6379, 6380)) {
            assertThat(Redis.ask(at.nodes.host(0), port, Redis.parse(commands)))
                    .allMatch(reply -> reply.startsWith(REFUSED));
        }
        assertThat(anonymously(at, "KV.BUCKET " + bucket + ";CLIENT TRACKING ON;SELECT 1;GET secret-key"))
                .noneMatch(reply -> reply.contains("secret-value"))
                .element(1)
                .asString()
                .startsWith("-");
        assertThat(anonymously(at, "CLUSTER INFO").getFirst()).doesNotContain(bucket);
        for (String request :
                List.of("GET /keys/secret-key", "PUT :3/keys/k", "DELETE /keys/k", "GET /keys", "GET /watch")) {
            String[] words = request.split(" ", -1);
            HttpResponse<String> answer = at.nodes.http(0, words[0], bucket + words[1]);
            assertThat(answer.statusCode()).as(request).isEqualTo(401);
            assertThat(answer.headers().firstValue("WWW-Authenticate")).isPresent();
        }
        String buckets = "http://" + at.nodes.host(0) + ":8080/v1/buckets";
        assertThat(Http.once("POST", buckets + "/" + bucket + "/batch", "{}").statusCode())
                .isEqualTo(401);
        assertThat(Http.once("GET", buckets, "").body()).contains("\"led\"").doesNotContain('"' + bucket + '"');
    }

    private static RawSocket opened(String commands, String lastReply) {
        var socket = new RawSocket(site.nodes.host(0), 6380);
        socket.send(commands).readThrough(lastReply);
        return socket;
    }

    private static void putUser(String name, String bucket) {
        var user = JsonObject.of("defaultBucket", bucket, "password", password(name));
        LoopbackNodes.awaitTrue(
                "the user is stored",
                () -> site.admin.code(0, "PUT", "users/" + name, user.encode()).equals("ok"));
    }

    private static List<String> as(String user, String commands) {
        List<String> replies = anonymously(site, "AUTH " + user + " " + password(user) + ";" + commands);
        return replies.subList(1, replies.size());
    }

    private static List<String> anonymously(BackupSite at, String commands) {
        return Redis.ask(at.nodes.host(0), 6380, Redis.parse(commands));
    }
}
