package dev.kvorum.cli.transfer;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kvorum.cli.Main;
import dev.kvorum.cli.Run;
import dev.kvorum.cli.destination.Bucket;
import dev.kvorum.cli.format.FileHints;
import dev.kvorum.cli.format.PairFormat;
import dev.kvorum.cli.resp.Reply;
import dev.kvorum.cli.resp.Session;
import dev.kvorum.cli.resp.Words;
import dev.kvorum.cli.source.RedisAddress;
import dev.kvorum.cli.source.RedisSource;
import dev.kvorum.cli.value.Pair;
import dev.kvorum.testkit.Http;
import dev.kvorum.testkit.Shell;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Imports and exports between a real Redis and a real node. {@code -Dkvorum.keys=1000000} makes the long run. */
class TransferIT extends OnServers {

    private static final int KEYS = Integer.getInteger("kvorum.keys", 2_500);
    private static final long FAR_MS = 4_102_444_800_001L;

    @TempDir
    Path directory;

    private final List<String> messages = new ArrayList<>();

    @Test
    void keysGoFromRedisThroughAFileIntoAnotherBucket() throws Exception {
        try (Session redis = Servers.redis(0);
                Session second = Servers.bucket("second")) {
            forAllKeys(
                    redis,
                    i -> new Session.Call(
                            List.of(Words.of("SET", key(i), value(i))
                                    .and(i % 2 == 0 ? List.of("PXAT", FAR_MS + i) : List.of())),
                            _ -> {}));
            measure("import", "--from", REDIS + "/0", "--bucket", "first");
            measure("export", "--bucket", "first", "--to", "all.jsonl");
            measure("import", "--from", "all.jsonl", "--bucket", "second");
            forAllKeys(
                    second,
                    i -> new Session.Call(List.of(Words.of("GET", key(i)), Words.of("PEXPIRETIME", key(i))), reply -> {
                        assertThat(reply.item(0).bytes()).isEqualTo(value(i));
                        assertThat(reply.item(1).number()).isEqualTo(i % 2 == 0 ? FAR_MS + i : Pair.NEVER);
                    }));
        }
        try (Stream<String> lines = Files.lines(directory.resolve("all.jsonl"))) {
            assertThat(lines.filter(line -> !line.contains("kvorumExport")).count())
                    .isEqualTo(KEYS);
        }
    }

    @Test
    void collectionsArriveWholeAndTheRestIsReported() throws Exception {
        try (Session redis = Servers.redis(1);
                Session led = Servers.bucket("led");
                Session copy = Servers.bucket("led-copy");
                Bucket target = Servers.target("led");
                RedisSource source =
                        new RedisSource(RedisAddress.parse(REDIS + "/1").orElseThrow(), Servers.PASSWORD, null, "")) {
            fillWithCollections(redis);
            new Import(target, null, tally()).from(source);
            load("led-copy", exported("led", PairFormat.CSV));
            assertThat(collections(copy)).isEqualTo(collections(redis));
            assertThat(messages)
                    .filteredOn(message -> message.startsWith("key"))
                    .map(message -> message.split("\"", -1)[1])
                    .containsExactlyInAnyOrder("large", "large-end");
            assertThat(led.ask("EXISTS", "large-end").number()).isZero();
        }
    }

    @Test
    void aLargeCollectionReplacesItsKeyWholeOrNotAtAll() throws IOException {
        String many = IntStream.range(0, 1_100).mapToObj(Integer::toString).collect(Collectors.joining(","));
        String line = "{\"key\":\"%s\",\"kind\":\"list\",\"value\":[%s],\"expiresAt\":\"%s\"}\n";
        List<String> keys = List.of("plain", "{tag}ged", "{}empty}", "{open");
        try (Session bucket = Servers.bucket("staged")) {
            bucket.ask("MSET", "plain", "old", "refused", "old", "expired", "old");
            Tally tally = load(
                    "staged",
                    keys.stream().map(key -> line.formatted(key, many, "")).collect(Collectors.joining())
                            + line.formatted("refused", many + ",\"" + "x".repeat(20_000) + "\"", "")
                            + line.formatted("expired", many, "2001-01-01T00:00:00Z"));

            assertThat(tally)
                    .returns(4L, Tally::keys)
                    .returns(1L, Tally::expired)
                    .returns(1L, Tally::problems);
            assertThat(bucket.ask("GET", "refused").text()).isEqualTo("old");
            assertThat(bucket.ask("KEYS", "*").items()).hasSize(keys.size() + 1);
            for (String key : keys) {
                assertThat(bucket.ask("LLEN", key).number()).isEqualTo(1_100);
                assertThat(bucket.ask("PTTL", key).number()).isEqualTo(Pair.NEVER);
            }
        }
    }

