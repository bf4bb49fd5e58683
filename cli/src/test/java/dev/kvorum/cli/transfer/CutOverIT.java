package dev.kvorum.cli.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.kvorum.cli.Run;
import dev.kvorum.cli.destination.Bucket;
import dev.kvorum.cli.follow.Follow;
import dev.kvorum.cli.resp.Session;
import dev.kvorum.cli.resp.Words;
import dev.kvorum.cli.source.RedisAddress;
import dev.kvorum.cli.source.RedisSource;
import dev.kvorum.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sources that count no writes: a hosted Redis, and a node whose anonymous Redis clients use the bucket redis. */
class CutOverIT {

    private static final String NODE = "redis://" + Servers.HOST + ":6380";
    private static final String COUNTER = "rdb_changes_since_last_save";

    /** Each {@code #} becomes a new number. The last writer leaves nothing to compare. */
    private static final List<String> WRITERS =
            List.of("SET new# 1", "DEL old#", "EXPIRE old# 9000", "MULTI; LPUSH jobs #; RPOP jobs; EXEC");

    private static @Nullable Servers servers;

    @AutoClose
    private final Session node = Servers.bucket("redis");

    @AutoClose
    private final Session redis = Servers.redis(0);

    @BeforeAll
    static void start(@TempDir Path home) throws IOException {
        assumeTrue(Shell.has("redis-server"), "there is no redis-server on the PATH");
        servers = new Servers(home);
        servers.start(bucket -> bucket.name().equals("redis") ? bucket.withDatabase(0) : bucket);
    }

    @AfterAll
    static void stop() {
        if (servers != null) {
            servers.stop();
            servers = null;
        }
    }

    @BeforeEach
    void clear() {
        send(node, "FLUSHALL");
        send(redis, "FLUSHALL");
    }

    @Test
    void aCutOverWaitsForEachKindOfWriterButNotForExpiries() throws Exception {
        try (var hosted = new HidingProxy(COUNTER)) {
            var ofRedis = CompletableFuture.runAsync(
                    () -> cutOver(hosted.address(), redis, "led"), Thread::startVirtualThread);
            var ofNode = CompletableFuture.runAsync(() -> cutOver(NODE, node, "spread"), Thread::startVirtualThread);
            CompletableFuture.allOf(ofRedis, ofNode).get(120, TimeUnit.SECONDS);
        }
    }

    private static void cutOver(String url, Session source, String bucket) {
        source.attempt(IntStream.range(0, 600)
                .boxed()
                .flatMap(i -> Stream.of(
                        Words.of("SET", "old" + i, 1), Words.of("SET", "session" + i, 1, "PX", 2_000 + i * 300)))
                .toList());
        List<String> notes = new CopyOnWriteArrayList<>();
        Tally tally = new Tally(notes::add, _ -> {});
        var writers = new WritersInTurn(source);
        try (RedisSource from = new RedisSource(RedisAddress.parse(url).orElseThrow(), Servers.PASSWORD, null, "");
                Bucket target = Servers.target(bucket);
                Follow follow = new Follow(from, target, tally, writers)) {
            follow.quietFor(Duration.ofSeconds(1));
            follow.until(() -> true);
        }
        assertThat(writers.left)
                .as("writers of %s that the cut-over has left", url)
                .isEmpty();
        assertThat(source.ask("EXISTS", "session599").number())
                .as("keys were still expiring")
                .isOne();
        assertThat(tally.problems()).as(notes.toString()).isZero();
        assertThat(run("import --verify -b " + bucket + " --from " + url).err()).isEmpty();
    }

    /** Writes whenever the follower reports, so that no stall of the machine looks like a writer that has stopped. */
    private static final class WritersInTurn implements Consumer<Follow.Status> {
        private static final int WRITES_EACH = 70;

        private final Session source;
        private List<String> left = WRITERS;
        private int count;

        WritersInTurn(Session source) {
            this.source = source;
        }

        @Override
        public void accept(Follow.Status status) {
            if (status.phase() == Follow.Phase.FINISHING && !left.isEmpty()) {
                send(source, left.getFirst().replace("#", Integer.toString(++count)));
                left = WRITERS.subList(count / WRITES_EACH, WRITERS.size());
            }
        }
    }

