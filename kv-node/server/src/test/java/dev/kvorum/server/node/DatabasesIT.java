package dev.kvorum.server.node;

import static dev.kvorum.server.door.RespText.numbered;
import static dev.kvorum.server.door.WebUsers.bearer;
import static dev.kvorum.server.door.WebUsers.password;
import static dev.kvorum.server.node.LoopbackNodes.awaitTrue;
import static dev.kvorum.server.node.Redis.parse;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Slots;
import dev.kvorum.keys.Policy;
import dev.kvorum.storage.Count;
import dev.kvorum.testkit.RedisTalk;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Three real nodes have a Redis bucket for anonymous clients, and one for each of two users. All scenes run with
 * buckets of one slot, and then with sharded ones of the same names.
 */
@Timeout(180)
class DatabasesIT extends OnRealNodes {

    private static final String LONG_LIST = (" " + "x".repeat(1_000)).repeat(50);

    private boolean isSharded;

    @Test
    void aRedisBucketIsOneServerWithSixteenDatabases() throws Exception {
        Path keys = Files.createDirectory(directory.resolve("keys"));
        Files.writeString(keys.resolve("policy.yaml"), Policy.OPEN.text());
        Files.writeString(keys.resolve("backup.yaml"), "directory: " + Files.createDirectory(directory.resolve("s")));
        start(Map.of("KV_NODE_KEYS", keys.toString(), "KVORUM_REQUEST_TIMEOUT_MS", "20000"));
        nodes.shards = 4;
        nodes.buckets.add(BucketSettings.redis("redis").withDatabase(0));
        nodes.foundAll();
        nodes.awaitLinked();
        runScenes();

        isSharded = true;
        declare(bucket("redis").put("database", 0));
        runScenes();
    }

    private void runScenes() throws IOException {
        databasesAreApart();
        listingsKeepToTheirDatabase();
        countsFollowWritesAndExpiries();
        itLooksLikeOneServer();
        scriptsAreSharedAndTransactionsSelect();
        eventsAndBlockedClientsKeepToTheirDatabase();
        programsReachShardChannels();
        usersHaveARedisEach();
        new TrackingScenes(this).run();
        if (isSharded) {
            new TrackingScenes(this).listingScriptsAndLargeCopiesAreTrackedAndCounted();
            aPipelineInKeyOrderWaitsForAMove();
        }
        new OneMomentScenes(this).run();
        aUserWithPrefixesSeesAndFlushesOnlyThose();
        aFlushHidesTheKeysFromEveryReader();
        aFlushIsPartOfItsTransactionOrScript();
        aRestoreKeepsTheDatabases();
        evictionCoversAllDatabases();
        deletionFreesAllDatabases();
    }

    private JsonObject bucket(String name) {
        return JsonObject.of("name", name, "redis", true, "crossSlot", isSharded);
    }

    private void declare(JsonObject bucket) {
        admin.ask(0, "POST", "buckets", bucket.encode());
        String count = "KV.BUCKET " + bucket.getString("name") + ":1 DBSIZE";
        awaitTrue(
                "all nodes serve the bucket",
                () -> IntStream.range(0, 3).allMatch(node -> ask(node, count).contains(":0")));
    }

    private void databasesAreApart() {
        assertThat(ask(0, inEachDatabase("SELECT #;SET k #"))).containsOnly("+OK");
        assertThat(ask(1, "SELECT 9;GET k;KEYS *;FLUSHDB;DBSIZE;SELECT 16;KV.BUCKET redis:15 GET k;SELECT 0;GET k"))
                .containsExactly(
                        "+OK", "$1 9", "*1 $1 k", "+OK", ":0", "-ERR DB index is out of range", "$2 15", "+OK", "$1 0");
        assertThat(nodes.http(2, "GET", "redis:7/keys/k").body()).isEqualTo("7");
        assertThat(nodes.http(2, "GET", "redis:9/keys").body()).contains("\"keys\":[]");
        assertThat(nodes.http(2, "GET", "default:1/keys/k").body()).contains("bucket_unknown", "redis: true");
        assertThat(ask(1, "KV.BUCKET default:0;SET k v")).allMatch(reply -> reply.startsWith("-ERR bucket_unknown"));
        // More keys than a page holds, of which none may be skipped where it ends.
        assertThat(ask(0, inEachDatabase("SELECT #;MSET" + numbered(70, " {t}# v"))))
                .containsOnly("+OK");
        assertThat(ask(2, "FLUSHALL;" + inEachDatabase("KV.BUCKET redis:# DBSIZE")))
                .containsOnly("+OK", ":0");
    }

