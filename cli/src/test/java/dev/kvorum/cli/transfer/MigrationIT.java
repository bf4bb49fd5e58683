package dev.kvorum.cli.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.cli.Run;
import dev.kvorum.cli.destination.Bucket;
import dev.kvorum.cli.follow.Follow;
import dev.kvorum.cli.resp.Reply;
import dev.kvorum.cli.resp.Session;
import dev.kvorum.cli.resp.Words;
import dev.kvorum.cli.source.RedisAddress;
import dev.kvorum.cli.source.RedisSource;
import dev.kvorum.testkit.Shell;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks, follows and verifies a real Redis with a Redis bucket of a real node. */
class MigrationIT extends OnServers {

    private static final String LIBRARY = "#!lua name=shop\nredis.register_function('one', function() return 1 end)";

    private static final String WRITTEN = "still being written";
    private static final String HIDE_SETTINGS = "ACL SETUSER default -client|tracking -config|get";

    /** The first pending entry is trimmed, the second deleted, and the last deleted at the stream's end. */
    private static final String STREAMS = """
            XADD s 1-0 a 1; XADD s 2-0 a 2 a 3; XADD s 3-0 a 4; XADD s 4-0 a 5; XADD s 5-0 a 6; XGROUP CREATE s g 0;
            XGROUP CREATE s late $; XGROUP CREATECONSUMER s late idle; XREADGROUP GROUP g ada STREAMS s >;
            XCLAIM s g bob 0 4-0; XTRIM s MINID 2; XDEL s 3-0 5-0; XADD trimmed 1-0 a 1; XGROUP CREATE trimmed g 0;
            XREADGROUP GROUP g ada STREAMS trimmed >; XTRIM trimmed MAXLEN 0; XADD empty MAXLEN 0 7-7 a 1""";

    /** Each {@code #} becomes a random number. */
    private static final List<String> CHANGES = List.of(
            "SET k# #",
            "DEL k#",
            "PEXPIRE k# 9000000",
            "MOVE k# 3",
            "ZADD scores # m#",
            "ZREM scores m#",
            "HSET fields f# #",
            "HDEL fields f#",
            "LPOP queue; RPUSH queue #",
            "LPUSH queue #; LSET queue # x",
            "XADD log MAXLEN 1300 * a #",
            "XREADGROUP GROUP g c# COUNT 2 STREAMS log >",
            "XAUTOCLAIM log g other 0 0-# COUNT 1",
            "XACK log g 0-#",
            "XDEL log 0-#");

    @TempDir
    Path directory;

    private final Session redis = Servers.redis(0);
    private final Session bucket = Servers.bucket("redis");

    @BeforeEach
    void clear() {
        send(redis, "FLUSHALL; FUNCTION FLUSH; CONFIG RESETSTAT; CONFIG SET maxmemory 0; ACL SETUSER default +@all");
        redis.ask("CONFIG", "SET", "notify-keyspace-events", "");
        send(bucket, "FLUSHALL; FUNCTION FLUSH");
    }

    @AfterEach
    void close() {
        redis.close();
        bucket.close();
    }

