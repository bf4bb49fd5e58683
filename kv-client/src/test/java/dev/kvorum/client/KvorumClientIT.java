package dev.kvorum.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kvorum.client.error.KvorumException;
import io.vertx.core.CompositeFuture;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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
    private final Bucket locks = client.bucket("locks");

    @BeforeAll
    static void start(@TempDir Path directory) {
        NODES.start(directory);
        try (KvorumClient first = KvorumClient.connect(VERTX, URI, ThreeNodes.PATIENT)) {
            ThreeNodes.awaitAllReplicas(first);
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
    void theExamplesOfThePageRun() throws IOException {
        String page = Files.readString(Path.of("../docs/reference/java-client.md"));
        String[] parts = page.split("```(java)?\n", -1);
        assertThat(Path.of("src/test/java/dev/kvorum/client/Example.java"))
                .content()
                .containsIgnoringWhitespaces(parts[1], parts[3]);
        assertThat(Example.run(VERTX, URI, ThreeNodes.PATIENT)).isEqualTo("{\"total\":42} 1");
        Example.finishJob(locks);
        assertThat(locks.get("{job-7}:done").await()).isPresent();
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
    void theLargestKeyAndValueOfAnyBytesPassBothViews() {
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

        assertRefused(locks.commit(Transaction.empty()), "bad_request");
        assertRefused(orders.get("k".repeat(8_193)), "key_too_large");
        assertRefused(plain.put(Key.of("k"), new byte[10_240]), "value_too_large");
    }

    @Test
    void aBucketWithOneSlotTakesLargeValuesAndTransactionsOnAnyKeys() {
        Bucket redis = client.bucket("redis");
        List<Key> keys = List.of(Key.of("a"), Key.of("b"));
        Value one = Value.json("1");
        redis.commit(Transaction.empty().put(keys.getFirst(), one).put(keys.getLast(), one))
                .await();
        redis.plain().put(keys.getFirst(), new byte[99_999]).await();
        assertThat(redis.plain().get(keys.getFirst()).await().orElseThrow()).hasSize(99_999);
        assertRefused(redis.plain().put(keys.getFirst(), new byte[100_000]), "value_too_large");
        assertScanFinds(redis.plain(), "*", keys);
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
        assertScanFinds(plain, "{many}*", keys);
    }

    @Test
    void aScanCoversAllHomes() {
        List<Key> keys = keys("scanned", 40);
        all(keys, key -> plain.put(key, key.bytes()));
        assertScanFinds(plain, "scanned*", keys);
    }

    @Test
    void namedBucketsNeedNoHttpAndStayApart() {
        try (KvorumClient onlyResp = KvorumClient.connect(VERTX, URI, ThreeNodes.PATIENT.withHttpPort(6379))) {
            Bucket bucket = onlyResp.bucket("orders");
            bucket.put("apart", Value.text("5"), WriteOptions.all().withTtl(HOUR))
                    .await();
            assertThat(bucket.plain().increment(Key.of("apart"), 1).await()).isEqualTo(6);
            assertThat(bucket.plain().ttl(Key.of("apart")).await()).isPresent();
            assertThat(onlyResp.plain().exists(Key.of("apart")).await()).isFalse();
            assertScanFinds(bucket.plain(), "apart*", List.of(Key.of("apart")));
        }
    }

    @Test
    void conditionsThatOnlyHttpKnowsStillWork() {
        String first = orders.put("tags", Value.text("a")).await().etag();
        WriteOptions either = WriteOptions.all().withTtl(HOUR).ifMatch("\"0000000000000000\", " + first);
        Written second = orders.put("tags", Value.json("2"), either).await();
        assertThat(orders.get("tags", ReadOptions.all()).await())
                .contains(new Entry(List.of(Value.json("2")), second.context(), second.etag(), 3));
        assertRefused(orders.put("tags", Value.text("c"), either), "precondition_failed");
        orders.delete("tags", WriteOptions.defaults().ifMatch("W/" + second.etag()))
                .await();
    }

    @Test
    void oneOfManyCompareAndSetsWinsWithAHigherRevision() {
        Written first = locks.put(
                        "cas", Value.text("0"), WriteOptions.defaults().ifAbsent())
                .await();
        WriteOptions unchanged =
                WriteOptions.defaults().withContext(first.context()).ifMatch(first.etag());
        List<Long> revisions = all(
                keys("rival", 8),
                rival -> locks.put("cas", Value.of(rival.bytes()), unchanged)
                        .map(Written::revision)
                        .otherwise(0L));
        long last = locks.get("cas").await().orElseThrow().revision();
        assertThat(revisions).filteredOn(revision -> revision > 0).containsExactly(last);
        assertThat(first.revision()).isStrictlyBetween(0L, last);
    }

    @ParameterizedTest
    @ValueSource(strings = {"orders", "locks"})
    void aWriteUnderTheApplicationsKeyIsAppliedOnce(String name) {
        Bucket bucket = client.bucket(name);
        PlainBucket paying = bucket.plain().withIdempotencyKey("payment 1");
        assertThat(paying.increment(Key.of("paid"), 5).await()).isEqualTo(5);
        assertThat(paying.increment(Key.of("paid"), 5).await()).isEqualTo(5);
        assertRefused(paying.increment(Key.of("paid"), 6), "idempotency_mismatch");

        WriteOptions resetting = WriteOptions.defaults().withIdempotencyKey("reset 1");
        bucket.put("paid", Value.text("0"), resetting).await();
        bucket.plain().increment(Key.of("paid"), 1).await();
        bucket.put("paid", Value.text("0"), resetting).await();
        assertThat(bucket.get("paid").await().orElseThrow().value().asText()).isEqualTo("1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"orders", "locks"})
    void aCounterTakesMoreIncrementsAtOnceThanItHasRoomForReceipts(String name) {
        PlainBucket bucket = client.bucket(name).plain();
        assertThat(all(Collections.nCopies(300, Key.of("hot")), key -> bucket.increment(key, 1)))
                .doesNotHaveDuplicates()
                .allMatch(number -> number <= 300);
    }

    @Test
    void aTransactionChangesAllKeysOrNone() {
        Key from = Key.of("{ann}from");
        Key to = Key.of(new byte[] {'{', 'a', 'n', 'n', '}', -1});
        Transaction reading = Transaction.empty().get(from).get(to);
        Transaction opening = Transaction.empty()
                .put(from, Value.json("[ 1.0 ]"))
                .put(to, Value.text(""), WriteOptions.defaults().ifAbsent().withTtl(HOUR));
        List<KeyState> opened = locks.commit(opening.withIdempotencyKey("open")).await();
        assertThat(locks.commit(opening.withIdempotencyKey("open")).await()).isEqualTo(opened);
        assertRefused(locks.commit(opening), "precondition_failed");
        assertRefused(locks.commit(Transaction.empty().delete(from).delete(Key.of("{bob}"))), "cross_slot");
        assertRefused(orders.commit(opening), "cross_slot");
        assertThat(locks.commit(reading).await()).isEqualTo(opened);

        WriteOptions unchanged =
                WriteOptions.defaults().ifMatch(opened.getFirst().etag());
        locks.commit(Transaction.empty()
                        .delete(from, unchanged)
                        .delete(to, WriteOptions.defaults().ifPresent()))
                .await();
        assertThat(locks.commit(reading).await())
                .hasSize(2)
                .allMatch(state -> state.value().isEmpty());
    }

    @Test
    void aTransactionAcrossSlotsHasVersionsOnlyForWhatItHasNotChanged() {
        Bucket cross = client.bucket("cross");
        Key read = Key.of("a");
        Key changed = Key.of("b");
        Value one = Value.json("1");
        Written before = cross.put(read, one, WriteOptions.defaults()).await();
        KeyState unknown = new KeyState(changed, Optional.of(one), "", 0);
        Transaction both = Transaction.empty().get(read).put(changed, one).get(changed);
        assertThat(cross.commit(both).await())
                .containsExactly(
                        new KeyState(read, Optional.of(one), before.etag(), before.revision()), unknown, unknown);

        Transaction deleting = Transaction.empty().delete(read);
        assertRefused(
                cross.commit(deleting.put(changed, one, WriteOptions.defaults().ifAbsent())), "precondition_failed");
        assertScanFinds(cross.plain(), "*", List.of(read, changed));
        String etag = cross.get("b").await().orElseThrow().etag();
        cross.commit(deleting.delete(changed, WriteOptions.defaults().ifMatch(etag)))
                .await();
        assertThat(all(List.of(read, changed), cross.plain()::exists)).containsOnly(false);
    }

    @Test
    void aCollectionIsRefusedAsAValueButShownAsJsonAndDeleted() throws IOException, InterruptedException {
        Key small = Key.of("{c}small");
        Key paged = Key.of("{c}paged");
        locks.delete(small, WriteOptions.defaults()).await();
        String push = "RPUSH {c}paged " + "x".repeat(5_000);
        assertThat(asRedisClient("KV.BUCKET locks", "HSET {c}small f v", push, push))
                .containsExactly("+OK", ":1", ":1", ":2");
        assertRefused(locks.get(paged, ReadOptions.defaults()), "wrong_kind");
        assertRefused(locks.plain().get(small), "wrong_kind");
        assertRefused(locks.plain().increment(small, 1), "wrong_kind");
        assertRefused(locks.plain().getAndDelete(paged), "wrong_kind");
        List<KeyState> shown =
                locks.commit(Transaction.empty().get(small).get(paged)).await();
        assertThat(shown)
                .map(state -> new String(state.value().orElseThrow().bytes(), UTF_8))
                .containsExactly("{\"f\":\"v\"}", "{\"kind\":\"list\",\"size\":2}");
        BlockingQueue<WatchEvent> events = new LinkedBlockingQueue<>();
        locks.watch(WatchOptions.prefix("{c}p"), events::add);
        assertThat(List.of(events.take(), events.take())).endsWith(new WatchEvent.Changed(shown.getLast()));
        assertThat(all(List.of(small, paged), locks.plain()::delete)).containsExactly(true, true);
    }

    @Test
    void aWatchListsThenFollowsAndGoesOnFromItsCursor() throws InterruptedException {
        Key key = Key.of(new byte[] {'w', ' ', '+', -1});
        Value value = Value.json("{\n}");
        Written put = locks.put(key, value, WriteOptions.defaults()).await();
        BlockingQueue<WatchEvent> events = new LinkedBlockingQueue<>();
        WatchOptions watched = WatchOptions.prefix("w +");
        Watch first = locks.watch(watched, events::add);
        assertThat(events.take()).isEqualTo(new WatchEvent.Reset());
        assertThat(events.take())
                .isEqualTo(new WatchEvent.Changed(new KeyState(key, Optional.of(value), put.etag(), put.revision())));
        WatchEvent next = events.take();
        while (!(next instanceof WatchEvent.Progress(String cursor))) {
            next = events.take();
        }
        first.close();

        long deleted = locks.delete(key, WriteOptions.defaults()).await().revision();
        List<WatchEvent> later = new CopyOnWriteArrayList<>();
        locks.watch(watched.withCursor(cursor), later::add);
        eventually(() ->
                assertThat(later).contains(new WatchEvent.Changed(new KeyState(key, Optional.empty(), "", deleted))));
        assertThat(later).doesNotContain(new WatchEvent.Reset());
        assertRefused(orders.watch(watched, later::add).ended(), "bad_request");
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void whileTheSeedStopsNothingFailsAndNothingCountsTwice() {
        List<Key> keys = keys("counter", 16);
        Map<Key, String> watched = new ConcurrentHashMap<>();
        locks.watch(WatchOptions.prefix("counter"), event -> {
            if (event instanceof WatchEvent.Changed(KeyState state)) {
                watched.put(state.key(), state.value().orElseThrow().asText());
            }
        });
        assertRoutedToHomes();
        CompletableFuture<Void> stopped = NODES.stop(0);
        long round = 0;
        do {
            countTo(++round, keys);
        } while (!stopped.isDone());
        assertRoutedToHomes();
        countTo(++round, keys);
        String last = Long.toString(round);
        eventually(() -> assertThat(watched.values()).hasSameSizeAs(keys).containsOnly(last));
    }

    private void countTo(long round, List<Key> keys) {
        List<CompositeFuture> answers = all(
                keys,
                key -> Future.all(
                        plain.increment(key, 1),
                        locks.plain().increment(key, 1),
                        plain.get(key),
                        orders.get(key.toString())));
        assertThat(answers).allSatisfy(answer -> assertThat(answer.list()).startsWith(round, round));
    }

    private static void assertScanFinds(PlainBucket plain, String pattern, List<Key> keys) {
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

    private static List<String> asRedisClient(String... commands) throws IOException {
        try (var socket = new Socket(ThreeNodes.host(0), 6379)) {
            socket.getOutputStream().write((String.join("\r\n", commands) + "\r\nQUIT\r\n").getBytes(UTF_8));
            List<String> lines = new String(socket.getInputStream().readAllBytes(), UTF_8)
                    .lines()
                    .toList();
            return lines.subList(0, lines.size() - 1);
        }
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
