package dev.kvorum.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.NetSocket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the client against a fake node, for faults that a real node cannot show on demand. The fake answers the
 * client's health and topology probes, and each test decides what happens to the other requests.
 */
@Timeout(120)
class ScriptedNodeIT {

    private static final String HOST = "127.68.2.1";
    private static final Key KEY = Key.of("k");

    private final Vertx nodeVertx = Vertx.vertx();
    private final Vertx vertx = Vertx.vertx();
    private final Promise<NetSocket> asked = Promise.promise();
    private final AtomicInteger lastSlot = new AtomicInteger(16_383);
    private final BlockingQueue<HttpServerRequest> requests = new LinkedBlockingQueue<>();
    private final BlockingQueue<Map.Entry<NetSocket, String>> scans = new LinkedBlockingQueue<>();
    private volatile String state = "cluster_state:ok";
    private volatile String link = "connected";
    private final int port = nodeVertx
            .createNetServer()
            .connectHandler(socket -> socket.handler(bytes -> onBytes(socket, bytes.toString())))
            .listen(0, HOST)
            .await()
            .actualPort();

    @AfterEach
    void stop() {
        vertx.close().await();
        nodeVertx.close().await();
    }

    @Test
    void aFullClientRefusesAndAClosingOneFinishesWhatIsOpen() {
        KvorumClient client = connect(ThreeNodes.PATIENT.withOpenRequests(1));
        Future<Long> open = client.plain().increment(KEY, 1);
        assertThatThrownBy(client.plain().get(KEY)::await).hasMessageStartingWith("queue_full (not_applied)");
        Future<Void> closed = client.shutdown();
        assertThatThrownBy(client.plain().get(KEY)::await).hasMessageStartingWith("closed (not_applied)");
        asked.future().await().write(":1\r\n");
        closed.await();
        assertThat(open.await()).isEqualTo(1);
    }

    @Test
    void aBrokenConnectionLeavesAWriteUnknown() {
        Future<Long> open = connect(ThreeNodes.PATIENT).plain().increment(KEY, 1);
        asked.future().await().close();
        assertThatThrownBy(open::await).hasMessageStartingWith("connection_lost (unknown)");
    }

    @Test
    void aSilentNodeIsGivenUpAtBothDoors() {
        int httpPort = listen();
        KvorumClient client =
                connect(ThreeNodes.PATIENT.withSilence(Duration.ofMillis(300)).withHttpPort(httpPort));
        assertThatThrownBy(client.plain().delete(KEY)::await).hasMessageStartingWith("connection_lost (unknown)");
        assertThatThrownBy(client.bucket("b").delete("k")::await).hasMessageStartingWith("connection_lost (unknown)");
    }

    @Test
    void closingVertxFailsTheOpenRequests() {
        try (KvorumClient client = connect(ThreeNodes.PATIENT)) {
            Future<Long> open = client.plain().increment(KEY, 1);
            asked.future().await();
            vertx.close().await();
            assertThat(open.cause()).hasMessageContaining("(unknown)");
            assertThatThrownBy(client.ping()::await).hasMessageStartingWith("closed (not_applied)");
        }
    }

    @Test
    void aClientEndsWithItsVerticle() {
        Promise<KvorumClient> made = Promise.promise();
        String verticle = vertx.deployVerticle(
                        context -> Future.succeededFuture(made.tryComplete(connect(ThreeNodes.PATIENT))))
                .await();
        try (KvorumClient client = made.future().await()) {
            Future<Long> open = client.plain().increment(KEY, 1);
            asked.future().await();
            vertx.undeploy(verticle).await();
            assertThatThrownBy(open::await).hasMessageContaining("(unknown)");
        }
    }

    @Test
    void aScanOfTheClusterOutlastsMovedSlotsAndALostConnectionAndGivesEachKeyOnce() throws InterruptedException {
        state = "cluster_state:ok kvorum_idempotency:1";
        BlockingQueue<Key> found = new LinkedBlockingQueue<>();
        Future<Void> scan = connect(ThreeNodes.PATIENT)
                .plain()
                .scan("*", keys -> Future.succeededFuture(found.addAll(keys)).mapEmpty());
        scanFrom(1L << 52).write("*2\r\n+7\r\n*3\r\n+z\r\n+{t}a\r\n+{t}b\r\n");
        lastSlot.set(100);
        scanFrom(7).close();
        scanFrom(7).write("*2\r\n+0\r\n*4\r\n+{t}a\r\n+{t}b\r\n+{t}c\r\n+a\r\n");
        scan.await();
        assertThat(found).map(Key::toString).containsExactly("z", "{t}a", "{t}b", "{t}c", "a");
    }