    @Test
    void everythingGoesThroughABucketAFileAndBackAndVerifyFindsEachDifference() throws Exception {
        fill();
        redis.ask("SET", "long", "x".repeat(1_500_000));
        redis.ask("FUNCTION", "LOAD", LIBRARY);
        // A script may name its files after their source.
        String file = Files.createDirectory(directory.resolve("redis:")) + "//all.csv";
        assertThat(fromRedis().out()).isEqualTo("10 keys imported\n");
        assertThat(run("export", "-b", "redis", "--to", file).out()).isEqualTo("10 keys exported\n");
        send(bucket, "FLUSHALL; FUNCTION FLUSH");
        String plain = Path.of(file).toString();
        assertThat(run("import", "-b", "redis", "--from", plain).out()).isEqualTo("10 keys imported\n");

        assertThat(fromRedis("--verify")).isEqualTo(new Run(0, "10 keys compared, no differences\n", ""));
        for (String stream : List.of("s", "trimmed", "empty")) {
            assertThat(full(bucket, stream)).isEqualTo(full(redis, stream));
        }
        assertThat(bucket.ask("FCALL", "one", 0).number()).isOne();
        assertThat(bucket.ask("KV.BUCKET", "redis:3", "GET", "k1").text()).isEqualTo("third");

        assertThat(toRedis("").err()).contains("Redis has keys already", "--overwrite");
        send(redis, "FLUSHALL; FUNCTION FLUSH");
        assertThat(toRedis("")).returns(0, Run::code).returns("10 keys exported\n", Run::out);
        assertThat(fromRedis("--verify")).isEqualTo(new Run(0, "10 keys compared, no differences\n", ""));
        assertThat(redis.ask("FCALL", "one", 0).number()).isOne();

        send(bucket, "ZINCRBY scores 1 m7; XACK s g 3-0; SETRANGE long 1400000 y; DEL queue; SET more 1");
        send(bucket, "PEXPIRE empty 90000; HPEXPIRE fields 90000 FIELDS 1 f1; SET expiring 1 PX 500");
        bucket.ask("FUNCTION", "LOAD", LIBRARY.replace("shop", "more").replace("one", "two"));
        Run verified = fromRedis("--verify");
        assertThat(verified.code()).isOne();
        assertThat(verified.err().lines().map(line -> line.replaceAll("\"|at 2\\S+ ", "")))
                .containsExactlyInAnyOrder(
                        "key scores: the member m7 differs",
                        "key s: the pending entry 3-0 of the group g is missing in the bucket",
                        "key long: its value differs",
                        "key queue: it is missing in the bucket",
                        "the library more is only in the bucket",
                        "key more: it is only in the bucket",
                        "key empty: it expires never in Redis, and in the bucket",
                        "key fields: the field f1 differs");

        assertThat(toRedis("", "--overwrite", "--prefix", "s").out()).isEqualTo("2 keys exported\n");
        assertThat(flat(send(redis, "ZRANK scores m7; LLEN queue")))
                .isEqualTo(bucket.ask("ZRANK", "scores", "m7").text() + " 1200");
    }

    @Test
    void anExportIntoRedisNamesWhatItCannotWrite() {
        send(bucket, "SET other 1; MOVE other 3; HSET h f v; HPEXPIRE h 9000000 FIELDS 1 f");
        assertThat(toRedis("/5").err()).contains("database 3 has keys", "--bucket redis:3");
        assertThat(redis.ask("INFO", "keyspace").text()).doesNotContain("db");

        Run single = toRedis("/5", "--prefix", "h");
        boolean knowsFieldExpiries = !send(redis, "HPEXPIRETIME h FIELDS 1 f").failsWith("ERR unknown command");
        assertThat(single.code()).as(single.err()).isEqualTo(knowsFieldExpiries ? 0 : 1);
        assertThat(single.err().contains("lose their expiries, which need Redis 7.4"))
                .isEqualTo(!knowsFieldExpiries);
        assertThat(send(redis, "SELECT 5; HGET h f; SELECT 0").item(1).text()).isEqualTo("v");

        send(redis, "CONFIG SET maxmemory-policy noeviction maxmemory 1");
        Run full = toRedis("", "--overwrite");
        assertThat(full.code()).isOne();
        assertThat(full.err()).contains("refuses: OOM", "Raise its maxmemory");

        send(redis, "CONFIG SET maxmemory 0");
        // It lacks its own password, so the link stays down.
        redis.ask("REPLICAOF", Servers.HOST, Servers.REDIS_PORT);
        try {
            assertThat(toRedis("", "--overwrite").err()).contains("refuses: READONLY", "Name its master");
        } finally {
            redis.ask("REPLICAOF", "NO", "ONE");
        }
        assertThat(run("export", "--overwrite").code()).isEqualTo(2);
    }

    @Test
    void anExportKeepsALibraryThatItMayNotListUnlessItIsToOverwrite() {
        bucket.ask("FUNCTION", "LOAD", LIBRARY);
        redis.ask("FUNCTION", "LOAD", LIBRARY.replace("return 1", "return 2"));
        send(redis, "ACL SETUSER default -function|list");
        assertThat(toRedis("").err()).contains("is not loaded", "--overwrite");
        assertThat(redis.ask("FCALL", "one", 0).number()).isEqualTo(2);

        assertThat(toRedis("", "--overwrite").code()).isZero();
        assertThat(redis.ask("FCALL", "one", 0).number()).isOne();
    }

