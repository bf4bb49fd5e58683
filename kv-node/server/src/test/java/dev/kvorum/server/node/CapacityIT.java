package dev.kvorum.server.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.BucketTraits;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares estimates with what real nodes hold. {@code -Dkvorum.keys=1000000} also compares them with the disks. */
class CapacityIT extends OnRealNodes {

    private static final int KEYS = Integer.getInteger("kvorum.keys", 2_000);
    private static final int BATCH = 250;

    private final Random random = new Random(1);

    @Test
    void figuresAreGivenOrMeasured() throws Exception {
        start(Map.of("KV_NODE_MILLICORES", "100"));
        nodes.buckets.add(BucketSettings.led("one").with(new BucketTraits(true, false, 10_240, false)));
        nodes.foundAll();
        String given = "keys=1E9&key_bytes=20&value_bytes=0.2kB&ops=100k&write_percent=20&volume=200+gib&cores=2000m";
        assertThat(capacity(given + "&zones=3").encode())
                .startsWith("{\"nodes\":6,\"limitedBy\":\"disk\",\"bytesPerKey\":269,\"dataBytes\":807000000000,"
                        + "\"cores\":5.3,\"shards\":256,\"basis\":\"defaults\",");
        JsonObject ofSix = quorumTraffic(given + "&zones=3");
        JsonObject ofTwelve = quorumTraffic(given + "&zones=3&nodes=12");
        assertThat(ofSix.getLong("uncachedReadIops")).isEqualTo(36_667);
        assertThat(ofTwelve.getLong("uncachedReadIops")).isEqualTo(18_333);
        assertThat(ofTwelve.getLong("writeIops")).isLessThan(ofSix.getLong("writeIops"));
        assertThat(ofSix.getLong("zoneBytesPerSecond")).isGreaterThan(20_000 * 2 * 220);
        assertThat(quorumTraffic(given + "&zones=1").getLong("zoneGbPerMonth")).isZero();
        String absurd = "keys=1T&key_bytes=20&value_bytes=1M&ops=1G&write_percent=20&volume=1Mi&cores=2";
        assertThat(capacity(absurd).fieldNames()).contains("nodes").doesNotContain("traffic");
        assertThat(quorumTraffic(absurd + "&nodes=100k").getLong("writeIops")).isPositive();

        for (int first = 0; first < KEYS; first += BATCH) {
            write(admin, first == 0 ? "one" : "default", first);
        }
        JsonObject measured = awaitMeasured();
        assertThat(measured.getMap()).containsEntry("basis", "measured").containsEntry("bytesPerKey", 269);
        assertThat(measured.getJsonObject("figures").getDouble("cores")).isEqualTo(0.1);
        assertSizesOfBuckets();
        if (KEYS >= 1_000_000) {
            compareWithDisks(measured.getLong("dataBytes"));
        }
    }

    private void assertSizesOfBuckets() {
        LoopbackNodes.awaitTrue("the buckets are sampled", () -> {
            String sizes = admin.send(0, "GET", ":9600/admin/v1/sizes", "").body();
            JsonObject sharded = new JsonObject(sizes).getJsonArray("buckets").getJsonObject(0);
            return sizes.contains("{\"name\":\"one\",\"keys\":250,\"bytes\":55000,\"leader\":\"")
                    && !sharded.containsKey("leader")
                    && Math.abs(sharded.getLong("keys", 0L) - (KEYS - BATCH)) < KEYS / 50
                    && Math.abs(sharded.getLong("bytes", 0L) / 220 - (KEYS - BATCH)) < KEYS / 50;
        });
        assertThat(admin.send(0, "GET", ":9600/admin/v1/node", "").body()).contains("\"largeShards\":{}");
    }

    /** Rates are renewed once a second, and a replica may lag. */
    private JsonObject awaitMeasured() {
        LoopbackNodes.awaitTrue("keys and writes are counted", () -> {
            JsonObject figures = capacity("").getJsonObject("figures");
            return Math.abs(figures.getLong("keys") - KEYS) < KEYS / 50
                    && figures.getLong("ops") > 0
                    && figures.getLong("write_percent") > 0;
        });
        return capacity("");
    }

    private void compareWithDisks(long estimate) throws Exception {
        try (Stream<Path> files = Files.walk(directory)) {
            long bytes = files.mapToLong(file -> file.toFile().length()).sum();
            System.out.printf("estimated %,d bytes; the volumes hold %,d%n", estimate, bytes);
            assertThat(estimate).isCloseTo(bytes, withinPercentage(25));
        }
    }

    private JsonObject quorumTraffic(String query) {
        JsonObject first = capacity(query).getJsonArray("traffic").getJsonObject(0);
        assertThat(first.getString("bucket")).isEqualTo("quorum");
        return first;
    }

    private JsonObject capacity(String query) {
        return new JsonObject(
                admin.send(0, "GET", ":8080/v1/capacity?" + query, "").body());
    }

    private void write(Administrator admin, String bucket, int first) {
        List<Map<String, String>> puts = new ArrayList<>();
        for (int number = first; number < first + BATCH; number++) {
            byte[] value = new byte[200];
            random.nextBytes(value);
            String text = Base64.getEncoder().encodeToString(value);
            puts.add(Map.of("op", "put", "key", "key:%016d".formatted(number), "valueBase64", text));
        }
        String body = JsonObject.of("operations", puts).encode();
        LoopbackNodes.awaitTrue(
                "a batch is written",
                () -> !admin.send(0, "POST", ":8080/v1/buckets/" + bucket + "/batch", body)
                        .body()
                        .contains("\"code\""));
    }
}
