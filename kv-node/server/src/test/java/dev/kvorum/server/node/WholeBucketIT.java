package dev.kvorum.server.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.BucketTraits;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.Slots;
import dev.kvorum.server.door.EventReader;
import dev.kvorum.server.door.FakeUsers;
import io.vertx.core.json.JsonObject;
import java.io.OutputStream;
import java.net.Socket;
import java.net.http.HttpClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests buckets with one slot and large values, and the commands on a whole bucket, on three real nodes. */
class WholeBucketIT extends OnRealNodes {

    private static final String REDIS = ":8080/v1/buckets/redis/";

    @Test
    void allDoorsObeyTheTraitsAndSeeTheWholeBucket() throws Exception {
        start(Map.of("KVORUM_LOOPS", "1", "KVORUM_REQUEST_TIMEOUT_MS", "9000", "KVORUM_STOP_GRACE_MS", "1"));
        var traits = new BucketTraits(true, false, BucketTraits.MAX_PAIR_BYTES, false);
        nodes.buckets.add(BucketSettings.led("redis").with(traits));
        nodes.buckets.add(BucketSettings.led("large")
                .with(new BucketTraits(true, false, BucketTraits.MAX_LEADER_PAIR_BYTES, true)));
        nodes.buckets.add(BucketSettings.led("spread")
                .with(new BucketTraits(false, false, BucketTraits.MAX_LEADER_PAIR_BYTES, false)));
        nodes.foundAll();
        nodes.awaitFirstHomes();
        LoopbackNodes.awaitTrue(
                "the slot has a leader", () -> ask(0, "redis", "DBSIZE").equals(List.of(":0")));
        commandsKeepTheirPlaceInAPipeline("default");
        commandsKeepTheirPlaceInAPipeline("redis");
        pairsAreBoundedByTheirBucket();
        watchAndBatchFindTheSlot();
        scanTellsKindsAndHidesPages();
        listingsSpanPages();
        keysMayBeEmptyOrLong("default");
        keysMayBeEmptyOrLong("large");
        valuesMayHaveMegabytes();
        stringsMayBeChunkedAndAnswersStreamed();
        flushKeepsToTheRightsAndTheBucket();
        aLimitMakesTheBucketACache();
        int slot = Slots.slotOf("redis".getBytes(UTF_8));
        assertThat(ask(0, "redis", "CLUSTER INFO")).contains("kvorum_slot_redis:" + slot, "kvorum_slot_:" + slot);
        flushesAtOnceDeleteEachKeyOnce();
        listIsCopiedWhenAWriteOvertakesIt();
        poppedListOutlivesItsLeaderAndDelaysTheStopOfItsClientsNode();
    }

    private void commandsKeepTheirPlaceInAPipeline(String bucket) {
        assertThat(ask(1, bucket, "MSET a 1 b 1", "FLUSHDB", "KV.ONCE id SET c 1", "KEYS *", "RANDOMKEY", "RANDOMKEY"))
                .containsExactly("+OK", "+OK", "+OK", "*1", "c", "c", "c");
        assertThat(ask(2, bucket, "FLUSHDB now", "KEYS c", "FLUSHALL ASYNC", "KEYS *", "RANDOMKEY"))
                .containsExactly("-ERR syntax error", "*1", "c", "+OK", "*0", "$-1");
    }

    private void pairsAreBoundedByTheirBucket() {
        String most = "v".repeat(BucketTraits.MAX_PAIR_BYTES - 3);
        assertThat(admin.send(0, "PUT", REDIS + "keys/big", most).statusCode()).isEqualTo(201);
        assertThat(admin.send(1, "GET", REDIS + "keys/big", "").body()).isEqualTo(most);
        assertThat(ask(2, "redis", "GET big")).containsExactly(most);
        assertThat(admin.send(0, "PUT", REDIS + "keys/big", most + 'v').statusCode())
                .isEqualTo(413);
        assertThat(admin.send(0, "PUT", ":8080/v1/buckets/default/keys/big", most)
                        .statusCode())
                .isEqualTo(413);
    }

    private void watchAndBatchFindTheSlot() throws Exception {
        String batch = """
                {"atomic":true,"operations":[{"op":"delete","key":"big"},{"op":"put","key":"b","value":"%s"}]}
                """.formatted("v".repeat(20_000));
        String url = "http://" + nodes.host(1) + REDIS + "watch?prefix=b";
        try (var watch = new EventReader(HttpClient.Version.HTTP_1_1, url)) {
            assertThat(watch.until("progress")).anyMatch(event -> event.startsWith("put {\"key\":\"big\""));
            assertThat(admin.send(2, "POST", REDIS + "batch", batch).statusCode())
                    .isEqualTo(200);
            watch.until("delete {\"key\":\"big\"");
        }
        assertThat(ask(0, "redis", "DEL b", "DBSIZE", "SCAN 0")).containsExactly(":1", ":0", "*2", "0", "*0");
    }