    @Test
    void theCommandsInTheErrorForAnRdbFileImportItAndLeaveItUnchanged() throws Exception {
        send(redis, "SET a 1; SELECT 3; SET b 2; SELECT 0; SAVE");
        Path saved = Path.of(redis.ask("CONFIG", "GET", "dir").field("dir").text(), "dump.rdb");
        Path file = Files.move(saved, directory.resolve("it's $(a) \"dump\".rdb"));
        byte[] content = Files.readAllBytes(file);

        Run refused = run("import", "--from", file.toString(), "-b", "redis", "--ignore=x");
        assertThat(refused.code()).isOne();
        List<String> commands =
                refused.err().lines().filter(line -> line.startsWith("  ")).toList();
        assertThat(commands).hasSize(2);
        assertThat(commands.getLast()).startsWith("  REDISCLI_AUTH= kvorum --server");

        Process server = Shell.of(
                        "sh", "-c", commands.getFirst().replace("valkey-server", "exec env LC_ALL=C redis-server"))
                .start(directory.resolve("log"));
        try {
            String[] arguments =
                    commands.getLast().replaceFirst(".*? kvorum ", "").split(" ", -1);
            Servers.await(() -> Run.of(arguments).out().equals("2 keys imported\n"));
        } finally {
            server.destroy();
            server.waitFor();
        }
        assertThat(file).hasBinaryContent(content);
        assertThat(Run.of(Map.of(), "REDIS0011", "import", "--from", "-").err()).contains("Save it here as dump.rdb");
    }

    @Test
    void followingEndsWithAllChangesAlsoTheSilentAndTheMissedOnes() throws Exception {
        fill();
        send(bucket, "SET before 1; SET shared 1");
        redis.ask("FUNCTION", "LOAD", LIBRARY);
        CompletableFuture<Run> following = follow("--keep");
        Random random = new Random(1);
        for (int round = 0; round < 3; round++) {
            for (int i = 0; i < 300; i++) {
                String change = CHANGES.get(random.nextInt(CHANGES.size()));
                send(redis, Pattern.compile("#").matcher(change).replaceAll(_ -> "" + random.nextInt(1_000)));
            }
            arrives("round" + round);
        }
        arrives("shared");
        // The deletion is missed, because its connection closes before the invalidation is sent.
        send(redis, "MULTI; CLIENT KILL TYPE normal; DEL shared; EXEC");
        Servers.await(() -> bucket.ask("EXISTS", "shared").number() == 0);
        arrives("again");
        send(redis, "XACK s g 2-0; XGROUP CREATE empty new $; XSETID empty 9-9; FUNCTION DELETE shop");
        send(redis, "SET late 1 PXAT 999999999999999");

        Run run = cutOver(following);
        assertThat(run.err())
                .contains("the connection to Redis was lost", "1 keys that the bucket had before", "is shortened");
        assertThat(fromRedis("--verify").err()).isEqualTo("key \"before\": it is only in the bucket\n");
        for (String read : List.of("LRANGE queue 0 -1", "ZRANGE scores 0 -1", "XRANGE log - +")) {
            assertThat(flat(send(bucket, read))).isEqualTo(flat(send(redis, read)));
        }
    }

    @Test
    void aSweepEndsAsSoonAsAnotherPassIsNeeded() {
        send(redis, "SET kept 1");
        send(bucket, "KV.BUCKET redis:15 SET stale 1");
        List<String> notes = new CopyOnWriteArrayList<>();
        AtomicInteger reports = new AtomicInteger();
        try (RedisSource source = new RedisSource(RedisAddress.parse(REDIS).orElseThrow(), Servers.PASSWORD, null, "");
                Bucket target = Servers.target("redis");
                Follow follow = new Follow(source, target, new Tally(notes::add, _ -> {}), _ -> {
                    boolean isFirstPass = notes.stream().noneMatch(note -> note.contains("copied again"));
                    if (isFirstPass && reports.incrementAndGet() == 1) {
                        send(redis, "FLUSHALL; SET kept 2");
                        // The feed sends a ping only once it has read all that precedes the reply to the last one.
                        long before = pings();
                        Servers.await(() -> pings() >= before + 2);
                    }
                })) {
            follow.prune();
            follow.quietFor(Duration.ofSeconds(1));
            follow.until(() -> true);
        }

        assertThat(notes).contains("a database was flushed or has a new leader, so all keys are copied again");
        assertThat(reports).as("the reports of the first page").hasValue(2);
        assertThat(fromRedis("--verify")).returns(0, Run::code);
    }

    private long pings() {
        String line = redis.ask("INFO", "commandstats").line("cmdstat_ping");
        return Long.parseLong(line.replaceAll("calls=(\\d+).*", "$1"));
    }

