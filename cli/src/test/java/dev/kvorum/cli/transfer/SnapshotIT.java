package dev.kvorum.cli.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.cli.Run;
import dev.kvorum.cli.output.Json;
import dev.kvorum.cli.resp.Reply;
import dev.kvorum.cli.resp.Session;
import dev.kvorum.cli.resp.Words;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.ObjIntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Exports from a real node with four shards, while clients write. */
class SnapshotIT extends OnServers {

    private static final int KEYS = 1_200;

    @TempDir
    Path directory;

    @Test
    void transfersKeepTheirSumInFilesAndInRedis() {
        for (String name : List.of("redis:1", "sharded:1", "spread")) {
            fill(name, 1_000);
            Random random = new Random(1);
            ObjIntConsumer<Session> transfer = (client, _) -> client.attempt(List.of(
                    Words.of("MULTI"),
                    Words.of("DECRBY", "k" + random.nextInt(KEYS), 7),
                    Words.of("INCRBY", "k" + random.nextInt(KEYS), 7),
                    Words.of("EXEC")));
            whileWriting(name, transfer, () -> {
                assertThat(sum(numbers(name).values().stream())).as(name).isEqualTo(1_000L * KEYS);
                assertThat(run("export", "-b", name, "--to", REDIS, "--overwrite"))
                        .returns(0, Run::code)
                        .returns(KEYS + " keys exported\n", Run::out);
            });
            try (Session redis = Servers.redis(0)) {
                Reply all = redis.attempt(IntStream.range(0, KEYS)
                        .mapToObj(i -> Words.of("GET", "k" + i))
                        .toList());
                assertThat(sum(all.items().stream().map(Reply::number))).isEqualTo(1_000L * KEYS);
            }
        }
    }

    @Test
    void noWriteIsExportedWithoutThoseBeforeIt() {
        fill("led", -1);
        ObjIntConsumer<Session> next = (client, step) -> client.ask("SET", "k" + step % KEYS, step);
        whileWriting("led", next, () -> {
            for (int round = 0; round < 3; round++) {
                List<Long> steps = numbers("led").values().stream()
                        .filter(step -> step >= 0)
                        .sorted()
                        .toList();
                assertThat(steps.getLast() - steps.getFirst() + 1).isEqualTo(steps.size());
            }
        });
    }

    @Test
    void aQuorumBucketIsExportedWhileItIsQuietAndOtherwiseOnlyLive() {
        fill("first", 1);
        Path file = directory.resolve("keys.jsonl");
        // Not even the values show these writes.
        whileWriting("first", (client, _) -> client.ask("SET", "k7", 1), () -> {
            // An export rightly succeeds if the writer happens to make no write between its two cuts.
            Servers.await(() -> {
                Files.writeString(file, "former");
                Run export = run("export", "-b", "first", "--to", file.toString());
                return export.code() == 1
                        && export.err().contains("clients are writing to the quorum bucket first")
                        && export.err().contains("--live");
            });
            assertThat(numbers("first", "--live")).hasSize(KEYS);
            assertThat(numbers("first", "--prefix", "k8")).hasSize(111);
        });
        assertThat(file).hasContent("former");
        whileWriting(
                "second",
                (client, step) -> client.ask("SET", "k7", step),
                () -> assertThat(numbers("first")).hasSize(KEYS));
    }

    @Test
    void aSnapshotHasWhatALiveExportOfAQuietBucketHas() {
        try (Session bucket = Servers.bucket("sharded")) {
            bucket.ask("SET", "flushed", 1);
            bucket.ask("FLUSHDB");
            bucket.ask("FUNCTION", "LOAD", "#!lua name=l\nredis.register_function('f', function() return 1 end)");
            bucket.ask("KV.PUT", "", "", "TYPE", "text/plain", "TTL", 3_600_000);
            bucket.ask("KV.PUT", "long", "0123456".repeat(100_000), "TYPE", "text/plain");
            bucket.ask("SET", "chunked", "0123456".repeat(700_000));
            bucket.ask("MSET", "deleted", 1, "moved", 2);
            bucket.ask("DEL", "deleted");
            bucket.ask("MOVE", "moved", 15);
            bucket.ask("RPUSH", "uneven", "x", "y");
            IntStream.range(0, 5).forEach(_ -> bucket.ask("RPUSH", "uneven", "z".repeat(2_000_000)));
            List.of(3, 1_500).forEach(size -> fillCollections(bucket, size));
            bucket.ask("HPEXPIREAT", "hash1500", 4_102_444_800_001L, "FIELDS", 1, "f1");
            bucket.ask("HSET", "expiring", "a", 1, "b", 2);
            bucket.ask("HPEXPIREAT", "expiring", 4_102_444_800_001L, "FIELDS", 1, "a");
        }
        Run snapshot = run("export", "-b", "sharded");
        List<String> live =
                run("export", "-b", "sharded", "--live").out().lines().sorted().toList();

        assertThat(snapshot.code()).as(snapshot.err()).isZero();
        assertThat(snapshot.out().lines().sorted().map(SnapshotIT::abridged))
                .containsExactlyElementsOf(
                        live.stream().map(SnapshotIT::abridged).toList())
                .anyMatch(line -> line.contains("chunked"))
                .noneMatch(line -> line.contains("flushed"));
        assertThat(snapshot.out().contains("\"database\":15") && snapshot.out().contains("\"library\""))
                .isTrue();
        assertThat(snapshot.out().split("2001-09-09T01:46:40.001Z", -1).length - 1)
                .isEqualTo(4);
    }

