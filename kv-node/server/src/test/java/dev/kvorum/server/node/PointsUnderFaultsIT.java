package dev.kvorum.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.backup.log.PointName;
import dev.kvorum.testkit.Pause;
import dev.kvorum.testkit.RedisTalk;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Transfers across slots and a queue run through kills, ring changes and a split. Twenty points must be whole. */
@Tag("long")
class PointsUnderFaultsIT {

    private static final int ACCOUNTS = 40;
    private static final int BALANCE = 1_000;
    private static final int POINTS = 20;

    private final AtomicLong transactions = new AtomicLong();
    private volatile boolean isOver;

    @Test
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void restoredPointsHaveWholeTransactionsAndDamageNamesTheLastGoodOne(@TempDir Path directory) throws Exception {
        Path store = Files.createDirectory(directory.resolve("store"));
        String settings = "directory: " + store + "\ncontinuous: true\ncontinuousInterval: 1s\n";
        try (var cluster = new ChildCluster(directory.resolve("nodes"), settings, 3)) {
            cluster.bootstrap("faults", 8);
            try (RedisTalk talk = cluster.connect(0, "redis")) {
                for (int account = 0; account < ACCOUNTS; account++) {
                    talk.call("SET", "account-" + account, Integer.toString(BALANCE));
                }
            }
            cluster.awaitPoint(0);
            long beganMs = System.currentTimeMillis();
            runFaults(cluster);

            var log = new StoredLog(store);
            List<PointName> points = log.points().stream()
                    .filter(point -> point.timeMs() >= beganMs)
                    .toList();
            report(points, cluster.admin.get(0, "points"));
            assertThat(points).hasSizeGreaterThanOrEqualTo(POINTS);
            Set<String> states = new HashSet<>();
            for (int number = 0; number < POINTS; number++) {
                states.add(assertWhole(cluster, points.get(number * (points.size() - 1) / (POINTS - 1))));
            }
            assertThat(states).as("different states").hasSizeGreaterThan(POINTS / 2);

            for (var harm : List.of(BackupSite.Harm.FILE_DAMAGED, BackupSite.Harm.FILE_MISSING)) {
                PointName harmed = log.lastWithFiles();
                String message = log.assertNoticed(harm, harmed, () -> restore(cluster, harmed, "unused"));
                System.out.println(message);
                assertWhole(cluster, log.before(harmed));
            }
        }
    }

    private void runFaults(ChildCluster cluster) throws Exception {
        try (var threads =
                Executors.newThreadPerTaskExecutor(Thread.ofPlatform().factory())) {
            try {
                for (int node = 0; node < 3; node++) {
                    int first = node;
                    threads.execute(() -> work(cluster, first));
                }
                killAndRestart(cluster, 1);
                killAndRestart(cluster, 0);
                cluster.start(3, 4, 5);
                IntStream.range(3, 6).forEach(node -> cluster.admin.invite(0, node));
                IntStream.range(3, 6).forEach(cluster::awaitServing);
                change(cluster, "ring/changes", Administrator.target(0, 1, 2, 3, 4, 5));
                killAndRestart(cluster, 4);
                change(cluster, "ring/split", "{\"shards\":16}");
                change(cluster, "ring/changes", Administrator.target(0, 1, 2));
                for (int node = 3; node < 6; node++) {
                    cluster.admin.retire(0, cluster.admin.id(node));
                    cluster.kill(node);
                    cluster.awaitPoint(0);
                }
                killAndRestart(cluster, 2);
            } finally {
                isOver = true;
            }
        }
    }

    /** Points must go on while the node is down. */
    private static void killAndRestart(ChildCluster cluster, int node) throws IOException {
        cluster.kill(node);
        int other = (node + 1) % 3;
        Instant killed = Instant.now();
        ChildCluster.await(
                "a point follows the kill",
                () -> Instant.parse(cluster.admin
                                .get(other, "node")
                                .getJsonObject("changeLog")
                                .getString("newestPoint"))
                        .isAfter(killed));
        cluster.start(node);
        cluster.awaitServing(node);
        cluster.awaitPoint(other);
    }