    @Test
    void aBucketWithCrossSlotIsCheckedFollowedExportedAndImported() throws Exception {
        fill();
        redis.ask("SET", "long", "x".repeat(5_000_000));
        redis.ask("FUNCTION", "LOAD", LIBRARY);
        redis.ask("EVAL", "for i = 1, 1200 do redis.call('SET', 'many' .. i, i) end redis.call('KEYS', 'a')", 0);
        Function<String, Run> spread = words -> run((words + " -b spread --functions").split(" ", -1));
        String source = "import --from " + REDIS + "/0";
        Run checked = spread.apply(source + " --check");
        assertThat(checked.out()).isEqualTo("1209 keys checked, no problems found\n");
        assertThat(checked.err()).doesNotContain("inside scripts", "hash tags");
        assertThat(run((source + " --check -b led").split(" ", -1)).err()).contains("SCAN inside scripts");
        assertThat(fromRedis("--check").err()).doesNotContain("inside scripts");

        CompletableFuture<Run> following = CompletableFuture.supplyAsync(
                () -> spread.apply(source + " --follow --quiet-seconds 1 --cut-over " + directory.resolve("now")),
                Thread::startVirtualThread);
        Path file = directory.resolve("all.jsonl");
        try (Session target = Servers.bucket("spread")) {
            Servers.await(() -> target.ask("LLEN", "queue").number() == 1_200);
            send(redis, "RENAME many1 other; LPOP queue; ZADD scores 7 m1; MOVE many2 3");
            cutOver(following);
            assertThat(spread.apply("export --to " + file).out()).isEqualTo("1208 keys exported\n");
            send(target, "FLUSHDB; FUNCTION FLUSH");
        }
        assertThat(spread.apply("import --from " + file).out()).isEqualTo("1208 keys imported\n");
        assertThat(spread.apply(source + " --verify").out()).isEqualTo("1208 keys compared, no differences\n");
        assertThat(spread.apply(source + " --check").err()).contains("MOVE was called");
    }

    @Test
    void allDatabasesOfAShardedRedisAreCheckedImportedExportedAndVerified() {
        send(redis, "MSET a 1 b 2 c 3; MOVE b 3; MOVE c 15");
        redis.ask("FUNCTION", "LOAD", LIBRARY);
        Function<String, Run> sharded = words -> run((words + " -b sharded").split(" ", -1));
        String source = "import --from " + REDIS;
        Path file = directory.resolve("all.csv");

        assertThat(sharded.apply(source + " --check").out()).isEqualTo("3 keys checked, no problems found\n");
        assertThat(sharded.apply(source).out()).isEqualTo("3 keys imported\n");
        assertThat(sharded.apply("export --to " + file).out()).isEqualTo("3 keys exported\n");
        try (Session target = Servers.bucket("sharded")) {
            send(target, "FLUSHALL; FUNCTION FLUSH");
            assertThat(sharded.apply(source + " --verify").code()).isOne();
            assertThat(sharded.apply("import --from " + file).out()).isEqualTo("3 keys imported\n");
            assertThat(target.ask("KV.BUCKET", "sharded:15", "GET", "c").text()).isEqualTo("3");
        }
        assertThat(sharded.apply(source + " --verify").out()).isEqualTo("3 keys compared, no differences\n");
    }

    @Test
    void notificationsServeWhereTrackingIsForbidden() throws Exception {
        send(redis, "ACL SETUSER default -client|tracking; SET a 1");
        assertThat(follow().get(60, TimeUnit.SECONDS).err()).contains("CONFIG SET notify-keyspace-events EA");
        assertThat(fromRedis("--check").err()).contains("--follow is not possible");

        send(redis, "CONFIG SET notify-keyspace-events KA");
        send(bucket, "SET before 1");
        CompletableFuture<Run> following = follow("--prune");
        arrives("b");
        arrives("c:d");
        send(redis, "SWAPDB 0 5");
        assertThat(cutOver(following).out()).isEqualTo("3 keys imported\n");
        assertThat(fromRedis("--verify").code()).isZero();
        assertThat(bucket.ask("KV.BUCKET", "redis:5", "DBSIZE").number()).isEqualTo(3);
    }