    /** The keys a to d lie in different slots, and the first pipeline is long enough to travel as one program. */
    private void listingsKeepToTheirDatabase() {
        String script = "EVAL return(redis.call('get','b')) 0";
        assertThat(ask(0, "SELECT 1;SET a 1;SET b 1;SET c 1;SET d 1;SELECT 2;SET b two;" + script))
                .endsWith("$3 two");
        assertThat(ask(1, "SELECT 1;DBSIZE;SELECT 2;RANDOMKEY;SELECT 3;RANDOMKEY"))
                .containsExactly("+OK", ":4", "+OK", "$1 b", "+OK", "$-1");
        awaitTrue("one page has all", () -> ask(2, "SELECT 2;SCAN 0").contains("*2 $1 0 *1 $1 b"));
        awaitTrue("INFO has both", () -> call(2, "INFO", "keyspace").matches("(?s).*db1:keys=4,.*db2:keys=1,.*"));
        assertThat(ask(1, "SELECT 1;MULTI;MOVE a 2;COPY c d DB 2;SELECT 2;MGET a b d;EXEC;FLUSHALL"))
                .endsWith("*4 :1 :1 +OK *3 $1 1 $3 two $1 1", "+OK");
    }

    private void aFlushIsPartOfItsTransactionOrScript() {
        ask(0, "FLUSHALL;SELECT 8;SET other 1;SELECT 9;RPUSH list" + LONG_LIST + ";MSET" + numbered(3_000, " k# v"));
        assertThat(ask(1, "SELECT 9;MULTI;SET new 1;FLUSHDB x;FLUSHDB ASYNC;GET k1;SET k2 new;KEYS *;EXEC;DBSIZE"))
                .endsWith("*6 +OK -ERR syntax error +OK $-1 +OK *1 $2 k2", ":1");
        assertThat(ask(2, "SELECT 9;MULTI;FLUSHDB;DISCARD;MGET k2 k3 new;LLEN list;SELECT 8;GET other"))
                .endsWith("*3 $3 new $-1 $-1", ":0", "+OK", "$1 1");
        assertThat(call(0, "EVAL_RO", "return redis.call('flushall')", "0")).startsWith("-ERR Write commands");
        assertThat(call(0, "EVAL", "redis.call('flushall') return redis.call('incr', 'a')", "0"))
                .isEqualTo(":1\r\n");
        assertThat(ask(1, "DEL a;SELECT 8;DBSIZE;SELECT 9;DBSIZE")).containsExactly(":1", "+OK", ":0", "+OK", ":0");
    }

    private void countsFollowWritesAndExpiries() {
        assertThat(ask(0, "SELECT 4;MSET" + numbered(300, " k# v") + ";DBSIZE;DEL k1 k2;SET brief v PX 1;DBSIZE"))
                .startsWith("+OK", "+OK", ":300", ":2");
        awaitTrue(
                "the expired key is not counted",
                () -> ask(1, "SELECT 4;DBSIZE").contains(":298"));
        assertThat(ask(1, "SELECT 5;SET one v EX 1000;DBSIZE")).endsWith(":1");
        awaitTrue(
                "INFO has the small database beside the large one",
                () -> call(2, "INFO", "keyspace")
                        .matches("(?s).*db4:keys=298,expires=0,.*db5:keys=1,expires=1,avg_ttl=\\d{6,7}\\D.*"));

        // The keys b and a lie in the first and the last quarter of the slots.
        assertThat(ask(2, "SELECT 6;MSET a 1 b 1" + ";RANDOMKEY".repeat(30))).containsOnly("+OK", "$1 a", "$1 b");
        assertThat(ask(2, "SELECT 4" + ";RANDOMKEY".repeat(20)).stream().skip(1).distinct())
                .hasSizeGreaterThan(10)
                .allMatch(reply -> reply.matches("\\$\\d k\\d+"));
        assertThat(ask(0, "FLUSHALL;SELECT 4;DEL brief;DBSIZE")).endsWith(":0");
        awaitTrue("INFO has no database", () -> !call(2, "INFO", "keyspace").contains("keys="));
    }