    private static void change(ChildCluster cluster, String path, String body) {
        ChildCluster.await(
                path + " is accepted",
                () -> cluster.admin.code(0, "POST", path, body).equals("ok"));
        ChildCluster.await(path + " ends", () -> cluster.admin.isStable(0));
        cluster.awaitPoint(0);
    }

    /** Moves to the next of the three lasting nodes after any failure. */
    private void work(ChildCluster cluster, int client) {
        var random = new SplittableRandom(client);
        long jobs = 0;
        for (int node = client; !isOver; node++) {
            try (RedisTalk talk = cluster.connect(node % 3, "redis")) {
                while (!isOver) {
                    int amount = random.nextInt(1, 100);
                    transact(
                            talk,
                            "DECRBY account-" + random.nextInt(ACCOUNTS) + " " + amount + ";INCRBY account-"
                                    + random.nextInt(ACCOUNTS) + " " + amount);
                    String id = client + "-" + jobs++;
                    transact(talk, "SET job-" + id + " work;RPUSH queue " + id);
                    String first = talk.call("LINDEX", "queue", "0");
                    if (first != null && random.nextInt(10) > 0) {
                        transact(talk, "LREM queue 1 " + first + ";DEL job-" + first);
                    }
                    Pause.of(Duration.ofMillis(50));
                }
            } catch (IOException failed) {
                Pause.of(Duration.ofMillis(100));
            }
        }
    }

    private void transact(RedisTalk talk, String commands) throws IOException {
        String reply = talk.ask(Redis.parse("MULTI;" + commands + ";EXEC")).getLast();
        transactions.addAndGet(reply.startsWith("*2") ? 1 : 0);
    }

    private void report(List<PointName> points, JsonObject shown) {
        long longestMs = IntStream.range(1, points.size())
                .mapToLong(at -> points.get(at).timeMs() - points.get(at - 1).timeMs())
                .max()
                .orElseThrow();
        System.out.println(transactions + " transactions, " + points.size() + " points, at most " + longestMs / 1e3
                + " s without a point, " + shown.getJsonArray("gaps").size() + " gaps: " + shown.getValue("gaps"));
    }

    private static JsonObject restore(ChildCluster cluster, PointName point, String into) {
        var order = JsonObject.of("at", StoredLog.timeOf(point), "bucket", "redis", "into", into);
        String job = "jobs/"
                + cluster.admin.ask(0, "POST", "restores", order.encode()).getString("id");
        ChildCluster.await("the restore ends", () -> cluster.admin.get(0, job).getValue("endedAtMs") != null);
        return cluster.admin.get(0, job);
    }

    /** Returns the balances. */
    private static String assertWhole(ChildCluster cluster, PointName point) throws IOException {
        String copy = "copy-" + point.sequence();
        JsonObject job = restore(cluster, point, copy);
        assertThat(job.getString("phase")).as("%s", job).isEqualTo("completed");
        assertThat(job.getString("point")).isEqualTo(StoredLog.timeOf(point));
        try (RedisTalk talk = cluster.connect(0, copy)) {
            List<Long> balances = new ArrayList<>();
            for (int account = 0; account < ACCOUNTS; account++) {
                balances.add(Long.valueOf(Objects.requireNonNull(talk.call("GET", "account-" + account))));
            }
            assertThat(balances.stream().mapToLong(Long::longValue).sum())
                    .as("the sum at %s", point)
                    .isEqualTo((long) ACCOUNTS * BALANCE);
            List<String> ids = texts(talk, "LRANGE queue 0 -1");
            assertThat(texts(talk, "KEYS job-*"))
                    .as("the jobs at %s", point)
                    .containsExactlyInAnyOrderElementsOf(
                            ids.stream().map(id -> "job-" + id).toList());
            return balances.toString();
        }
    }

    private static List<String> texts(RedisTalk talk, String command) throws IOException {
        RedisTalk.Said reply = talk.askParsed(Redis.parse(command)).getFirst();
        assertThat(reply.head()).startsWith("*");
        return reply.elements().stream()
                .map(element -> element.head().replaceFirst("^\\$(\\d+ )?", ""))
                .toList();
    }
}