    @Test
    void aRedisThatHidesItsSettingIsFollowedAndComparedAtTheCutOver() throws Exception {
        send(redis, HIDE_SETTINGS + "; CONFIG SET notify-keyspace-events KA; HSET h f old; SET gone 1");
        send(bucket, "SET foreign 1");
        CompletableFuture<Run> checking =
                CompletableFuture.supplyAsync(() -> fromRedis("--check"), Thread::startVirtualThread);
        CompletableFuture<Run> following = follow("--keep");
        Servers.await(() -> bucket.ask("EXISTS", "h", "gone").number() == 2);
        send(redis, "HSET h f new; DEL gone");

        assertThat(cutOver(following).err()).contains("--trust-notifications");
        assertThat(checking.get(60, TimeUnit.SECONDS).err()).contains("--follow is possible if");
        assertThat(fromRedis("--verify").err()).isEqualTo("key \"foreign\": it is only in the bucket\n");
    }

    @Test
    void aWriteWithoutANotificationFailsTheImport() throws Exception {
        send(redis, HIDE_SETTINGS + "; HSET h f 1");
        CompletableFuture<Run> unheard = follow("--trust-notifications");
        Servers.await(() -> bucket.ask("EXISTS", "h").number() == 1);
        send(redis, "HSET h f 2");
        assertThat(unheard.get(60, TimeUnit.SECONDS).err()).contains("written without a keyspace notification.");

        // The notification for the string hides that hashes send none.
        send(redis, "CONFIG SET notify-keyspace-events Eg$");
        CompletableFuture<Run> partial = follow("--prune");
        Servers.await(() -> bucket.ask("HGET", "h", "f").text().equals("2"));
        send(redis, "MULTI; HSET h f 3; SET s 1; EXEC");
        Files.createFile(directory.resolve("now"));
        Run run = partial.get(60, TimeUnit.SECONDS);
        assertThat(run.code()).isOne();
        assertThat(run.err()).contains("without a keyspace notification (key \"h\": the field \"f\" differs)");
    }

    @Test
    void oneDatabaseOfASharedRedisCutsOverOnceItsOwnWritersHaveStopped() throws Exception {
        // A queue leaves nothing to compare, and no key of the other writer is announced twice.
        String queue = "MULTI; LPUSH jobs #; RPOP jobs; EXEC";
        CompletableFuture<String> watched = followBesideWriters(0, "+watch", queue);
        CompletableFuture<String> compared = followBesideWriters(2, "+watch", "SET new# 1");
        CompletableFuture<String> refused = followBesideWriters(4, "-watch", queue);

        assertThat(watched.get(60, TimeUnit.SECONDS)).containsOnlyOnce(WRITTEN).doesNotContain("WATCH");
        assertThat(compared.get(60, TimeUnit.SECONDS)).containsOnlyOnce(WRITTEN);
        assertThat(refused.get(60, TimeUnit.SECONDS)).contains(WRITTEN, "allow the user WATCH");
    }

    @Test
    void followingFailsIfADatabaseStaysBehindOrRedisHasLostItsMaster() throws Exception {
        send(redis, "SELECT 2; SET behind 1; SELECT 0; SET arrived new");
        Path signal = directory.resolve("now");
        CompletableFuture<Run> following = CompletableFuture.supplyAsync(
                () -> run(
                        "import", "--from=" + REDIS, "-bled", "--follow", "--quiet-seconds=1", "--cut-over=" + signal),
                Thread::startVirtualThread);
        try (Session led = Servers.bucket("led")) {
            Servers.await(() -> led.ask("EXISTS", "arrived").number() == 1);
            assertThat(fromRedis("--check").err())
                    .contains("--follow is possible\n")
                    .doesNotContain("TRACKING on");
            // It lacks its own password, so the link stays down.
            redis.ask("REPLICAOF", Servers.HOST, Servers.REDIS_PORT);
            Files.createFile(signal);
            Run run = following.get(60, TimeUnit.SECONDS);
            assertThat(run).returns(1, Run::code).returns("1 key imported, 2 problems\n", Run::out);
            assertThat(run.err()).contains("several databases", "without a link to its master");
        } finally {
            redis.ask("REPLICAOF", "NO", "ONE");
        }
        assertThat(run("import", "--from", REDIS, "-b", "led", "--verify").code())
                .isOne();
        assertThat(run("import", "--from", REDIS + "/0", "-b", "led", "--verify")
                        .code())
                .isZero();
    }