    private void itLooksLikeOneServer() {
        assertThat(call(0, "INFO")).contains("redis_mode:standalone", "cluster_enabled:0");
        assertThat(call(0, "EVAL", "return redis.call('INFO')", "0"))
                .contains("redis_mode:standalone", "cluster_enabled:0")
                .containsPattern("run_id:[0-9a-f]{40}")
                .containsPattern("used_memory:[1-9]");
        assertThat(ask(0, "CLUSTER SLOTS;CLUSTER NODES"))
                .containsOnly("-ERR This instance has cluster support disabled");
        assertThat(ask(0, "CLUSTER INFO;CLUSTER NODES").getLast()).contains("myself,master");
        assertThat(String.join(" ", ask(0, "HELLO 2;CONFIG GET databases"))).contains("standalone", "databases $2 16");
        assertThat(ask(0, "CONFIG GET hll-*;CONFIG SET hll-sparse-max-bytes 2000;CONFIG GET hll-sparse-max-bytes"))
                .satisfiesExactly(
                        before -> assertThat(before).endsWith("hll-sparse-max-bytes $4 3000"),
                        set -> assertThat(set).isEqualTo("+OK"),
                        after -> assertThat(after).endsWith("hll-sparse-max-bytes $4 2000"));
        assertThat(ask(0, "CONFIG SET hll-sparse-max-bytes 3000")).containsExactly("+OK");
        List<String> other = ask(0, "KV.BUCKET default;HELLO 2;SELECT 1;EVAL return 0;RPOPLPUSH a b");
        assertThat(other.get(1)).contains("mode $7 cluster");
        assertThat(other.subList(2, 5)).allMatch(reply -> reply.contains("copy the keys"));
    }

    private void scriptsAreSharedAndTransactionsSelect() {
        String library = "#!lua name=l\nredis.register_function('f', function() return redis.call('get', 'k') end)";
        call(0, "FUNCTION", "LOAD", library);
        String sha = call(0, "SCRIPT", "LOAD", "redis.call('select', 5) return redis.call('incr', 'k')")
                .lines()
                .toList()
                .getLast();
        assertThat(ask(1, "SELECT 4;SET k four;FCALL f 0;EVALSHA " + sha + " 0;GET k"))
                .containsExactly("+OK", "+OK", "$4 four", ":1", "$4 four");
        assertThat(ask(2, "MULTI;SELECT 4;FCALL f 0;SELECT 5;INCR k;EXEC;GET k"))
                .endsWith("*4 +OK $4 four +OK :2", "$1 2");
        assertThat(ask(2, "SELECT 4;MULTI;SELECT 5;DISCARD;GET k")).endsWith("$4 four");
        assertThat(ask(2, "SELECT 4;WATCH k;SET k new;MULTI;SELECT 5;DEL k;EXEC;GET k"))
                .endsWith("*-1", "$3 new");
        assertThat(ask(2, "FLUSHALL")).containsOnly("+OK");
    }

    private void eventsAndBlockedClientsKeepToTheirDatabase() throws IOException {
        try (var first = new RedisTalk(nodes.host(1), 6379);
                var second = new RedisTalk(nodes.host(1), 6379);
                var subscriber = new RedisTalk(nodes.host(2), 6379)) {
            first.send(parse("KV.BUCKET redis:1 BLPOP jobs 0"));
            awaitTrue("one waits", () -> nodes.server(1).process().broker().blockedClients() == 1);
            second.send(parse("KV.BUCKET redis:2 BLPOP jobs 0"));
            awaitTrue("both wait", () -> nodes.server(1).process().broker().blockedClients() == 2);
            ask(0, "SELECT 2;RPUSH jobs two");
            assertThat(second.reply()).endsWith("two");
            ask(0, "RPUSH jobs one;MOVE jobs 1");
            assertThat(first.reply()).endsWith("one");

            ask(0, "SELECT 12;SET older v PX 500");
            subscriber.ask(parse("SELECT 3;CONFIG SET notify-keyspace-events Ex;PSUBSCRIBE __keyevent@*"));
            assertThat(subscriber.reply()).contains("__keyevent@12__:expired", "older");
            ask(0, "SELECT 7;SET newer v PX 1");
            assertThat(subscriber.reply()).contains("__keyevent@7__:expired", "newer");
        }
    }