    private void scanTellsKindsAndHidesPages() {
        String push = "RPUSH list " + "v".repeat(6_000);
        assertThat(ask(0, "redis", push, push, push, "HSET hash a 1", "SADD set a", "ZADD zset 1 a", "SET string 1"))
                .containsExactly(":1", ":2", ":3", ":1", ":1", ":1", "+OK");
        assertThat(ask(1, "redis", "XADD stream 1-1 a 1", "DBSIZE")).containsExactly("1-1", ":6");
        for (String kind : List.of("list", "hash", "set", "zset", "string", "stream")) {
            assertThat(ask(2, "redis", "SCAN 0 TYPE " + kind)).containsExactly("*2", "0", "*1", kind);
        }
        assertThat(ask(2, "redis", "FLUSHDB", "DBSIZE", "LLEN list")).containsExactly("+OK", ":0", ":0");
    }

    private void keysMayBeEmptyOrLong(String bucket) {
        nodes.awaitFeature(Feature.LARGE_VALUES);
        String longest = "k".repeat(Key.MAX_BYTES);
        assertThat(ask(0, bucket, "SET \"\" none", "SET " + longest + " long", "SET k short", "SET k" + longest + " 1"))
                .containsExactly(
                        "+OK", "+OK", "+OK", "-ERR key_too_large the key has 8193 bytes; a key has at most 8192");
        assertThat(ask(1, bucket, "MGET \"\" " + longest)).containsExactly("*2", "none", "long");
        String path = ":8080/v1/buckets/" + bucket;
        assertThat(admin.send(2, "GET", path + "/keys/" + longest, "").body()).isEqualTo("long");
        assertThat(admin.send(2, "POST", path + "/batch", "{\"operations\":[{\"op\":\"get\",\"key\":\"\"}]}")
                        .body())
                .contains("\"value\":\"none\"");

        List<Object> listed = new ArrayList<>();
        for (String cursor = ""; cursor != null && listed.size() < 4; ) {
            var page = new JsonObject(admin.send(listed.size() % 3, "GET", path + "/keys?limit=1&cursor=" + cursor, "")
                    .body());
            page.getJsonArray("keys").forEach(listed::add);
            cursor = page.getString("cursor");
        }
        assertThat(listed).containsExactlyInAnyOrder("", "k", longest);
        assertThat(ask(2, bucket, "FLUSHDB", "EXISTS \"\" " + longest)).containsExactly("+OK", ":0");
    }

    private void valuesMayHaveMegabytes() throws Exception {
        String value = "v".repeat(600_000);
        String path = ":8080/v1/buckets/large/";
        assertThat(admin.send(0, "PUT", path + "keys/a", value).statusCode()).isEqualTo(201);
        try (var watch =
                new EventReader(HttpClient.Version.HTTP_1_1, "http://" + nodes.host(1) + path + "watch?key=a")) {
            assertThat(watch.until("progress"))
                    .anyMatch(event -> event.endsWith("\"valueBase64\":\"" + "dnZ2".repeat(200_000) + "\"}"));
        }
        assertThat(ask(1, "large", "SETBIT b 33554431 1", "STRLEN b", "SETRANGE b 67117055 x")
                        .toString())
                .startsWith("[:0, :4194304, -ERR string exceeds");
        List<List<String>> commands = List.of(
                List.of("KV.BUCKET", "large"),
                List.of("EVAL", "return redis.call('RPUSH', KEYS[1], ARGV[1])", "1", "", value),
                List.of("BLPOP", "", "1"),
                List.of("PUBLISH", "channel", value),
                List.of("GET", "a"));
        assertThat(Redis.ask(nodes.host(2), 6379, commands))
                .satisfiesExactly(
                        reply -> assertThat(reply).startsWith("+OK"),
                        reply -> assertThat(reply).startsWith(":1"),
                        reply -> assertThat(reply.contains(value)).isTrue(),
                        reply -> assertThat(reply).startsWith(":0"),
                        reply -> assertThat(reply.contains(value)).isTrue());
    }