    @Test
    void theLastLineOfAKeyWinsAlsoOverAnEarlierImport() throws IOException {
        String header = "key,value,contentType,expiresAt\n";
        load("default", header + "a,0,text/plain,\nb,0,,\nc,0,,\n");
        Tally tally = load(
                "default",
                header + "a,1,,\na,2,text/html,2100-01-01T00:00:00.001Z\nb,1,,2001-01-01T00:00:00Z\n"
                        + "c,{,application/json,2100-01-01T00:00:00Z\n");
        assertThat(exported("default", PairFormat.JSONL).replace("\"", "").lines())
                .containsExactlyInAnyOrder(
                        "{key:a,value:2,expiresAt:2100-01-01T00:00:00.001Z,contentType:text/html}",
                        "{key:c,value:0}",
                        "{kvorumExport:begin}",
                        "{kvorumExport:end after 2 rows}");
        assertThat(tally.expired()).isOne();
        assertThat(messages).singleElement().asString().startsWith("line 5: key \"c\"");
    }

    @Test
    void aKilledImportGoesOnWhereItWasAndRemembersItsProblems() throws Exception {
        String file = IntStream.range(0, 1_500)
                .mapToObj(i -> i + ",old\n")
                .collect(Collectors.joining("", "key,value\nbroken\n", ""));
        Process first = command("import", "--from", "-", "--bucket", "resumed", "--resume", "progress");
        try {
            first.outputWriter(UTF_8).append(file).flush();
            Servers.await(() -> Files.readString(directory.resolve("progress")).contains(" at 1000 "));
        } finally {
            first.destroyForcibly().waitFor();
        }
        assertThatThrownBy(() -> load("resumed", file.replace("\n7,old", "\n7,odd")))
                .hasMessageContaining("has changed");
        assertThatThrownBy(() -> load("default", file)).hasMessageContaining("cannot resume");
        try (Session bucket = Servers.bucket("resumed")) {
            bucket.ask("SET", "999", "new");
            assertThat(load("resumed", file)).returns(1_500L, Tally::keys).returns(1L, Tally::problems);
            assertThat(bucket.ask("MGET", "0", "999", "1000", "1499").items())
                    .map(Reply::text)
                    .containsExactly("old", "new", "old", "old");
        }
        assertThat(directory.resolve("progress")).doesNotExist();
    }

    @Test
    void singleKeysAreWrittenListedWatchedAndDeleted() {
        assertThat(run("put", "-a/b +", "-north")).isEqualTo(new Run(0, "", "Using the bucket default.\n"));
        assertThat(run("get", "-a/b +").out()).isEqualTo("-north\n");
        assertThat(run("del", "-a/b +").code()).isZero();
        assertThat(run("get", "-a/b +"))
                .isEqualTo(new Run(1, "", "Using the bucket default.\nkvorum: no value under -a/b +\n"));
        assertThat(run("put", "one\n1", "\033[2J", "-b", "led").code()).isZero();
        assertThat(run("scan", "--prefix", "one", "-b", "led").out()).isEqualTo("one\\x0a1\n");
        assertThat(run("watch", "one\n1", "--limit", "1", "-b", "led").out()).isEqualTo("put\tone\\x0a1\t\\x1b[2J\n");
    }

    @Test
    void aProblemGivesExitCodeOneAndAPasswordInTheAddressTwo() {
        assertThat(Run.of(Map.of(), "key,value\nbroken\na,b\n", "import", "--from", "-", "--dry-run")
                        .code())
                .isOne();
        Run refused = run("import", "--from", REDIS.replace("//", "//:hunter2@"));
        assertThat(refused.code()).isEqualTo(2);
        assertThat(refused.err()).contains("REDISCLI_AUTH").doesNotContain("hunter2");
    }

    @Test
    void anExportNamesEachKeyOfWhichItOmitsASibling() throws Exception {
        try (Session bucket = Servers.bucket("siblings");
                Http http = Http.upgrading()) {
            // Each key names its concurrent writes, the newest last.
            List<String> keys = List.of("list", "list-list", "text-list", "list-text", "text-text", "list-delete");
            for (String key : keys) {
                String context = bucket.ask("KV.GET", key).field("context").text();
                for (String write : key.split("-", -1)) {
                    switch (write) {
                        case "text" -> bucket.ask("KV.PUT", key, "v", "CONTEXT", context);
                        case "delete" -> bucket.ask("KV.DEL", key, "CONTEXT", context);
                        default -> http.send(putOfList(key, context));
                    }
                }
            }

            assertThat(exported("siblings", PairFormat.JSONL)).contains("end after 5 rows and 5 problems");
            assertThat(messages)
                    .map(message -> message.split("\"", -1)[1])
                    .containsExactlyInAnyOrderElementsOf(keys.subList(1, keys.size()));
        }
    }