    @Test
    void aScanOfABucketWithOneSlotDropsRepeatsOfKeysWithoutTags() throws InterruptedException {
        state = "cluster_state:ok kvorum_idempotency:1 kvorum_slot_:5";
        BlockingQueue<Key> found = new LinkedBlockingQueue<>();
        Future<Void> scan = connect(ThreeNodes.PATIENT)
                .plain()
                .scan("*", keys -> Future.succeededFuture(found.addAll(keys)).mapEmpty());
        scanFrom(1L << 52).write("*2\r\n+7\r\n*2\r\n+a\r\n+b\r\n");
        scanFrom(7).write("*2\r\n+0\r\n*3\r\n+a\r\n+b\r\n+d\r\n");
        scan.await();
        assertThat(found).map(Key::toString).containsExactly("a", "b", "d");
    }

    /** The state is ok if only the scanned bucket needs the node that is down. */
    @ParameterizedTest
    @CsvSource({"fail, connected", "ok, disconnected"})
    void aScanThatLosesItsQuorumGoesOnNodeByNodeAndGivesEachKeyOnce(String cluster, String node)
            throws InterruptedException {
        state = "cluster_state:ok kvorum_idempotency:1";
        BlockingQueue<Key> found = new LinkedBlockingQueue<>();
        Future<Void> scan = connect(ThreeNodes.PATIENT.withTimeout(Duration.ofSeconds(5)))
                .plain()
                .scan("*", keys -> Future.succeededFuture(found.addAll(keys)).mapEmpty());
        // The slots ascend from b over z to a.
        scanFrom(1L << 52).write("*2\r\n+7\r\n*3\r\n+b\r\n+{z}a\r\n+{z}b\r\n");
        state = "cluster_state:" + cluster + " kvorum_idempotency:1";
        link = node;
        Map.Entry<NetSocket, String> next = scans.take();
        while (next.getValue().contains("\n7\r")) {
            next.getKey().write("-CLUSTERDOWN quorum_unavailable too few replicas answer\r\n");
            next = scans.take();
        }
        next.getKey().write("*2\r\n+0\r\n*6\r\n+b\r\n+{z}d\r\n+{z}b\r\n+{z}c\r\n+{z}a\r\n+a\r\n");
        scan.await();
        assertThat(found).map(Key::toString).containsExactly("b", "{z}a", "{z}b", "{z}d", "{z}c", "a");
    }

    @Test
    void aScanTriesTheQuorumAlsoIfTheFirstNodeIsDraining() throws InterruptedException {
        state = "cluster_state:fail kvorum_idempotency:1";
        Future<Void> scan = connect(ThreeNodes.PATIENT).plain().scan("*", keys -> Future.succeededFuture());
        scanFrom(1L << 52).write("*2\r\n+0\r\n*0\r\n");
        scan.await();
    }

    private NetSocket scanFrom(long cursor) throws InterruptedException {
        Map.Entry<NetSocket, String> scan = scans.take();
        assertThat(scan.getValue().lines()).containsSubsequence("SCAN", Long.toString(cursor), "MATCH", "*");
        return scan.getKey();
    }

    @Test
    void aScanOfOldNodesFailsIfItsNodeLosesSlots() throws InterruptedException {
        Future<Void> scan = connect(ThreeNodes.PATIENT).plain().scan("*", keys -> Future.succeededFuture());
        NetSocket socket = scanFrom(0);
        lastSlot.set(100);
        socket.write("*2\r\n$1\r\n0\r\n*0\r\n");
        assertThatThrownBy(scan::await).hasMessageStartingWith("homes_changed");
    }