    private void stringsMayBeChunkedAndAnswersStreamed() throws Exception {
        String value =
                IntStream.range(0, 620_000).mapToObj(number -> number + ",").collect(Collectors.joining());
        String path = ":8080/v1/buckets/large/";
        assertThat(admin.send(0, "PUT", path + "keys/a", value).statusCode()).isEqualTo(204);
        assertThat(admin.send(1, "GET", path + "keys/a", "").body().equals(value))
                .isTrue();
        LoopbackNodes.awaitTrue(
                "a stale read finds it too",
                () -> admin.send(2, "GET", path + "keys/a?r=one", "").body().equals(value));
        assertThat(admin.send(2, "POST", path + "batch", "{\"operations\":[{\"op\":\"get\",\"key\":\"a\"}]}")
                        .body())
                .contains("{\"kind\":\"string\",\"size\":" + value.length());

        String element = value.substring(0, 3_000_000);
        List<List<String>> commands = new ArrayList<>(Redis.parse("KV.BUCKET large; MULTI"));
        commands.add(List.of("SET", "b", value + "!"));
        commands.addAll(Redis.parse("GETRANGE b -200000 -1; EXEC; MGET a none; STRLEN b"));
        commands.add(List.of("HSET", "hash", "field", value));
        commands.add(List.of("RPUSH", "list", element, element, element));
        commands.addAll(Redis.parse("LRANGE list 0 -1; PING"));
        assertThat(Redis.ask(nodes.host(2), 6379, commands).subList(4, commands.size()))
                .satisfiesExactly(
                        reply -> assertThat(reply.contains(value.substring(value.length() - 199_999) + "!"))
                                .isTrue(),
                        reply -> assertThat(reply.contains(value)).isTrue(),
                        reply -> assertThat(reply).startsWith(":" + (value.length() + 1)),
                        reply -> assertThat(reply).startsWith("-ERR value_too_large only the value of SET"),
                        reply -> assertThat(reply).startsWith(":3"),
                        reply -> assertThat(reply.split(Pattern.quote(element.substring(0, 50)), -1))
                                .hasSize(4),
                        reply -> assertThat(reply).startsWith("+PONG"));
    }

    private List<String> setManyKeys() {
        List<String> keys = IntStream.range(0, 1_200)
                .mapToObj(number -> "k" + number)
                .sorted()
                .toList();
        for (List<String> half : List.of(keys.subList(0, 600), keys.subList(600, 1_200))) {
            assertThat(ask(0, "redis", "MSET " + String.join(" v ", half) + " v"))
                    .containsExactly("+OK");
        }
        return keys;
    }

    private void listingsSpanPages() {
        List<String> keys = setManyKeys();
        IntStream.range(0, 3)
                .forEach(node -> assertThat(ask(node, "redis", "DBSIZE")).containsExactly(":1200"));
        assertThat(ask(1, "redis", "KEYS *").stream().skip(1)).isEqualTo(keys);
        assertThat(ask(1, "redis", "KEYS k99*")).startsWith("*11", "k99");
        assertThat(scan()).isEqualTo(keys);
        JsonObject page = list("");
        assertThat(page.getJsonArray("keys")).hasSize(10).startsWith("k55");
        assertThat(list(page.getString("cursor")).encode()).isEqualTo("{\"keys\":[\"k559\"],\"cursor\":null}");
    }

    /** Asks another node for each page. */
    private List<String> scan() {
        List<String> keys = new ArrayList<>();
        String cursor = "0";
        int pages = 0;
        do {
            List<String> page = ask(pages++ % 3, "redis", "SCAN " + cursor + " COUNT 500");
            cursor = page.get(1);
            keys.addAll(page.subList(3, page.size()));
        } while (!cursor.equals("0"));
        return keys;
    }

    private JsonObject list(String cursor) {
        return new JsonObject(admin.send(2, "GET", REDIS + "keys?prefix=k55&limit=10&cursor=" + cursor, "")
                .body());
    }

    private void flushKeepsToTheRightsAndTheBucket() {
        String login = "AUTH " + FakeUsers.password("some");
        admin.ask(0, "PUT", "users/some", """
                {"defaultBucket":"redis","password":"%s","rights":[{"bucket":"redis","prefix":"k99","allow":["read"]},
                {"bucket":"redis","prefix":"k2","allow":["write"]}]}""".formatted(FakeUsers.password("some")));
        LoopbackNodes.awaitTrue("the node knows the user", () -> {
            var users = nodes.server(0).process().users();
            return users != null && users.account("some") != null;
        });
        assertThat(ask(0, "redis", login, "FLUSHDB", "KEYS *")).startsWith("+OK", "+OK", "*11");
        assertThat(ask(0, "default", "SET stays 1")).containsExactly("+OK");
        assertThat(ask(1, "redis", "DBSIZE")).containsExactly(":1089");
        eachOfSeveralFlushesLeavesNoKey();
        assertThat(ask(2, "default", "KEYS *")).containsExactly("*1", "stays");
    }

