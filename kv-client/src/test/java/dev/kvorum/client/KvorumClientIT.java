package dev.kvorum.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kvorum.client.error.KvorumException;
import dev.kvorum.client.error.Outcome;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the client against three real nodes. It gets only the first node's address, and the last test stops that node.
 */
@Timeout(240)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class KvorumClientIT {

    private static final String URI = "kvorum://" + ThreeNodes.host(0);
    private static final Duration HOUR = Duration.ofHours(1);
    private static final ThreeNodes NODES = new ThreeNodes();
    private static final Vertx VERTX = Vertx.vertx();

    private final KvorumClient client = KvorumClient.connect(VERTX, URI, ThreeNodes.PATIENT);
    private final PlainBucket plain = client.plain();
    private final Bucket orders = client.bucket("orders");

    @BeforeAll
    static void start(@TempDir Path directory) {
        NODES.start(directory);
        try (KvorumClient first = KvorumClient.connect(VERTX, URI, ThreeNodes.PATIENT)) {
            eventually(() ->
                    all(keys("first", 64), key -> first.bucket("orders").delete(key, WriteOptions.all())));
        }
    }

    @AfterEach
    void close() {
        client.close();
    }

    @AfterAll
    static void stop() {
        VERTX.close().await();
        NODES.stopAll();
    }

    @Test
    void theExampleOfThePageRuns() throws IOException {
        String page = Files.readString(Path.of("../docs/reference/java-client.md"));
        String shown = page.split("```(java)?\n", -1)[1];
        assertThat(Path.of("src/test/java/dev/kvorum/client/Example.java"))
                .content()
                .containsIgnoringWhitespaces(shown);
        assertThat(Example.run(VERTX, URI, ThreeNodes.PATIENT)).isEqualTo("{\"total\":42} 1");
    }

    @Test
    void requestsArriveAtTheHome() {
        assertRoutedToHomes();
    }

    private void assertRoutedToHomes() {
        for (Key key : keys("routed", 8)) {
            eventually(() -> {
                int home = NODES.home(key);
                long before = NODES.requests(home);
                plain.delete(key).await();
                orders.delete(key, WriteOptions.defaults()).await();
                assertThat(NODES.requests(home)).isEqualTo(before + 2);
            });
        }
    }

    @Test
    void concurrentWritesStaySiblingsUntilTheirContextReplacesThem() {
        String empty =
                orders.lookUp(Key.of("cart"), ReadOptions.quorum()).await().context();
        List<Value> values = List.of(Value.json("[ 1 ]"), Value.of(new byte[] {-1, '\r', '\n', '-'}), Value.text(""));
        values.forEach(value -> orders.put("cart", value, WriteOptions.quorum().withContext(empty))
                .await());
        Entry entry = orders.get("cart").await().orElseThrow();
        assertThat(entry.siblings()).containsExactlyInAnyOrderElementsOf(values);

        Written merged = orders.put(
                        "cart", Value.text("all"), WriteOptions.quorum().withContext(entry.context()))
                .await();
        Entry after = orders.get("cart", ReadOptions.one().withContext(merged.context()))
                .await()
                .orElseThrow();
        assertThat(after.siblings()).containsExactly(Value.text("all"));
    }

    @Test
    void conditionsAndLevelsReachTheNode() {
        WriteOptions once =
                WriteOptions.all().withZones(3).withDurability(Durability.OS).ifAbsent();
        Written written = orders.put("once", Value.text("a"), once).await();
        assertThat(written).isEqualTo(new Written(written.context(), written.etag(), true, 3, 3, Durability.OS, false));
        assertRefused(orders.put("once", Value.text("b"), once), "precondition_failed");
        orders.delete("once", WriteOptions.quorum().ifMatch(written.etag())).await();
        assertThat(orders.get("once", ReadOptions.all()).await()).isEmpty();
    }

    @Test
    void theLargestKeyAndValueOfAnyBytesPassBothDoors() {
        byte[] value = new byte[9_216];
        new SplittableRandom(1).nextBytes(value);
        Key key = Key.of(Arrays.copyOf(value, 1_024));
        client.bucket("default")
                .put(key, Value.of(value), WriteOptions.quorum().withTtl(HOUR))
                .await();
        assertThat(plain.ttl(key).await()).isPresent();
        assertThat(plain.getAndPut(key, value).await().orElseThrow()).isEqualTo(value);
        assertRefused(plain.append(key, new byte[1]), "value_too_large");
        assertRefused(plain.increment(key, 1), "bad_request");
    }

    @Test
    void wrongRequestsFailWithTheirCodes() {
        client.ping().await();
        assertRefused(client.bucket("missing").get("k"), "bucket_unknown");
        assertRefused(orders.put("k", Value.json("{")), "bad_request");
        assertRefused(orders.get("k", ReadOptions.replicas(4)), "bad_request");
        assertRefused(orders.get(""), "bad_request");
        assertRefused(orders.get("k".repeat(1_025)), "key_too_large");
        assertRefused(plain.put(Key.of("k"), new byte[10_240]), "value_too_large");
    }

    @Test
    void plainCommandsTellWhatTheyDid() {
        Key key = Key.of("plain");
        byte[] one = {'1'};
        assertThat(plain.putIfPresent(key, one).await()).isFalse();
        assertThat(plain.putIfAbsent(key, one, HOUR).await()).isTrue();
        assertThat(plain.putIfAbsent(key, one).await()).isFalse();
        assertThat(plain.persist(key).await()).isTrue();
        assertThat(plain.ttl(key).await()).isEmpty();
        assertThat(plain.expire(key, HOUR).await()).isTrue();
        assertThat(plain.append(key, one).await()).isEqualTo(2);
        assertThat(plain.increment(key, -10).await()).isEqualTo(1);
        assertThat(plain.getAndDelete(key).await().orElseThrow()).isEqualTo(one);
        assertThat(plain.exists(key).await()).isFalse();
        plain.put(key, one, HOUR).await();
        assertThat(plain.delete(key).await()).isTrue();
    }

    @Test
    void moreRequestsThanAConnectionTakesGetTheirOwnAnswers() {
        List<Key> keys = keys("{many}", 1_100);
        all(keys, key -> plain.put(key, key.bytes()));
        assertThat(all(keys, key -> plain.get(key).map(value -> Key.of(value.orElseThrow()))))
                .isEqualTo(keys);
        List<Key> some = keys.subList(0, 150);
        List<Entry> entries = all(some, key -> client.bucket("default").lookUp(key, ReadOptions.quorum()));
        assertThat(entries.stream().map(entry -> Key.of(entry.value().bytes()))).isEqualTo(some);
        assertScanFinds("{many}*", keys);
    }

    @Test
    void aScanCoversAllHomes() {
        List<Key> keys = keys("scanned", 40);
        all(keys, key -> plain.put(key, key.bytes()));
        assertScanFinds("scanned*", keys);
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void whileTheSeedStopsNoReadFailsAndNoWriteCountsTwice() {
        List<Key> keys = keys("counter", 16);
        assertRoutedToHomes();
        AtomicInteger acknowledged = new AtomicInteger();
        AtomicInteger unknown = new AtomicInteger();
        CompletableFuture<Void> stopped = NODES.stop(0);
        do {
            all(keys, key -> Future.all(plain.get(key), orders.get(key.toString()), count(key, acknowledged, unknown)));
        } while (!stopped.isDone());

        assertRoutedToHomes();
        int sum = all(keys, key -> plain.increment(key, 0)).stream()
                .mapToInt(Long::intValue)
                .sum();
        assertThat(sum).isBetween(acknowledged.get(), acknowledged.get() + unknown.get());
    }

    private Future<Integer> count(Key key, AtomicInteger acknowledged, AtomicInteger unknown) {
        return plain.increment(key, 1)
                .map(sum -> acknowledged.incrementAndGet())
                .otherwise(
                        failure -> unknown.addAndGet(((KvorumException) failure).outcome() == Outcome.UNKNOWN ? 1 : 0));
    }

    private void assertScanFinds(String pattern, List<Key> keys) {
        eventually(() -> {
            List<Key> found = new ArrayList<>();
            plain.scan(
                            pattern,
                            page -> Future.succeededFuture(found.addAll(page)).mapEmpty())
                    .await();
            assertThat(found).hasSameSizeAs(keys);
            assertThat(Set.copyOf(found)).isEqualTo(Set.copyOf(keys));
        });
    }

    /**
     * Retries an assertion that holds only while no key gets another home. A pause of the test host can cause such a
     * change at any time.
     */
    private static void eventually(Runnable assertion) {
        Awaitility.await()
                .atMost(ThreeNodes.PATIENCE)
                .pollDelay(Duration.ZERO)
                .ignoreExceptions()
                .untilAsserted(assertion::run);
    }

    private static void assertRefused(Future<?> request, String code) {
        assertThatThrownBy(request::await)
                .isInstanceOf(KvorumException.class)
                .hasMessageStartingWith(code + " (not_applied)");
    }

    private static <T> List<T> all(List<Key> keys, Function<Key, Future<T>> request) {
        return Future.join(keys.stream().map(request).toList()).await().list();
    }

    private static List<Key> keys(String prefix, int count) {
        return IntStream.range(0, count)
                .mapToObj(number -> Key.of(prefix + number))
                .toList();
    }
}