    @Test
    void aClientCannotTakeSnapshotsWithoutAPause() {
        for (String name : List.of("redis", "second")) {
            try (Session client = Servers.bucket(name)) {
                assertThat(IntStream.range(0, 100)
                                .mapToObj(_ -> client.attempt(List.of(
                                                Words.of("KV.SNAPSHOT", "BEGIN", "ONE", ""),
                                                Words.of("KV.SNAPSHOT", "AWAIT")))
                                        .error()
                                        .orElse("")))
                        .as(name)
                        .anyMatch(error -> error.contains("rests after a snapshot"));
            }
        }
    }

    @Test
    void aTruncatedFileChangesNoKey() throws IOException {
        fill("cache", 1);
        for (String name : List.of("all.jsonl", "all.csv")) {
            Path file = directory.resolve(name);
            run("export", "-b", "cache", "--to", file.toString());
            List<String> lines = Files.readAllLines(file);
            Files.write(file, lines.subList(0, lines.size() - 1));

            assertThat(run("import", "-b", "staged", "--from", file.toString()).err())
                    .contains("lacks its last line");
            assertThat(numbers("staged")).isEmpty();
        }
    }

    /** A live export works out a large stream's times of delivery from two clock readings. */
    private static String abridged(String whole) {
        String line = whole.replaceAll("\"deliveredAt\":\"[^\"]*\"", "");
        return line.length() < 400 ? line : line.substring(0, 100) + line.length() + " " + line.hashCode();
    }

    private static void fillCollections(Session bucket, int size) {
        List<Integer> numbers = IntStream.rangeClosed(1, size).boxed().toList();
        Words hash = Words.of("HSET", "hash" + size);
        Words scores = Words.of("ZADD", "zset" + size);
        numbers.forEach(i -> hash.and(List.of("f" + i, i)));
        numbers.forEach(i -> scores.and(List.of(i / 10.0, "m" + i)));
        Stream<Words> whole = Stream.of(
                hash,
                scores,
                Words.of("RPUSH", "list" + size).and(numbers),
                Words.of("SADD", "set" + size).and(numbers));
        Stream<Words> entries = numbers.stream().map(i -> Words.of("XADD", "stream" + size, "0-" + i, "a", i));
        assertThat(bucket.attempt(Stream.concat(whole, entries).toList()).error())
                .isEmpty();
        bucket.ask("XGROUP", "CREATE", "stream" + size, "g", 0);
        bucket.ask("XREADGROUP", "GROUP", "g", "ada", "COUNT", 2, "STREAMS", "stream" + size, ">");
        bucket.ask("XCLAIM", "stream" + size, "g", "ada", 0, "0-1", "0-2", "TIME", 1_000_000_000_001L);
    }

    private static void fill(String name, int value) {
        try (Session bucket = Servers.bucket(name)) {
            bucket.attempt(IntStream.range(0, KEYS)
                    .mapToObj(i -> Words.of("SET", "k" + i, value))
                    .toList());
        }
    }

    /** Runs the check while a client repeats its write, which gets 0, 1, 2 and so on. */
    private static void whileWriting(String name, ObjIntConsumer<Session> write, Runnable check) {
        AtomicBoolean isOver = new AtomicBoolean();
        AtomicInteger steps = new AtomicInteger();
        CompletableFuture<Void> writer = CompletableFuture.runAsync(
                () -> {
                    try (Session client = Servers.bucket(name)) {
                        while (!isOver.get()) {
                            write.accept(client, steps.getAndIncrement());
                        }
                    }
                },
                Thread::startVirtualThread);
        try {
            Servers.await(() -> steps.get() > 10);
            check.run();
        } finally {
            isOver.set(true);
            writer.join();
        }
    }

    private static Map<String, Long> numbers(String name, String... options) {
        Run export = run(Stream.concat(Stream.of("export", "-b", name), Stream.of(options))
                .toArray(String[]::new));
        assertThat(export.code()).as(export.err()).isZero();
        Map<String, Long> numbers = new TreeMap<>();
        export.out()
                .lines()
                .map(Json::parse)
                .filter(line -> line.has("key"))
                .forEach(line ->
                        numbers.put(line.get("key").asText(), line.get("value").asLong()));
        return numbers;
    }

    private static long sum(Stream<Long> numbers) {
        return numbers.mapToLong(Long::longValue).sum();
    }

    private static Run run(String... arguments) {
        return Run.of(
                Map.of("REDISCLI_AUTH", Servers.PASSWORD),
                "",
                Stream.concat(Stream.of("--server", "http://" + Servers.HOST + ":8080"), Stream.of(arguments))
                        .toArray(String[]::new));
    }
}