    private void aLimitMakesTheBucketACache() {
        String value = "v".repeat(50_000);
        IntStream.range(10, 35).forEach(at -> admin.send(0, "PUT", REDIS + "keys/k" + at, value));
        admin.ask(0, "PUT", "buckets/redis", """
                {"name":"redis","mode":"leader","conflict":"siblings","read":"quorum","write":"quorum","sloppy":false,
                "oneSlot":true,"maxPairBytes":131072,"maxBytes":1048576}""");
        IntStream.range(0, 3)
                .forEach(node -> LoopbackNodes.awaitTrue(
                        "each node shows the evictions",
                        () -> ask(node, "redis", "INFO memory stats")
                                .containsAll(List.of("used_memory:1000060", "maxmemory:1048576", "evicted_keys:5"))));
        assertThat(ask(1, "redis", "DBSIZE", "CONFIG GET maxmemory*"))
                .containsExactly(":20", "*4", "maxmemory", "1048576", "maxmemory-policy", "allkeys-lru");
    }

    /** A flush deletes again what a lagging replica still lists. With one node stopped, the others cannot lag. */
    private void flushesAtOnceDeleteEachKeyOnce() throws Exception {
        nodes.stop(2);
        LoopbackNodes.awaitTrue(
                "the slot has a leader", () -> ask(1, "redis", "DBSIZE").equals(List.of(":20")));
        assertThat(ask(1, "redis", "FLUSHDB")).containsExactly("+OK");
        int keys = setManyKeys().size();
        long before = deletions(1);
        eachOfSeveralFlushesLeavesNoKey();
        assertThat(deletions(1) - before).isEqualTo(keys);
    }

    private void pushTwentyMegabytes(String bucket) throws Exception {
        List<String> push = List.of("RPUSH", "jobs", "j".repeat(1_000_000));
        for (int length = 1; length <= 20; length++) {
            assertThat(Redis.ask(nodes.host(0), 6379, List.of(List.of("KV.BUCKET", bucket), push))
                            .getLast())
                    .startsWith(":" + length);
        }
    }

    private void listIsCopiedWhenAWriteOvertakesIt() throws Exception {
        pushTwentyMegabytes("spread");
        try (var client = new Socket(nodes.host(0), 6379)) {
            client.setSoTimeout(30_000);
            client.getOutputStream().write("KV.BUCKET spread\r\nLRANGE jobs 0 -1\r\nSET beside 1\r\n".getBytes(UTF_8));
            assertThat(client.getInputStream().readNBytes(10)).asString(UTF_8).isEqualTo("+OK\r\n*20\r\n");
            client.getInputStream().skipNBytes(20 * 1_000_012L);
            assertThat(client.getInputStream().readNBytes(5)).asString(UTF_8).isEqualTo("+OK\r\n");
        }
    }

    private void poppedListOutlivesItsLeaderAndDelaysTheStopOfItsClientsNode() throws Exception {
        pushTwentyMegabytes("large");
        NodeProcess first = nodes.server(0).process();
        int shard = Objects.requireNonNull(first.founded()).ring().shardOf(Slots.slotOf("large".getBytes(UTF_8)));
        int leader = first.home(shard).equals(nodes.id(0)) ? 0 : 1;
        try (var client = new Socket(nodes.host(1 - leader), 6379)) {
            client.setSoTimeout(30_000);
            client.getOutputStream().write("KV.BUCKET large\r\nLPOP jobs 20\r\n".getBytes(UTF_8));
            assertThat(client.getInputStream().readNBytes(10)).asString(UTF_8).isEqualTo("+OK\r\n*20\r\n");
            nodes.stop(leader);
            try (var idle = new Socket(nodes.host(1 - leader), 6379)) {
                var _ = nodes.server(1 - leader).stop();
                idle.setSoTimeout(30_000);
                assertThat(idle.getInputStream().read()).isEqualTo(-1);
            }
            assertThat(client.getInputStream().transferTo(OutputStream.nullOutputStream()))
                    .isEqualTo(20 * 1_000_012L);
        }
    }

    private void eachOfSeveralFlushesLeavesNoKey() {
        List<CompletableFuture<List<String>>> flushes = Stream.generate(() -> CompletableFuture.supplyAsync(
                        () -> ask(1, "redis", "FLUSHALL", "DBSIZE"), Thread::startVirtualThread))
                .limit(4)
                .toList();
        assertThat(flushes).map(CompletableFuture::join).containsOnly(List.of("+OK", ":0"));
    }

    private long deletions(int node) {
        return admin.metric(node, "kvorum_requests_total\\{protocol=\"resp\",operation=\"delete\".*");
    }

    /** Sends the commands at once. Returns the lines of the replies, without the lengths of strings. */
    private List<String> ask(int node, String bucket, String... commands) {
        return Redis.inline(nodes.host(node), 6379, "KV.BUCKET " + bucket, commands)
                .filter(line -> !line.matches("\\$\\d+"))
                .toList();
    }
}