    @Test
    void anOlderNodeBehindTheSameAddressIsAskedOverHttp() throws InterruptedException {
        state = "cluster_state:ok kvorum_commands:1";
        Bucket bucket = connect(ThreeNodes.PATIENT.withHttpPort(listen())).bucket("b");
        Future<Entry> read = bucket.lookUp(KEY, ReadOptions.all().withContext("seen"));
        HttpServerRequest request = requests.take();
        assertThat(request.uri()).isEqualTo("/v1/buckets/b/keys/k?r=all");
        assertThat(request.getHeader("kvorum-context")).isEqualTo("seen");
        String part = "--x\r\nContent-Type: application/json\r\nContent-Length: 1\r\n\r\n";
        request.response().headers().add("kvorum-context", "c").add("etag", "e").add("kvorum-replicas", "3");
        request.response().setStatusCode(300).end(part + "1\r\n" + part + "2\r\n--x--\r\n");
        assertThat(read.await()).isEqualTo(new Entry(List.of(Value.json("1"), Value.json("2")), "c", "e", 3));
        assertThatThrownBy(bucket.plain().get(KEY)::await).hasMessageStartingWith("nodes_too_old (not_applied)");
    }

    @Test
    void aWatchResumesFromItsLastCursorUntilItIsForbidden() throws InterruptedException {
        BlockingQueue<WatchEvent> events = new LinkedBlockingQueue<>();
        Watch watch = connect(ThreeNodes.PATIENT.withHttpPort(listen()))
                .bucket("b")
                .watch(WatchOptions.key(KEY).withCursor("c0"), events::add);
        HttpServerRequest first = watchFrom("c0");
        first.response().write("event: progress\nid: c1\ndata: {}\n\nevent: progress\nid: cut\n");
        assertThat(events.take()).isEqualTo(new WatchEvent.Progress("c1"));
        first.connection().close();
        watchFrom("c1").response().setStatusCode(503).end("{\"code\":\"overloaded\",\"retryAfterMs\":1}");
        watchFrom("c1").response().end("event: novel\ndata: 1\n\nevent: reset\nid:\ndata: {}\n\n");
        watchFrom(null).response().end("event: error\ndata: {\"code\":\"forbidden\"}\n\n");
        assertThatThrownBy(watch.ended()::await).hasMessageStartingWith("forbidden");
        assertThat(events).containsExactly(new WatchEvent.Reset());
    }

    @Test
    void aWatchEndsWithItsListenerOrItsClient() throws InterruptedException {
        KvorumClient client = connect(ThreeNodes.PATIENT.withHttpPort(listen()));
        Watch failing = client.bucket("b").watch(WatchOptions.key(KEY), event -> {
            throw new IllegalStateException("of the listener");
        });
        HttpServerRequest request = watchFrom(null);
        Promise<Void> disconnected = Promise.promise();
        request.connection().closeHandler(gone -> disconnected.complete());
        request.response().write("event: reset\ndata: {}\n\n");
        assertThatThrownBy(failing.ended()::await).hasMessage("of the listener");
        disconnected.future().await();

        Watch open = client.bucket("b").watch(WatchOptions.key(KEY), event -> {});
        client.close();
        assertThat(open.ended().succeeded()).isTrue();
        assertThat(client.bucket("b")
                        .watch(WatchOptions.key(KEY), event -> {})
                        .ended()
                        .cause())
                .hasMessageStartingWith("closed");
    }

    private HttpServerRequest watchFrom(@Nullable String cursor) throws InterruptedException {
        HttpServerRequest request = requests.take();
        assertThat(request.getHeader("last-event-id")).isEqualTo(cursor);
        return request;
    }

    /** Opens the HTTP door, and returns its port. */
    private int listen() {
        return nodeVertx
                .createHttpServer()
                .requestHandler(request -> {
                    if (request.uri().equals("/v1/ring")) {
                        request.response().end("{\"nodes\":[{\"id\":\"1\"}]}");
                    } else {
                        requests.add(request);
                    }
                })
                .listen(0, HOST)
                .await()
                .actualPort();
    }

    private KvorumClient connect(ClientOptions options) {
        return KvorumClient.connect(vertx, "kvorum://" + HOST + ":" + port, options);
    }

    private void onBytes(NetSocket socket, String commands) {
        for (String word : commands.lines().toList()) {
            switch (word) {
                case "INFO" -> socket.write("+" + state + "\r\n");
                case "NODES" ->
                    socket.write("+1 %s:%s@1 master - 0 0 1 %s 0-%s\r\n".formatted(HOST, port, link, lastSlot));
                case "INCRBY" -> asked.tryComplete(socket);
                case "SCAN" -> scans.add(Map.entry(socket, commands));
                case "KV.BUCKET" -> socket.write("-ERR unknown command 'KV.BUCKET'\r\n");
                default -> {}
            }
        }
    }
}
