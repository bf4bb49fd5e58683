package dev.kvorum.server.node;

import static dev.kvorum.server.node.LoopbackNodes.awaitTrue;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.testkit.RedisTalk;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Mistakes are undone by restoring a bucket beside the running one, and a result names what is not back. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class UndoIT {
    private static final int ELEMENTS = 3_000;
    private static final String QUORUMS = "'conflict':'siblings','read':'quorum','write':'quorum','sloppy':false";
    private static final String FAR = "4102444800000";

    private BackupSite site;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        site = new BackupSite(directory, 3);
        site.nodes.buckets.add(BucketSettings.redis("single").withDatabase(0));
        site.found(site.nodes.document("it", 4));
        site.nodes.awaitFeature(Feature.UNDO);
        declare("sharded", "'redis':true,'crossSlot':true,'pipelineOrder':'key','maxBytes':1073741824");
    }

    @AfterAll
    void stop() {
        site.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"single", "sharded"})
    void aFlushedRedisComesBackExactlyInANewBucket(String bucket) {
        fill(bucket);
        assertThat(ask(bucket, "CONFIG SET notify-keyspace-events Ex")).containsExactly("+OK");
        List<String> before = content(bucket);
        String backup = backUp();
        ask(bucket, "FLUSHALL;FUNCTION FLUSH;SET counter 1");

        String copy = bucket + "-restored";
        JsonObject job = restore(backup, bucket, "'into':'" + copy + "'");

        assertThat(job.getLong("keys")).isEqualTo(2 * 8 + 16);
        assertThat(job.getString("note")).isEqualTo("1 function library was restored");
        assertThat(content(copy)).isEqualTo(before);
        JsonObject settings = settings(bucket).put("name", copy);
        settings.remove("database");
        assertThat(settings(copy)).isEqualTo(settings);
        assertThat(ask(copy, "CONFIG GET notify-*").getFirst()).endsWith("xE");

        assertThat(restore(backup, bucket, "'into':'" + copy + "'").getString("note"))
                .isEqualTo("32 keys exist already, with the same values");
        ask(copy, "LSET list 1500 element-XXXX;SETRANGE string 2000000 MIDDLE;SELECT 15;SET hash other");
        assertThat(omission(backup, bucket, "'into':'" + copy + "'"))
                .contains("3 of them differ", "'list'", "'string'", "'hash' in database 15");
    }

    @Test
    void aResultNamesTheKeysAndLibrariesThatWereKept() {
        declare("shop", "'redis':true,'crossSlot':true");
        ask("shop", "SET same 1;SET lost 1;SELECT 3;RPUSH queue a b c");
        call("shop", "SET", "a'\n;" + "x".repeat(100), "old");
        List.of("kept", "equal", "lost").forEach(name -> load("shop", name, name, "old"));
        load("shop", "clashing", "taken", "old");
        String backup = backUp();
        ask("shop", "FLUSHALL;FUNCTION FLUSH;SET same 1;SELECT 3;RPUSH queue d");
        call("shop", "SET", "a'\n;" + "x".repeat(100), "new");
        load("shop", "kept", "kept", "new");
        load("shop", "equal", "equal", "old");
        load("shop", "later", "taken", "new");

        assertThat(omission(backup, "shop", "'existing':'keep'"))
                .startsWith("NOT all data is back: 3 keys exist already, and were kept, and 2 of them differ")
                .contains("'queue' in database 3", "'a%27%0a%3b" + "x".repeat(30) + "'...", "--into", "--overwrite")
                .contains("2 function libraries were not restored", "1 function library was restored")
                .contains("'kept' (the bucket has other code", "'clashing' (another library has")
                .doesNotContain("'same'");

        assertThat(omission(backup, "shop", "'existing':'overwrite'"))
                .contains("2 function libraries were not restored", "keys that the backup lacks were not deleted");
        assertThat(ask("shop", "FCALL kept 0;FCALL lost 0;FCALL taken 0;SELECT 3;LLEN queue"))
                .containsExactly("$3 new", "$3 old", "$3 new", "+OK", ":3");

        JsonObject unfit = site.admin.job("POST", "restores", json("'bucket':'shop','into':'led'"));
        assertThat(unfit.getString("phase")).isEqualTo("partial");
        assertThat(unfit.getJsonObject("cause").getString("message"))
                .contains("1 key does not fit", "'queue' in database 3 (", "(the bucket has no scripts)");
    }

    @ParameterizedTest
    @ValueSource(strings = {"View", "Full"})
    void onlyAFullAdministratorSeesTheNamesInAResult(String role) throws Exception {
        String bucket = "of-" + role.toLowerCase(Locale.ROOT);
        declare(bucket, "'redis':true");
        ask(bucket, "SET session:secret 1;SELECT 3;SET session:unfit 1");
        String backup = backUp();
        ask(bucket, "SET session:secret 2");
        String kept = run(backup, bucket, "'prefix':'session:'", "partial").getString("id");
        String none = run(backup, bucket, "'prefix':'session:x; y'", "partial").getString("id");
        String unfit = site.admin
                .job("POST", "restores", json("'bucket':'" + bucket + "','into':'led'"))
                .getString("id");
        String password = "the-long-password-of-the-role-" + role;
        String user = json("'defaultBucket':'led','password':'" + password + "','admin':'" + role + "'");
        site.admin.ask(0, "PUT", "users/" + bucket, user);

        for (String path : List.of("jobs", "jobs/" + kept, "jobs/" + none, "restores/" + unfit)) {
            var request = HttpRequest.newBuilder(URI.create("http://" + site.nodes.host(0) + ":9600/admin/v1/" + path))
                    .header("Authorization", "Bearer " + password);
            try (HttpClient client =
                    HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
                String shown = client.send(request.build(), HttpResponse.BodyHandlers.ofString())
                        .body();
                assertThat(shown).contains("partial");
                assertThat(shown.contains("session:")).as(shown).isEqualTo(role.equals("Full"));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void oneDatabaseComesBackAlone(boolean isSharded) {
        String bucket = "one-" + isSharded;
        declare(bucket, "'redis':true,'crossSlot':" + isSharded);
        ask(bucket, "SET job 1;SELECT 3;SET cart 1;SET other 1;RPUSH list" + each(" element-#"));
        load(bucket, "library", "answer", "old");
        String backup = backUp();
        ask(bucket, "DEL job;FUNCTION FLUSH;SELECT 3;FLUSHDB");

        assertThat(restore(backup, bucket, "'database':3").getLong("keys")).isEqualTo(3);
        assertThat(ask(bucket, "DBSIZE;FUNCTION LIST;SELECT 3;DBSIZE;LINDEX list 2499"))
                .containsExactly(":0", "*0", "+OK", ":3", "$12 element-2500");

        restore(backup, bucket, "'database':3,'prefix':'c','into':'" + bucket + "-copy'");
        assertThat(ask(bucket + "-copy", "DBSIZE;SELECT 3;KEYS *")).containsExactly(":0", "+OK", "*1 $4 cart");
        assertThat(restore(backup, bucket, "'database':0").getLong("keys")).isOne();
        assertThat(omission(backup, bucket, "'database':4")).contains("no key in database 4 in bucket " + bucket);
        for (String wrong : List.of("16", "-1", "'3'")) {
            assertThat(site.admin.code(0, "POST", "restores", json("'bucket':'led','database':" + wrong)))
                    .isEqualTo("bad_request");
        }
    }

    @Test
    void aRestoreGoesBeforeASlowBackupWhoseIdStaysValid() {
        declare("urgent", "'redis':true");
        ask("urgent", "SET lost 1");
        String backup = backUp();
        ask("urgent", "DEL lost;RPUSH ballast" + each(" #" + "x".repeat(500)));
        site.use("directory: " + site.store + "\nbytesPerSecondPerNode: 102400");
        String slow = site.admin.ask(0, "POST", "backups", "{\"full\":true}").getString("id");
        try {
            awaitTrue("it runs", () -> phaseOf(slow).equals("running"));
            String next = site.admin.ask(0, "POST", "backups", "{}").getString("id");
            assertThat(site.admin.get(0, "jobs/" + next).encode()).contains("behind backup " + slow);

            String undo = site.admin
                    .ask(0, "POST", "restores", json("'bucket':'urgent','backup':'" + backup + "'"))
                    .getString("id");
            assertThat(site.admin.get(0, "jobs/" + slow).encode()).contains("interrupted", "behind restore " + undo);
            awaitTrue("the restore begins", () -> !phaseOf(undo).equals("waiting"));
        } finally {
            site.useDirectory();
        }

        awaitTrue("the backup completes", () -> phaseOf(slow).equals("completed"));
        assertThat(site.admin.get(0, "backups/" + slow).getString("id")).isNotEqualTo(slow);
        assertThat(ask("urgent", "GET lost;DEL ballast")).containsExactly("$1 1", ":1");
    }

    private String phaseOf(String job) {
        return site.admin.get(0, "jobs/" + job).getString("phase");
    }

    @Test
    void aBackupAfterTheFlushIsNotTakenForASuccess() {
        declare("late", "'redis':true");
        ask("late", "SET a 1;SET b 1;DEL b;SET c 1 PX 1;FLUSHALL");
        backUp();

        assertThat(omission("latest", "late", "'into':'late-1'"))
                .startsWith("no key was restored")
                .contains("--at or --before");

        ask("late", "SET a 2");
        backUp();
        assertThat(restore("latest", "late", "'into':'late-2'").getString("note"))
                .contains("if it was taken after the mistake");
    }

    @Test
    void aDeletedBucketComesBackUnderAnotherNameWithoutItsExpiredKeys() {
        declare("gone", "'mode':'leader','maxPairBytes':20000," + QUORUMS);
        ask("gone", "SET lasting 1;SET deleted 1;DEL deleted;SET dead 1 PX 1;SET brief 1 PX 6000");
        String backup = backUp();
        awaitTrue("the key expires", () -> ask("gone", "EXISTS brief").contains(":0"));
        String id = site.admin.get(0, "node").getJsonArray("bucketIds").stream()
                .map(Object::toString)
                .filter(each -> each.startsWith("gone."))
                .findFirst()
                .orElseThrow();
        site.admin.ask(0, "DELETE", "buckets/" + id, "");

        assertThat(site.admin.code(0, "POST", "restores", json("'bucket':'gone'")))
                .isEqualTo("bucket_unknown");
        JsonObject job = restore(backup, "gone", "'into':'back'");

        assertThat(job.getLong("keys")).isOne();
        assertThat(job.getString("note")).isEqualTo("1 key has expired since, and was not restored");
        assertThat(settings("back").getInteger("maxPairBytes")).isEqualTo(20_000);
    }

    @Test
    void siblingsKeepTheirOrderAndContentTypes() throws Exception {
        declare("web", "'mode':'quorum'," + QUORUMS);
        String none = contextOf("web/keys/cart");
        http("PUT", "web/keys/cart", none, "text/plain");
        http("PUT", "web/keys/cart", none, "image/png");
        none = contextOf("web/keys/contested");
        http("PUT", "web/keys/contested", none, "text/csv");
        http("DELETE", "web/keys/contested", none, "");
        String backup = backUp();

        assertThat(restore(backup, "web", "'into':'web-1'").getLong("keys")).isEqualTo(2);

        HttpResponse<String> cart = http("GET", "web-1/keys/cart", "", "");
        assertThat(cart.statusCode()).isEqualTo(300);
        assertThat(cart.body()).containsSubsequence("image/png", "of image/png", "text/plain", "of text/plain");
        HttpResponse<String> contested = http("GET", "web-1/keys/contested", "", "");
        assertThat(contested.body()).contains("of text/csv");
        assertThat(contested.statusCode())
                .isEqualTo(http("GET", "web/keys/contested", "", "").statusCode());
        assertThat(ask("web-1", "GET cart;GET contested")).containsExactly("$12 of image/png", "$-1");
        assertThat(omission(backup, "web", "'into':'led'")).contains("2 keys had siblings");
    }

    @Test
    void anOpenConnectionFollowsTheDatabaseNumberButABlockedCommandStays() throws IOException {
        declare("next", "'redis':true");
        ask("next", "SELECT 5;SET where next");
        try (var open = new RedisTalk(site.nodes.host(0), 6380);
                var blocked = new RedisTalk(site.nodes.host(0), 6380)) {
            assertThat(open.ask(Redis.parse("SELECT 5;GET where"))).endsWith("$-1");
            blocked.send(Redis.parse("BLPOP waiting 0"));
            awaitTrue("it blocks", () -> ask("single", "CLIENT LIST").getFirst().contains("flags=b"));

            moveNumber("single", "next");
            assertThat(open.ask(Redis.parse("GET where"))).containsExactly("$4 next");
            ask("next", "RPUSH waiting new");
            ask("single", "RPUSH waiting old");
            assertThat(blocked.reply()).endsWith("old");

            moveNumber("next", "single");
            assertThat(open.ask(Redis.parse("GET where"))).containsExactly("$-1");
        }
    }

    private void moveNumber(String from, String to) {
        site.admin.ask(0, "PUT", "buckets/" + from, json("'name':'" + from + "','redis':true"));
        site.admin.ask(0, "PUT", "buckets/" + to, json("'name':'" + to + "','redis':true,'database':0"));
        awaitTrue("the node has the number", () -> settings(to).containsKey("database"));
    }

    private void fill(String bucket) {
        for (int database : List.of(0, 15)) {
            String in = bucket + ":" + database;
            ask(in, "RPUSH list" + each(" element-#") + ";SADD set" + each(" member-#"));
            ask(in, "ZADD sorted" + each(" #.5 member-#") + ";HSET hash" + each(" field-# value-#"));
            ask(in, "HPEXPIREAT hash " + FAR + " FIELDS 2 field-7 field-2000;PEXPIREAT list " + FAR);
            ask(in, "HSET small a 1 b 2;HPEXPIREAT small " + FAR + " FIELDS 1 a;SET counter 2152 PXAT " + FAR);
            ask(in, "SETRANGE string 5000000 end;SETRANGE string 2000000 middle");
            ask(in, each(";XADD stream 1-# job number-#").substring(1) + ";XDEL stream 1-5");
            ask(in, "XGROUP CREATE stream workers 0;XREADGROUP GROUP workers ada COUNT 2000 STREAMS stream >");
            ask(in, "XACK stream workers 1-1;XCLAIM stream workers bob 0 1-2;XGROUP CREATE stream late $");
        }
        IntStream.range(0, 16).forEach(database -> ask(bucket + ":" + database, "SET number " + database));
        load(bucket, "library", "answer", "\u00e4");
    }

    private List<String> content(String bucket) {
        List<String> replies = new ArrayList<>(ask(bucket, "FUNCTION LIST WITHCODE;FCALL answer 0"));
        IntStream.range(0, 16).forEach(database -> replies.addAll(ask(bucket + ":" + database, "GET number;DBSIZE")));
        for (String in : List.of(bucket + ":0", bucket + ":15")) {
            replies.addAll(ask(in, "LRANGE list 0 -1;SMEMBERS set;ZRANGE sorted 0 -1 WITHSCORES;HGETALL hash"));
            replies.addAll(ask(in, "HPEXPIRETIME hash FIELDS 3 field-7 field-8 field-2000;PEXPIRETIME list"));
            replies.addAll(ask(in, "HGETALL small;HPEXPIRETIME small FIELDS 2 a b;GET counter;PEXPIRETIME counter"));
            replies.addAll(ask(in, "XINFO STREAM stream FULL COUNT 0"));
            replies.add(Integer.toString(ask(in, "GET string").hashCode()));
        }
        return replies;
    }

    private static String each(String pattern) {
        return IntStream.rangeClosed(1, ELEMENTS)
                .mapToObj(number -> pattern.replace("#", Integer.toString(number)))
                .collect(Collectors.joining());
    }

    private void load(String bucket, String library, String function, String result) {
        String code = "#!lua name=%s\nredis.register_function('%s', function() return '%s' end)"
                .formatted(library, function, result);
        call(bucket, "FUNCTION", "LOAD", code);
    }

    private void call(String bucket, String... words) {
        ask(bucket, List.of(List.of(words)));
    }

    private List<String> ask(String bucket, String commands) {
        return ask(bucket, Redis.parse(commands));
    }

    private List<String> ask(String bucket, List<List<String>> commands) {
        List<List<String>> all = new ArrayList<>(commands);
        all.addFirst(List.of("KV.BUCKET", bucket));
        List<String> replies = Redis.ask(site.nodes.host(0), 6380, all);
        assertThat(replies).noneMatch(reply -> reply.startsWith("-"));
        return replies.subList(1, replies.size());
    }

    private String contextOf(String path) throws Exception {
        return http("GET", path, "", "").headers().firstValue("Kvorum-Context").orElseThrow();
    }

    private HttpResponse<String> http(String method, String path, String context, String type) throws Exception {
        var request = HttpRequest.newBuilder(URI.create("http://" + site.nodes.host(0) + ":8080/v1/buckets/" + path))
                .method(method, HttpRequest.BodyPublishers.ofString(type.isEmpty() ? "" : "of " + type));
        if (!context.isEmpty()) {
            request.header("Kvorum-Context", context);
        }
        if (!type.isEmpty()) {
            request.header("Content-Type", type);
        }
        try (HttpClient client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
        }
    }

    private void declare(String bucket, String fields) {
        site.admin.ask(0, "POST", "buckets", json("'name':'" + bucket + "'," + fields));
        List<List<String>> count = Redis.parse("KV.BUCKET " + bucket + ";DBSIZE");
        awaitTrue(
                "all nodes serve the bucket",
                () -> IntStream.range(0, 3)
                        .allMatch(node ->
                                Redis.ask(site.nodes.host(node), 6380, count).contains(":0")));
    }

    private JsonObject settings(String bucket) {
        return site.admin.get(0, "node").getJsonArray("buckets").stream()
                .map(JsonObject.class::cast)
                .filter(each -> each.getString("name").equals(bucket))
                .findFirst()
                .orElseThrow();
    }

    private String backUp() {
        JsonObject job = site.admin.job("POST", "backups", "{}");
        assertThat(job.getString("phase")).as("%s", job).isEqualTo("completed");
        return job.getString("id");
    }

    private JsonObject restore(String backup, String bucket, String fields) {
        return run(backup, bucket, fields, "completed");
    }

    /** What a restore has left out. */
    private String omission(String backup, String bucket, String fields) {
        return run(backup, bucket, fields, "partial").getJsonObject("cause").getString("message");
    }

    private JsonObject run(String backup, String bucket, String fields, String phase) {
        JsonObject job = site.admin.job(
                "POST", "restores", json("'backup':'" + backup + "','bucket':'" + bucket + "'," + fields));
        assertThat(job.getString("phase")).as("%s", job).isEqualTo(phase);
        return job;
    }

    private static String json(String fields) {
        return "{" + fields.replace('\'', '"') + "}";
    }
}
