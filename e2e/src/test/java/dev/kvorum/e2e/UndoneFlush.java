package dev.kvorum.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kvorum.e2e.ground.Ground;
import dev.kvorum.testkit.LoadDriver;
import dev.kvorum.testkit.RedisTalk;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Flushes a sharded Redis while an application writes, and undoes that with the commands of {@code
 * docs/operating/undo.md}. The application's Secret must stay the same.
 */
final class UndoneFlush implements AutoCloseable {

    private static final int ELEMENTS = 20_000;
    private static final int BATCH = 1_000;
    private static final String FAR = "4102444800000";
    private static final String LIBRARY = """
            #!lua name=shop
            redis.register_function('order', function(keys)
              local number = redis.call('INCR', keys[1])
              redis.call('RPUSH', keys[2], number)
              return number
            end)""";

    private final Ground ground;
    private final SecuredCluster cluster;
    private final List<String> addresses;
    private final AtomicInteger connections = new AtomicInteger();
    private final AtomicLong lastOrder = new AtomicLong();

    UndoneFlush(SecuredCluster cluster, S3Server s3) {
        this.ground = cluster.ground();
        this.cluster = cluster;
        this.addresses = ground.addresses(cluster.name());
        ground.apply(S3Server.SECRETS);
        ground.patchSpec(cluster.name(), "{'shardedRedis':true,'backup':{'continuous':{},'store':" + s3.store() + "}}");
        ground.declare("KVUser", "app", "cluster: {name: " + cluster.name() + "}, defaultBucket: redis");
    }

    void run() throws IOException {
        ground.run("wait", "kvuser/app", "--for=condition=Ready", "--timeout=2m");
        ground.run("wait", "kvc/" + cluster.name(), "--for=condition=Archiving", "--timeout=3m");
        JsonNode secret = ground.get("secret/app-kvuser").path("data");
        Binding app = cluster.binding("app");
        fill(app);
        Map<String, List<String>> before = content(app);

        long safeOrders = flushAmidOrders(app);
        String at = timeBeforeTheFlush();
        String result = kvorum("restore", "--bucket", "redis", "--at", at, "--into", "redis-restored");
        System.out.println(result);
        assertThat(result).contains(at, "completed").doesNotContain("not restored", "kept", "latest backup");

        ground.edit("kvcluster/" + cluster.name(), """
                {'op':'add','path':'/spec/buckets/-',
                 'value':{'name':'redis-restored','redis':true,'crossSlot':true}}""");
        switchTo("redis-restored");
        assertRestored(app, before, safeOrders);
        switchTo("redis");
        assertThat(ask(app, "DBSIZE")).as("the flushed bucket").containsExactly(":2");
        switchTo("redis-restored");

        ground.patchSpec(cluster.name(), "{'shardedRedis':null}");
        kvorum("bucket", "delete", "redis", "--yes");
        assertRestored(app, before, safeOrders);
        assertThat(ground.get("secret/app-kvuser").path("data")).isEqualTo(secret);
    }

    private void fill(Binding app) throws IOException {
        for (String select : List.of("SELECT 0;", "SELECT 15;")) {
            for (int from = 0; from < ELEMENTS; from += BATCH) {
                ask(app, select + "RPUSH list" + each(from, " element-#") + ";SADD set" + each(from, " member-#"));
                ask(app, select + "ZADD sorted" + each(from, " #.5 m-#") + ";HSET hash" + each(from, " f-# v-#"));
                ask(app, select + "MULTI" + each(from, ";XADD stream 1-# job number-#") + ";EXEC");
            }
            ask(app, select + "MSET" + each(0, " key-# value-#") + ";SETRANGE string 5000000 end");
            ask(app, select + "HPEXPIREAT hash " + FAR + " FIELDS 1 f-7;PEXPIREAT list " + FAR);
            ask(app, select + "XGROUP CREATE stream workers 0;XREADGROUP GROUP workers ada COUNT 900 STREAMS stream >");
        }
        try (RedisTalk talk = logIn(app)) {
            talk.call("FUNCTION", "LOAD", LIBRARY);
        }
    }

    private static String each(int from, String pattern) {
        return IntStream.rangeClosed(from + 1, from + BATCH)
                .mapToObj(number -> pattern.replace("#", Integer.toString(number)))
                .collect(Collectors.joining());
    }

    /** The words of each reply, by its command. */
    private Map<String, List<String>> content(Binding app) throws IOException {
        List<String> reads = List.of(
                "LRANGE list 0 -1",
                "SMEMBERS set",
                "ZRANGE sorted 0 -1 WITHSCORES",
                "HGETALL hash",
                "XINFO STREAM stream FULL COUNT 0",
                "MGET" + each(0, " key-#"),
                "GET string",
                "HPEXPIRETIME hash FIELDS 2 f-7 f-8",
                "PEXPIRETIME list",
                "FUNCTION LIST WITHCODE");
        Map<String, List<String>> content = new LinkedHashMap<>();
        for (String select : List.of("SELECT 0;", "SELECT 15;")) {
            for (String read : reads) {
                content.put(
                        select + read, List.of(ask(app, select + read).getLast().split(" ", -1)));
            }
        }
        return content;
    }

