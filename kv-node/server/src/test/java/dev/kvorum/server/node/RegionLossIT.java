package dev.kvorum.server.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.kvorum.testkit.Minio;
import dev.kvorum.testkit.Pause;
import dev.kvorum.testkit.RedisTalk;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Gatherers;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** All nodes and volumes are lost under load, and a cluster of another size is restored from a real S3 server. */
@Tag("long")
class RegionLossIT {

    private static final List<String> BUCKETS = List.of("default", "redis");
    private static final int CONNECTIONS_EACH = 10;

    /** Twenty connections make 500 writes a second. */
    private static final long PERIOD_NS = 40_000_000;

    private record Write(String bucket, String key, long acknowledgedNs) {}

    private final Queue<Write> writes = new ConcurrentLinkedQueue<>();
    private volatile boolean isLost;

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void aNewClusterLacksAtMostTheLastFifteenSeconds(@TempDir Path directory) throws Exception {
        assumeTrue(Minio.isInstalled(), "minio is not installed");
        try (var s3 = new Minio(directory.resolve("s3"), InetAddress.getLoopbackAddress())) {
            String store = BackupSite.settingsOf(s3);
            long lostNs;
            try (var first = new ChildCluster(directory.resolve("first"), store + "continuous: true\n", 3)) {
                first.bootstrap("first", 32);
                first.awaitPoint(0);
                lostNs = writeUntilLost(first);
            }
            try (var second = new ChildCluster(directory.resolve("second"), store, 4)) {
                JsonObject origin = second.restore("second", 64, new JsonObject());
                assertThat(origin.getString("point")).isNotNull();
                for (String bucket : BUCKETS) {
                    Duration lacking = Duration.ofNanos(
                            lostNs - firstMissingNs(second, bucket).orElse(lostNs));
                    System.out.println("bucket " + bucket + " lacks the last " + lacking.toMillis() / 1e3 + " s");
                    assertThat(lacking).isLessThanOrEqualTo(Duration.ofSeconds(15));
                }
            }
        }
    }

    private long writeUntilLost(ChildCluster cluster) throws Exception {
        try (var threads =
                Executors.newThreadPerTaskExecutor(Thread.ofPlatform().factory())) {
            long beganNs = System.nanoTime();
            for (int number = 0; number < CONNECTIONS_EACH * BUCKETS.size(); number++) {
                int own = number;
                threads.execute(() -> write(cluster, own));
            }
            // The loss may come at any time between two points.
            Pause.of(Duration.ofMillis(30_000 + ThreadLocalRandom.current().nextInt(5_000)));
            long lostNs = System.nanoTime();
            isLost = true;
            cluster.destroy();
            long perSecond = writes.size() * 1_000_000_000L / (lostNs - beganNs);
            System.out.println(writes.size() + " writes were acknowledged, " + perSecond + " a second");
            assertThat(perSecond).as("writes a second").isGreaterThan(450);
            return lostNs;
        }
    }

    private void write(ChildCluster cluster, int number) {
        String bucket = BUCKETS.get(number % BUCKETS.size());
        long dueNs = System.nanoTime();
        int next = 0;
        while (!isLost) {
            try (RedisTalk talk = cluster.connect(number % 3, bucket)) {
                while (!isLost) {
                    String key = number + "-" + next++;
                    talk.call("SET", key, key);
                    writes.add(new Write(bucket, key, System.nanoTime()));
                    dueNs += PERIOD_NS;
                    LockSupport.parkNanos(dueNs - System.nanoTime());
                }
            } catch (IOException notAcknowledged) {
                LockSupport.parkNanos(PERIOD_NS);
            }
        }
    }

    private OptionalLong firstMissingNs(ChildCluster cluster, String bucket) throws IOException {
        List<Write> own =
                writes.stream().filter(write -> write.bucket.equals(bucket)).toList();
        LongStream.Builder missing = LongStream.builder();
        try (RedisTalk talk = cluster.connect(3, bucket)) {
            for (List<Write> batch :
                    own.stream().gather(Gatherers.windowFixed(200)).toList()) {
                for (Write write : batch) {
                    talk.write(RedisTalk.words("GET", write.key));
                }
                for (Write write : batch) {
                    byte[] value = talk.value();
                    if (value == null) {
                        missing.add(write.acknowledgedNs);
                    } else {
                        assertThat(value).asString(StandardCharsets.UTF_8).isEqualTo(write.key);
                    }
                }
            }
        }
        return missing.build().min();
    }
}