    @Test
    void aCheckNamesWhatWouldNotWorkAndCopiesNothing() {
        send(redis, "SET a 1; LPUSH b 1; XGROUP CREATE c g $ MKSTREAM");
        assertThat(fromRedis("--check")).returns(0, Run::code).returns("3 keys checked, no problems found\n", Run::out);

        send(redis, "DUMP a; CONFIG SET maxmemory 1gb maxmemory-policy allkeys-lru notify-keyspace-events Ex");
        send(redis, "SET " + "k".repeat(9_000) + " 1; SETRANGE wide 20000 x; SELECT 2; SET c 1; SELECT 0");
        redis.ask("RPUSH", "b", new byte[4_300_000]);
        Run checked = fromRedis("--check");
        assertThat(checked.out()).isEqualTo("6 keys checked, 5 problems\n");
        assertThat(checked.err()).contains("DUMP was called once", "own tests", "maxBytes", "events xE", "9000 bytes");
        assertThat(checked.err()).contains("no bucket takes more than 4202496").doesNotContain("maxPairBytes");
        assertThat(run("import", "--from", REDIS, "--check", "-b", "led").err())
                .contains("key \"wide\": it has 20005 bytes", "several databases");
        assertThat(bucket.ask("DBSIZE").number()).isZero();
    }

    @Test
    void aCheckFailsExactlyIfTheBucketRefusesTheClientsOfTheSource() {
        try (Session cache = Servers.redis(0)) {
            cache.ask("CLIENT", "TRACKING", "ON", "OPTIN");
            assertThat(fromRedis("--check").code()).isEqualTo(refuses("redis", "CLIENT TRACKING ON") ? 1 : 0);
        }
        // In a quorum bucket, the node shows itself as a Redis Cluster.
        String cluster = "redis://" + Servers.HOST + ":6379/0";
        for (String name : List.of("redis", "led")) {
            String err = run("import", "--from", cluster, "-b", name, "--check").err();
            assertThat(err).contains("--follow is");
            assertThat(err.contains("clients of unknown")).as(err).isEqualTo(refuses(name, "CLUSTER SLOTS"));
        }
        try (Session application = Servers.bucket("default")) {
            for (String library : List.of("redis-py", "rare")) {
                String greeting = "CLIENT SETINFO LIB-NAME " + library;
                send(application, greeting);
                Run checked = run("import", "--from", cluster, "-b", "redis", "--check");
                assertThat(checked.err().contains("clients of " + library))
                        .as(checked.err())
                        .isEqualTo(refuses("redis", greeting + "; CLUSTER SLOTS"));
            }
        }
    }

    @Test
    void aCheckComparesWhichKeysAreEvicted() {
        String[] check = {"import", "--from", REDIS + "/0", "--check", "-b", "cache"};
        assertThat(run(check).err()).contains("remove maxBytes");
        send(redis, "CONFIG SET maxmemory 1gb maxmemory-policy allkeys-lfu");
        assertThat(run(check).err()).contains("give it evictionPolicy allkeys-lru");
        send(redis, "CONFIG SET maxmemory-policy volatile-ttl");
        assertThat(run(check).err()).doesNotContain("evict");
    }

    @Test
    void outsideAWholeRedisBucketFunctionsAreCopiedOnlyOnRequest() {
        redis.ask("FUNCTION", "LOAD", LIBRARY);
        send(redis, "SET late 1 PXAT 999999999999999; SET later 1 PXAT 9999999999999999");
        assertThat(run("import", "--from", REDIS, "-b", "redis:2").code()).isOne();
        Run imported = run("import", "--from", REDIS + "/0", "-b", "redis:2", "--prune");
        assertThat(imported.code()).isZero();
        assertThat(imported.err()).contains("add --functions").containsOnlyOnce("is shortened to 6429-");
        assertThat(bucket.ask("FUNCTION", "LIST").items()).isEmpty();

        run("import", "--from", REDIS, "-b", "redis:2", "--functions", "--keep");
        Run exported = run("export", "-b", "redis:2", "--format", "csv");
        assertThat(exported.out()).hasLineCount(4).doesNotContain("database", "library");
        assertThat(exported.err()).contains("add --functions");
        assertThat(exported.code()).isZero();
        assertThat(run("export", "-b", "redis:2", "--functions").out()).contains("\"kind\":\"library\"");
        for (String plain : List.of("first", "staged")) {
            assertThat(run("export", "-b", plain).err()).isEqualTo("0 keys exported\n");
        }
    }