    /** Returns how many orders were acknowledged before a recovery point that precedes the flush. */
    private long flushAmidOrders(Binding app) throws IOException {
        try (RedisTalk talk = logIn(app);
                LoadDriver application = LoadDriver.onPlatformThreads()) {
            application.repeat(
                    1,
                    Duration.ofMillis(10),
                    (_, _) -> lastOrder.set(Long.parseLong(
                            Objects.requireNonNull(talk.call("FCALL", "order", "2", "orders", "queue")))));
            long safeOrders = SecuredCluster.await().until(lastOrder::get, orders -> orders >= 100);
            // The first later point may have been begun before those orders.
            awaitPointAfter(awaitPointAfter(Instant.now()));
            long flushed = lastOrder.get();
            ask(app, "FLUSHALL");
            SecuredCluster.await()
                    .until(() -> lastOrder.get() < flushed
                            && ask(app, "EXISTS orders queue").contains(":2"));
            assertThat(application.stop()).isEmpty();
            return safeOrders;
        }
    }

    private Instant awaitPointAfter(Instant time) {
        return SecuredCluster.await()
                .until(
                        () -> points().path("ranges")
                                .valueStream()
                                .map(range -> Instant.parse(range.path("to").asText()))
                                .reduce(Instant.MIN, (_, later) -> later),
                        time::isBefore);
    }

    private JsonNode points() {
        return Ground.json(kvorum("backup", "points", "-o", "json"));
    }

    private String timeBeforeTheFlush() {
        String shown = SecuredCluster.await().until(() -> kvorum("backup", "points"), text -> text.contains("flush"));
        System.out.println(shown);
        return shown.lines()
                .filter(line -> line.matches("\\S+ +redis +flush +--at \\S+"))
                .findFirst()
                .orElseThrow()
                .replaceFirst(".* ", "");
    }

    private void switchTo(String bucket) {
        ground.run("patch", "kvuser", "app", "--type=merge", "-p", "{\"spec\":{\"defaultBucket\":\"" + bucket + "\"}}");
        ground.run("wait", "kvuser/app", "--for=condition=Ready", "--timeout=2m");
    }

    private void assertRestored(Binding app, Map<String, List<String>> before, long safeOrders) throws IOException {
        content(app).forEach((read, words) -> {
            List<String> wanted = Objects.requireNonNull(before.get(read));
            assertThat(words.size()).as(read).isEqualTo(wanted.size());
            assertThat(IntStream.range(0, words.size())
                            .filter(at -> !words.get(at).equals(wanted.get(at)))
                            .limit(10))
                    .as("the places that differ in %s", read)
                    .isEmpty();
        });
        List<String> replies = ask(app, "INCRBY orders 0;LRANGE queue 0 -1;DBSIZE;SELECT 15;DBSIZE");
        long orders = Long.parseLong(replies.getFirst().substring(1));
        assertThat(orders).isGreaterThanOrEqualTo(safeOrders);
        assertThat(Stream.of(replies.get(1).split(" ", -1)).filter(word -> word.matches("\\d+")))
                .containsExactlyElementsOf(LongStream.rangeClosed(1, orders)
                        .mapToObj(Long::toString)
                        .toList());
        assertThat(replies.subList(2, 5)).containsExactly(":" + (BATCH + 8), "+OK", ":" + (BATCH + 6));
    }

    private List<String> ask(Binding app, String commands) throws IOException {
        try (RedisTalk talk = logIn(app)) {
            List<String> replies = talk.ask(Stream.of(commands.split(";", -1))
                    .map(line -> List.of(line.split(" ", -1)))
                    .toList());
            assertThat(replies).noneMatch(reply -> reply.startsWith("-"));
            return replies;
        }
    }

    private RedisTalk logIn(Binding app) throws IOException {
        return app.logIn(addresses.get(connections.getAndIncrement() % addresses.size()), SecuredCluster.TIMEOUT);
    }

    private String kvorum(String... arguments) {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.addAll(List.of("-c", cluster.name()));
        return ground.kvorum(all.toArray(String[]::new)).outOrFail();
    }

    @Override
    public void close() {
        ground.patchSpec(cluster.name(), "{'backup':null}");
        ground.kubectl("delete", "kvuser/app", "secret/s3-keys", "secret/backup-key");
        ground.kubectl("delete", "kvrestores,kvbackups", "--all");
    }
}