    private void programsReachShardChannels() throws IOException {
        nodes.awaitFeature(Feature.QUEUED_SHARD_MESSAGES);
        try (var subscriber = new RedisTalk(nodes.host(2), 6379)) {
            subscriber.ask(parse("SSUBSCRIBE lock"));
            String script = "return{redis.call('PUBSUB','SHARDNUMSUB','lock'),redis.call('SPUBLISH','lock','one')}";
            assertThat(ask(0, "EVAL " + script + " 0;MULTI;SPUBLISH lock two;EXEC"))
                    .containsExactly("*2 *2 $4 lock :1 :1", "+OK", "+QUEUED", "*1 :1");
            assertThat(subscriber.reply()).endsWith("smessage $4 lock $3 one");
            assertThat(subscriber.reply()).endsWith("smessage $4 lock $3 two");
        }
    }

    private void usersHaveARedisEach() {
        for (String name : List.of("ada", "bob")) {
            declare(bucket(name));
            if (!isSharded) {
                addUser(name);
            }
            assertThat(ask(1, login(name) + ";SELECT 3;SET k " + name)).containsOnly("+OK");
        }
        List<String> replies =
                ask(1, login("ada") + ";FLUSHALL;KV.BUCKET bob:3 GET k;" + login("bob") + ";SELECT 3;GET k");
        assertThat(replies.get(2)).startsWith("-NOPERM");
        assertThat(replies).endsWith("$3 bob");
        assertThat(nodes.http(1, "GET", "bob:3/keys/k", bearer("bob")).body()).isEqualTo("bob");
        assertThat(nodes.http(1, "GET", "bob:3/keys/k", bearer("ada")).statusCode())
                .isEqualTo(403);
    }

    private void aUserWithPrefixesSeesAndFlushesOnlyThose() {
        var right = JsonObject.of("bucket", "redis", "prefix", "own:", "allow", List.of("read", "write"));
        var user = JsonObject.of("defaultBucket", "redis", "password", password("owner"), "rights", List.of(right));
        admin.ask(0, "PUT", "users/owner", user.encode());
        awaitTrue("it can log in", () -> ask(1, login("owner")).contains("+OK"));
        assertThat(ask(0, "MSET own:a 1 own:b 1 other 1;SELECT 1;SET own:c 1")).containsOnly("+OK");

        assertThat(ask(1, login("owner") + ";DBSIZE;KEYS *a;FLUSHDB;DBSIZE;SELECT 1;DBSIZE;SELECT 2;FLUSHALL"))
                .containsExactly("+OK", ":2", "*1 $5 own:a", "+OK", ":0", "+OK", ":1", "+OK", "+OK");
        assertThat(ask(0, "KEYS *;SELECT 1;DBSIZE")).containsExactly("*1 $5 other", "+OK", ":0");
    }

    private void addUser(String name) {
        String user =
                JsonObject.of("defaultBucket", name, "password", password(name)).encode();
        awaitTrue(
                "the user is taken",
                () -> admin.code(0, "PUT", "users/" + name, user).equals("ok"));
        awaitTrue("it can log in", () -> ask(1, login(name)).contains("+OK"));
    }

    private void aPipelineInKeyOrderWaitsForAMove() {
        declare(bucket("unordered").put("pipelineOrder", "key"));
        assertThat(ask(1, "KV.BUCKET unordered;SET a 1;MOVE a 1;SELECT 1;GET a;COPY a b DB 2;SELECT 2;GET b"))
                .containsExactly("+OK", "+OK", ":1", "+OK", "$1 1", ":1", "+OK", "$1 1");
    }