    @Test
    void anExportOfASingleDatabaseHasNoColumnForItAndLeavesNoKeyOut() {
        bucket.ask("FUNCTION", "LOAD", LIBRARY);
        send(bucket, "SET k1 first; SET other 1; MOVE other 3");
        Run single = run("export", "-b", "redis", "--format", "csv", "--single-database", "--prefix", "k");
        assertThat(single.code()).isZero();
        assertThat(single.out()).hasLineCount(3).doesNotContain("database");

        Run refused = run("export", "-b", "redis", "--single-database");
        assertThat(refused.code()).isNotZero();
        assertThat(refused.err()).contains("database 3 has keys", "--bucket redis:0");

        send(bucket, "FLUSHALL");
        Run partial = run("export", "-b", "redis", "--single-database");
        assertThat(partial.out()).contains("end after 0 rows");
        assertThat(partial.err()).contains("add --functions");
        assertThat(partial.code()).isOne();
        assertThat(run("export", "-b", "redis", "--format", "csv").out()).contains("database", "library");
    }

    @Test
    void aMigrationIntoABucketWithKeysNeedsAChoice() throws Exception {
        send(redis, "MSET kept 1 gone 1 other 1; MOVE other 3");
        redis.ask("FUNCTION", "LOAD", LIBRARY);
        assertThat(fromRedis().code()).isZero();
        send(redis, "FLUSHALL; FUNCTION FLUSH; SET kept 2");

        String progress = "--resume=" + directory.resolve("progress");
        for (Run refused :
                List.of(fromRedis(), fromRedis(progress), fromRedis(progress), follow().get(60, TimeUnit.SECONDS))) {
            assertThat(refused.code()).isOne();
            assertThat(refused.err()).contains("has keys already", "--prune", "--keep");
        }
        assertThat(bucket.ask("GET", "kept").text()).isEqualTo("1");
        assertThat(fromRedis("--keep", "--prune").code()).isEqualTo(2);

        assertThat(fromRedis("--keep").code()).isZero();
        assertThat(flat(bucket.ask("MGET", "kept", "gone"))).isEqualTo("2 1");
        send(bucket, "FLUSHDB");
        assertThat(fromRedis().err()).contains("has keys already");
        assertThat(fromRedis("--prune").err()).contains("1 keys that Redis lacks are deleted");
        assertThat(fromRedis("--verify")).isEqualTo(new Run(0, "1 key compared, no differences\n", ""));

        send(bucket, "FLUSHALL");
        bucket.ask("FUNCTION", "LOAD", LIBRARY);
        assertThat(fromRedis().err()).contains("has functions that Redis lacks");
    }

    @Test
    void anImportThatLeavesDataBehindFailsUnlessTheAddressNamesADatabase() {
        send(redis, "MSET a 1 b 2; MOVE b 3");
        Run partial = run("import", "--from", REDIS, "-b", "redis:1");
        assertThat(partial).returns(1, Run::code).returns("1 key imported, 1 problem\n", Run::out);
        assertThat(run("import", "--from", REDIS, "--dry-run").code()).isOne();
        assertThat(run("import", "--from", REDIS + "/0", "-b", "redis:2").code())
                .isZero();

        String library = "{\"key\":\"shop\",\"kind\":\"library\",\"value\":\"#!lua name=shop\"}\n";
        String server = "--server=http://" + Servers.HOST + ":8080";
        Run loaded = Run.of(Map.of(), library, server, "import", "--from", "-", "-b", "redis:2");
        assertThat(loaded.err()).contains("add --functions");
        assertThat(loaded.code()).isOne();
    }

    private void fill() {
        send(redis, STREAMS + "; SELECT 3; SET k1 third; SELECT 0; SET k1 first PXAT 4102444800001");
        redis.attempt(IntStream.rangeClosed(1, 1_200)
                .boxed()
                .flatMap(i -> Stream.of(
                        Words.of("ZADD", "scores", i / 10.0, "m" + i),
                        Words.of("HSET", "fields", "f" + i, i),
                        Words.of("RPUSH", "queue", i),
                        Words.of("XADD", "log", "0-" + i, "a", i)))
                .toList());
        send(redis, "XGROUP CREATE log g 0; XREADGROUP GROUP g ada COUNT 200 STREAMS log >; XDEL log 0-50");
    }

    private static boolean refuses(String name, String command) {
        try (Session client = Servers.bucket(name)) {
            return send(client, "HELLO 3; " + command).error().isPresent();
        }
    }

