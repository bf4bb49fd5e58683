package dev.kvorum.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.client.ClientOptions;
import dev.kvorum.client.Key;
import dev.kvorum.client.KvorumClient;
import dev.kvorum.client.PlainBucket;
import dev.kvorum.e2e.leader.LeaderLoad;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A program that uses conditions, transactions, counters, watches, expiry and scans of whichever Java client is first
 * on its class path. Its arguments are the addresses of the nodes of {@code examples/leader.yaml}.
 */
final class ClientTour {

    private ClientTour() {}

    public static void main(String[] addresses) {
        System.out.println("client " + KvorumClient.class.getPackage().getImplementationVersion());
        try (LeaderLoad load = new LeaderLoad(List.of(addresses), "locks")) {
            load.awaitIncrements(600);
            load.endUnharmed();
        }
        Vertx vertx = Vertx.vertx();
        ClientOptions options = ClientOptions.defaults().withTimeout(Duration.ofSeconds(30));
        try (KvorumClient client = KvorumClient.connect(vertx, "kvorum://" + addresses[0], options)) {
            writeScanAndDelete(client.plain());
        } finally {
            vertx.close().await();
        }
    }

    private static void writeScanAndDelete(PlainBucket bucket) {
        byte[] value = "value".getBytes(UTF_8);
        List<Key> keys =
                IntStream.range(0, 100).mapToObj(i -> Key.of("tour:" + i)).toList();
        keys.forEach(key -> bucket.put(key, value, Duration.ofHours(1)).await());

        List<Key> found = new ArrayList<>();
        bucket.scan("tour:*", page -> Future.succeededFuture(found.addAll(page)).mapEmpty())
                .await();
        assertThat(found).containsExactlyInAnyOrderElementsOf(keys);

        for (Key key : keys) {
            assertThat(bucket.ttl(key).await().orElseThrow()).isGreaterThan(Duration.ofMinutes(50));
            assertThat(bucket.getAndDelete(key).await()).contains(value);
            assertThat(bucket.exists(key).await()).isFalse();
        }
    }
}
