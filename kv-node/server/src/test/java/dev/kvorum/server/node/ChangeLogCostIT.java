package dev.kvorum.server.node;

import static dev.kvorum.server.node.LoopbackNodes.awaitTrue;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.kvorum.backup.store.BackupStore;
import dev.kvorum.keys.backup.AccessKey;
import dev.kvorum.keys.backup.Place;
import dev.kvorum.keys.backup.StoreSettings;
import dev.kvorum.testkit.LoadDriver;
import dev.kvorum.testkit.Minio;
import dev.kvorum.testkit.Pause;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.LongAdder;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the change log costs with a real S3 server, also one that is down. Skipped without {@code minio}. */
@Tag("long")
class ChangeLogCostIT {
    private static final int KEYS = 5_000;
    private static final int SECONDS = 15;
    private static final int STEPS_A_SECOND = 10;
    private static final int WRITES_A_STEP = 50;

    /** The files that a load has put into the store, each with one request. */
    private record Cost(long requests, long bytes) {}

    @Test
    void noRequestFailsWhileTheStoreIsDownUntilFilesAreDroppedAndPointsResume(@TempDir Path directory)
            throws Exception {
        Queue<String> failures = new ConcurrentLinkedQueue<>();
        var answered = new LongAdder();
        try (var s3 = startS3(directory);
                var site = new BackupSite(directory, 3, Map.of("KVORUM_CHANGE_LOG_BACKLOG_BYTES", "" + (48 << 20)))) {
            WatchedLog log = begin(site, s3, 16);
            try (LoadDriver clients = LoadDriver.onPlatformThreads()) {
                clients.repeat(2, Duration.ofMillis(50), (_, _) -> {
                    RandomGenerator random = ThreadLocalRandom.current();
                    List<String> replies = set(site, random.ints(20, 0, 1 << 20), 4_000, random);
                    replies.stream().filter(reply -> !reply.equals("+OK")).forEach(failures::add);
                    answered.add(replies.size());
                });
                log.awaitPoint();
                s3.kill();
                JsonObject blocked = log.awaitState("blocked");
                assertThat(blocked.getJsonObject("problem").getString("code")).isEqualTo("store_unavailable");
                Pause.until(
                        "all nodes drop",
                        Duration.ofMinutes(3),
                        Duration.ofMillis(200),
                        () -> IntStream.range(0, 3).allMatch(node -> log.drops(node) > 0));

                s3.startAgain();
                Instant back = Instant.now();
                JsonObject after = log.awaitPoint();
                System.out.printf(
                        "%d requests, %d failed; points resumed %d ms after the store: %s%n",
                        answered.sum(),
                        failures.size(),
                        Duration.between(back, Instant.parse(after.getString("unbrokenSince")))
                                .toMillis(),
                        after);
                assertThat(after.getMap()).containsEntry("state", "archiving").containsEntry("gaps", 1);
            }
            assertThat(failures).isEmpty();
            site.job("backups/latest/rehearsals", JsonObject.of("name", "after"), "completed");
        }
    }

    @Test
    void theCostFollowsNeitherTheStoredKeysNorTheShards(@TempDir Path directory) throws Exception {
        Cost small = cost(directory.resolve("small"), KEYS, 16);
        Cost moreKeys = cost(directory.resolve("keys"), 10 * KEYS, 16);
        Cost moreShards = cost(directory.resolve("shards"), KEYS, 256);

        for (Cost other : List.of(moreKeys, moreShards)) {
            assertThat(other.requests).isCloseTo(small.requests, withinPercentage(20));
            assertThat(other.bytes).isCloseTo(small.bytes, withinPercentage(20));
        }
    }

    /** Of 500 writes a second to random keys, half of them in a leader bucket. */
    private static Cost cost(Path directory, int keys, int shards) throws Exception {
        try (var s3 = startS3(directory);
                var site = new BackupSite(directory, 3)) {
            WatchedLog log = begin(site, s3, shards);
            var random = new SplittableRandom(1);
            for (int from = 0; from < keys; from += 500) {
                assertThat(set(site, IntStream.range(from, from + 500), 100, random))
                        .containsOnly("+OK");
            }
            log.awaitPoint();
            Map<String, Long> before = sizesInLog(s3);
            Instant began = Instant.now();
            for (int step = 1; step <= SECONDS * STEPS_A_SECOND; step++) {
                assertThat(set(site, random.ints(WRITES_A_STEP, 0, keys), 100, random))
                        .containsOnly("+OK");
                Instant next = began.plusMillis(1_000L * step / STEPS_A_SECOND);
                awaitTrue("the next step is due", () -> !Instant.now().isBefore(next));
            }
            log.awaitPoint();
            Map<String, Long> added = sizesInLog(s3);
            added.keySet().removeAll(before.keySet());
            var cost = new Cost(
                    added.size(),
                    added.values().stream().mapToLong(Long::longValue).sum());
            System.out.printf("%d keys in %d shards: %s%n", keys, shards, cost);
            return cost;
        }
    }

    private static WatchedLog begin(BackupSite site, Minio s3, int shards) {
        site.found(site.nodes.document("it", shards));
        site.use(BackupSite.settingsOf(s3) + "continuous: true\ncontinuousInterval: 1s");
        var log = new WatchedLog(site, s3.objects());
        log.awaitState("archiving");
        return log;
    }

    /** Even keys are in the quorum bucket, and odd ones in the leader bucket. */
    private static List<String> set(BackupSite site, IntStream keys, int valueBytes, RandomGenerator random) {
        List<List<String>> commands = new ArrayList<>();
        for (int key : keys.toArray()) {
            byte[] value = new byte[valueBytes / 2];
            random.nextBytes(value);
            String bucket = key % 2 == 0 ? "default" : "led";
            commands.add(List.of(
                    "KV.BUCKET", bucket, "SET", "key-" + key, HexFormat.of().formatHex(value)));
        }
        return Redis.ask(site.nodes.host(random.nextInt(3)), 6380, commands);
    }

    private static Minio startS3(Path directory) throws IOException {
        assumeTrue(Minio.isInstalled(), "minio is not installed");
        return new Minio(directory.resolve("s3"), InetAddress.getLoopbackAddress());
    }

    private static Map<String, Long> sizesInLog(Minio s3) {
        var key = new AccessKey(Minio.ACCESS_KEY_ID, Minio.SECRET_ACCESS_KEY, null);
        var place = new Place.S3(Minio.BUCKET, "test", "http://" + s3.address(), true, key, List.of());
        Map<String, Long> sizes = new HashMap<>();
        try (var store =
                BackupStore.open(new StoreSettings(place, "", new TreeMap<>()), Map.of(), Duration.ofMinutes(1))) {
            addSizes(store, "", sizes);
        }
        sizes.keySet().removeIf(name -> !name.contains("/log/"));
        return sizes;
    }

    private static void addSizes(BackupStore store, String directory, Map<String, Long> sizes) {
        BackupStore.Listing listing = store.list(directory);
        listing.fileSizes().forEach((name, size) -> sizes.put(directory + name, size));
        listing.directories().forEach(name -> addSizes(store, directory + name + "/", sizes));
    }
}