    @Test
    void aSwapOnAServerThatCountsNoCommandsFailsTheCutOver(@TempDir Path directory) throws Exception {
        send(redis, "SET a 1");
        Path signal = directory.resolve("now");
        try (var hosted = new HidingProxy("cmdstat_");
                Session target = Servers.bucket("sharded")) {
            var following = CompletableFuture.supplyAsync(
                    () -> run("import -b sharded --follow --quiet-seconds 1 --cut-over " + signal + " --from "
                            + hosted.address()),
                    Thread::startVirtualThread);
            Servers.await(() -> target.ask("EXISTS", "a").number() == 1);
            send(redis, "SWAPDB 0 5");
            Files.createFile(signal);

            Run run = following.get(60, TimeUnit.SECONDS);
            assertThat(run.code()).as(run.err()).isOne();
            assertThat(run.err()).contains("key \"a\"", "SWAPDB");
            assertThat(run("import -b sharded --check --from " + hosted.address())
                            .code())
                    .isOne();
        }
    }

    @Test
    void aPlainImportFailsIfItsSourceIsWrittenUnlessItIsLive() throws Exception {
        try (var hosted = new HidingProxy(COUNTER)) {
            requireStill(OnServers.REDIS, redis);
            requireStill(hosted.address(), redis);
            requireStill(NODE, node);
        }
    }

    @Test
    void aPlainImportFailsIfRedisCountsAWriteThatNoComparisonShows() throws Exception {
        redis.attempt(IntStream.range(0, 3_000)
                .mapToObj(i -> Words.of("SET", "old" + i, 1))
                .toList());
        for (String choice : List.of("--keep", "--prune")) {
            String line = "import -b led-copy " + choice + " --from " + OnServers.REDIS;
            Run written = whileWritten(() -> send(redis, "MULTI; SET brief 1; DEL brief; EXEC"), line);
            assertThat(written.code()).as(choice).isOne();
            assertThat(written.err()).contains("count of changes has risen", "again with " + choice);
        }
    }

    @Test
    void anImportThatKeepsOtherKeysNoticesADeletionBehindItsCopy() throws Exception {
        send(node, "SET foreign 1");
        send(redis, "MSET stays 1 goes 2");
        try (var hosted = new HidingProxy(COUNTER)) {
            hosted.onHiding = () -> {
                if (node.ask("EXISTS", "goes").number() == 1) {
                    redis.ask("DEL", "goes");
                }
            };

            Run run = run("import -b redis --keep --from " + hosted.address());

            assertThat(run.code()).as(run.err()).isOne();
            assertThat(run.err()).contains("written during the import", "goes").doesNotContain("foreign");
        }
    }

    private static void requireStill(String url, Session source) throws Exception {
        source.attempt(IntStream.range(0, 3_000)
                .mapToObj(i -> Words.of("SET", "old" + i, 1))
                .toList());
        String line = "import -b led-copy --keep --from " + url;
        Run written = whileWritten(source, line);
        assertThat(written.code()).as(url + written.err()).isOne();
        assertThat(written.err())
                .contains("written during the import", "--follow", "--live", "may remain")
                .doesNotContain("--prune");
        assertThat(whileWritten(source, line + " --live").code()).isZero();
        assertThat(run(line)).isEqualTo(new Run(0, "3001 keys imported\n", ""));
    }

    private static Run whileWritten(Session source, String line) throws Exception {
        return whileWritten(() -> source.ask("INCR", "hits"), line);
    }

    private static Run whileWritten(Runnable write, String line) throws Exception {
        var running = CompletableFuture.supplyAsync(() -> run(line), Thread::startVirtualThread);
        while (!running.isDone()) {
            write.run();
        }
        return running.get();
    }

    @Test
    void withoutABucketTheCommandUsesThatOfTheRedisClientsUnlessDefaultHasKeysToo() {
        send(node, "MSET a 1 b 2");
        assertThat(run("get a")).isEqualTo(new Run(0, "1\n", "Using the bucket redis.\n"));
        assertThat(run("del a").code()).isZero();
        assertThat(run("scan").out()).isEqualTo("b\n");
        assertThat(run("export").out()).contains("\"key\":\"b\"");

        assertThat(run("put c 3 -b default")).isEqualTo(new Run(0, "", ""));
        Run ambiguous = run("del b");
        assertThat(ambiguous.code()).isEqualTo(2);
        assertThat(ambiguous.err()).contains("--bucket redis", "--bucket default");
        assertThat(node.ask("EXISTS", "b").number()).isOne();
    }

    private static void send(Session server, String commands) {
        assertThat(server.attempt(Stream.of(commands.split("; ", -1))
                                .map(command -> Words.of((Object[]) command.split(" ", -1)))
                                .toList())
                        .error())
                .isEmpty();
    }

    private static Run run(String line) {
        return Run.of(
                Map.of("REDISCLI_AUTH", Servers.PASSWORD),
                "",
                ("--server http://" + Servers.HOST + ":8080 " + line).split(" ", -1));
    }
}