    private void arrives(String key) {
        redis.ask("SET", key, "new");
        Servers.await(() -> bucket.ask("GET", key).text().equals("new"));
    }

    private CompletableFuture<Run> follow(String... options) {
        String[] all = Stream.concat(
                        Stream.of(
                                "--follow",
                                "--quiet-seconds=1",
                                "--cut-over",
                                directory.resolve("now").toString()),
                        Stream.of(options))
                .toArray(String[]::new);
        return CompletableFuture.supplyAsync(() -> fromRedis(all), Thread::startVirtualThread);
    }

    private static CompletableFuture<String> followBesideWriters(int database, String permission, String own) {
        return CompletableFuture.supplyAsync(
                () -> cutOverBesideWriters(database, permission, own), Thread::startVirtualThread);
    }

    /**
     * Writes whenever the follower reports its status, so that no stall of the machine looks like a writer that has
     * stopped. The database's own writer stops at the warning, and that of database 1 never. Returns the notes.
     */
    private static String cutOverBesideWriters(int database, String permission, String own) {
        String user = "mover" + database;
        String url = REDIS.replace("//", "//" + user + "@") + "/" + database;
        List<String> notes = new CopyOnWriteArrayList<>();
        Tally tally = new Tally(notes::add, _ -> {});
        AtomicInteger count = new AtomicInteger();
        try (Session writer = Servers.redis(database);
                Session neighbor = Servers.redis(1);
                RedisSource source = new RedisSource(RedisAddress.parse(url).orElseThrow(), "any", null, "");
                Bucket target = Servers.target("redis:" + database);
                Follow follow = new Follow(source, target, tally, _ -> {
                    send(neighbor, "INCR hits; INCR foreign; INCR elsewhere");
                    if (notes.stream().anyMatch(note -> note.contains(WRITTEN))) {
                        writer.ask("ACL", "SETUSER", user, "+watch");
                    } else {
                        send(writer, own.replace("#", Integer.toString(count.incrementAndGet())));
                    }
                })) {
            writer.ask("ACL", "SETUSER", user, "on", "nopass", "~*", "+@all", permission);
            send(writer, "SET hits own; SET gone 1");
            target.session(0).ask("SET", "foreign", 1);
            follow.quietFor(Duration.ofSeconds(1));
            follow.until(() -> send(writer, "SET last 1; DEL gone").error().isEmpty());
        }
        assertThat(tally.problems()).as(notes.toString()).isZero();
        Run verified = run("import", "--from", url, "-b", "redis:" + database, "--verify");
        assertThat(verified.err().lines().filter(line -> line.startsWith("key")))
                .containsExactly("key \"foreign\": it is only in the bucket");
        return String.join("\n", notes);
    }

    private Run cutOver(CompletableFuture<Run> following) throws Exception {
        Files.createFile(directory.resolve("now"));
        Run run = following.get(60, TimeUnit.SECONDS);
        assertThat(run.code()).as(run.err()).isZero();
        return run;
    }

    /** All that a server tells of a stream, but for its memory and when its consumers were seen. */
    private static String full(Session server, String stream) {
        return flat(server.ask("XINFO", "STREAM", stream, "FULL"))
                .replaceAll("(radix-tree-\\w+|seen-time|active-time|recorded-first-entry-id) \\S+ ", "");
    }

    private static String flat(Reply reply) {
        return reply.text()
                + String.join(" ", reply.items().stream().map(MigrationIT::flat).toList());
    }

    private static Reply send(Session server, String commands) {
        return server.attempt(Stream.of(commands.split(";\\s", -1))
                .map(command -> Words.of((Object[]) command.split(" ", -1)))
                .toList());
    }

    private static Run fromRedis(String... options) {
        return run(Stream.concat(Stream.of("import", "--from", REDIS, "-b", "redis"), Stream.of(options))
                .toArray(String[]::new));
    }

    private static Run toRedis(String database, String... options) {
        return run(Stream.concat(Stream.of("export", "--to", REDIS + database, "-b", "redis"), Stream.of(options))
                .toArray(String[]::new));
    }

    private static Run run(String... arguments) {
        return Run.of(
                Map.of("REDISCLI_AUTH", Servers.PASSWORD),
                "",
                Stream.concat(Stream.of("--server", "http://" + Servers.HOST + ":8080"), Stream.of(arguments))
                        .toArray(String[]::new));
    }
}