    /** The leaders are still deleting the keys meanwhile, so the backup has to leave them out. */
    private void aFlushHidesTheKeysFromEveryReader() throws IOException {
        assertThat(ask(0, "FLUSHALL;SELECT 8;RPUSH list" + LONG_LIST)).endsWith(":50");
        String fill = "for i = 1, 10000 do redis.call('set', '{t}' .. i, 'v') end";
        assertThat(call(0, "KV.BUCKET", "redis:8", "EVAL", fill, "1", "{t}")).contains("$-1");
        try (var caching = new RedisTalk(nodes.host(1), 6379);
                var watching = new RedisTalk(nodes.host(2), 6379)) {
            assertThat(caching.ask(parse("HELLO 3;SELECT 8;CLIENT TRACKING ON;GET {t}9999")))
                    .endsWith("$1 v");
            watching.ask(parse("SELECT 8;WATCH {t}9998"));

            assertThat(ask(0, "SELECT 8;FLUSHDB;DBSIZE;KEYS *;GET {t}9997;MULTI;DBSIZE;EXEC;RPUSH list new"))
                    .containsExactly("+OK", "+OK", ":0", "*0", "$-1", "+OK", "+QUEUED", "*1 :0", ":1");

            assertThat(admin.job("POST", "backups", "{}").getString("phase")).isEqualTo("completed");
            assertThat(caching.reply()).isEqualTo(">2 $10 invalidate _");
            assertThat(caching.reply()).isEqualTo(">2 $10 invalidate *1 $7 {t}9999");
            assertThat(watching.ask(parse("MULTI;SET {t}9998 v;EXEC"))).endsWith("*-1");
        }
        assertThat(restoreInto("ada").getLong("keys")).isOne();
        assertThat(ask(1, "KV.BUCKET ada:8 LRANGE list 0 -1;KV.BUCKET ada:8 FLUSHDB;FLUSHALL"))
                .containsExactly("*1 $3 new", "+OK", "+OK");
    }

    private void aRestoreKeepsTheDatabases() {
        ask(0, "SET k zero;SELECT 15;SET k last;RPUSH list" + LONG_LIST);
        assertThat(admin.job("POST", "backups", "{}").getString("phase")).isEqualTo("completed");

        assertThat(restoreInto("ada").getLong("keys")).isEqualTo(3);
        assertThat(ask(0, "KV.BUCKET ada;GET k;SELECT 15;GET k;LINDEX list 25"))
                .containsExactly("+OK", "$4 zero", "+OK", "$4 last", "$1000 " + "x".repeat(1_000));
        assertThat(restoreInto("default").encode()).contains("partial", "2 keys do not fit");
        assertThat(ask(0, "KV.BUCKET default;GET k;DEL k")).contains("$4 zero");
    }

    private JsonObject restoreInto(String bucket) {
        return admin.job(
                "POST",
                "restores",
                JsonObject.of("bucket", "redis", "into", bucket).encode());
    }

    /** No database alone is above the limit. In a sharded bucket, only two of the four shards use their share. */
    private void evictionCoversAllDatabases() {
        String value = "v".repeat(50_000);
        assertThat(ask(0, "KV.BUCKET bob;" + inEachDatabase("SELECT #;MSET a " + value + " b " + value)))
                .containsOnly("+OK");
        admin.ask(
                0, "PUT", "buckets/bob", bucket("bob").put("maxBytes", 1 << 20).encode());
        awaitTrue("a third is evicted", () -> longValuesOfBob() <= (1 << 20) / value.length());
        assertThat(longValuesOfBob()).isGreaterThan(isSharded ? 4 : 16);
    }

    private int longValuesOfBob() {
        return ask(0, inEachDatabase("KV.BUCKET bob:# KEYS [ab]")).stream()
                .mapToInt(reply -> reply.charAt(1) - '0')
                .sum();
    }

    private void deletionFreesAllDatabases() throws IOException {
        try (var blocked = new RedisTalk(nodes.host(1), 6379)) {
            blocked.send(parse("KV.BUCKET redis:3 BLPOP jobs 0"));
            awaitTrue("it waits", () -> nodes.server(1).process().broker().blockedClients() == 1);
            admin.get(0, "node").getJsonArray("bucketIds").stream()
                    .skip(1)
                    .forEach(id -> admin.ask(0, "DELETE", "buckets/" + id, ""));
            assertThat(blocked.reply()).startsWith("-ERR bucket_unknown");
        }
        for (int node = 0; node < 3; node++) {
            var store = Objects.requireNonNull(nodes.server(node).process().store());
            awaitTrue(
                    "at most the tombstone in default is left",
                    () -> store.count(0, Slots.COUNT) instanceof Count.Counted(var objects) && objects <= 1);
        }
    }

    private static String inEachDatabase(String commands) {
        return numbered(16, ";" + commands).substring(1);
    }

    private static String login(String user) {
        return "AUTH " + user + " " + password(user);
    }
}