    private static HttpRequest putOfList(String key, String context) {
        String url = "http://" + Servers.HOST + ":8080/v1/buckets/siblings/keys/" + key;
        return Http.request("PUT", url, "[\"a\"]", "Kvorum-Kind", "list", "Kvorum-Context", context);
    }

    private static Run run(String... arguments) {
        return Run.of(Stream.concat(Stream.of("--server", "http://" + Servers.HOST + ":8080"), Stream.of(arguments))
                .toArray(String[]::new));
    }

    private static void fillWithCollections(Session redis) {
        List<Integer> many = IntStream.range(0, 2_200).boxed().toList();
        redis.attempt(List.of(
                Words.of("RPUSH", "list", value(0)).and(many),
                Words.of("PEXPIREAT", "list", FAR_MS),
                Words.of("ZADD", "zset", "-inf", value(0), "1.5", "").and(many),
                Words.of("HSET", "hash", key(0), value(0)),
                Words.of("SADD", "set", "=A1"),
                Words.of("XADD", "stream", "*", "a", "b"),
                Words.of("SET", "large", new byte[20_000]),
                Words.of("RPUSH", "large-end").and(many),
                Words.of("RPUSH", "large-end", new byte[20_000])));
    }

    private static List<String> collections(Session session) {
        return Stream.of(
                        "LRANGE list 0 -1",
                        "PEXPIRETIME list",
                        "ZRANGE zset 0 -1 WITHSCORES",
                        "HGETALL hash",
                        "XLEN stream",
                        "SMEMBERS set")
                .map(command -> session.ask((Object[]) command.split(" ", -1)))
                .map(reply ->
                        reply.text() + reply.items().stream().map(Reply::text).toList())
                .toList();
    }

    private static byte[] key(int i) {
        return ((i % 7 == 0 ? "\u00ff\r\n" : "user:") + i).getBytes(ISO_8859_1);
    }

    private static byte[] value(int i) {
        byte[] bytes = new byte[100];
        new Random(i).nextBytes(bytes);
        return i % 3 == 0 ? bytes : HexFormat.of().formatHex(bytes, 0, 50).getBytes(UTF_8);
    }

    private static void forAllKeys(Session session, IntFunction<Session.Call> call) {
        for (int from = 0; from < KEYS; from += 1_000) {
            session.run(IntStream.range(from, Math.min(KEYS, from + 1_000))
                    .mapToObj(call)
                    .toList());
        }
    }

    private Tally tally() {
        return new Tally(messages::add, _ -> {});
    }

    private Tally load(String bucket, String file) throws IOException {
        Tally tally = tally();
        try (Bucket target = Servers.target(bucket)) {
            new Import(target, directory.resolve("progress"), tally)
                    .from(new ByteArrayInputStream(file.getBytes(UTF_8)), new FileHints(UTF_8, List.of()));
        }
        return tally;
    }

    private String exported(String bucket, PairFormat format) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (Bucket source = Servers.target(bucket)) {
            new Export(out, format, tally()).from(new Extract(source, source.databases(), "", false));
        }
        return out.toString(UTF_8);
    }

    /** Starts the command with a heap that is far smaller than the long run's keys. */
    private Process command(String... arguments) throws IOException {
        Shell java = Shell.java(Main.class, "-Xmx32m").arguments("--server", "http://" + Servers.HOST + ":8080");
        java.builder().environment().clear();
        return java.arguments(arguments)
                .environment(Map.of("REDISCLI_AUTH", Servers.PASSWORD))
                .in(directory)
                .start(directory.resolve("log"));
    }

    private void measure(String... arguments) throws IOException, InterruptedException {
        long startNs = System.nanoTime();
        Process process = command(arguments);
        String peak = "unknown";
        while (!process.waitFor(50, TimeUnit.MILLISECONDS)) {
            peak = peakMemory(process).orElse(peak);
        }
        assertThat(process.exitValue())
                .as(Files.readString(directory.resolve("log")))
                .isZero();
        System.out.printf(
                "%s: %d keys in %d ms, peak resident memory %s%n",
                String.join(" ", arguments), KEYS, (System.nanoTime() - startNs) / 1_000_000, peak);
    }

    private static Optional<String> peakMemory(Process process) {
        try {
            return Files.readAllLines(Path.of("/proc/" + process.pid() + "/status")).stream()
                    .filter(line -> line.startsWith("VmHWM:"))
                    .map(line -> line.substring(6).strip())
                    .findFirst();
        } catch (IOException _) {
            return Optional.empty();
        }
    }
}
