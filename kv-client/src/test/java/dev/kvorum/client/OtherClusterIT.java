package dev.kvorum.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetSocket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the client against a fake node whose address passes from one node to another, as that of a pod does. */
@Timeout(120)
class OtherClusterIT {

    private static final String HOST = "127.68.3.1";
    private static final Key KEY = Key.of("k");
    private static final Duration SHORT = Duration.ofMillis(100);

    private final Vertx vertx = Vertx.vertx();
    private final List<NetSocket> sockets = new CopyOnWriteArrayList<>();
    private final List<String> writtenInto = new CopyOnWriteArrayList<>();
    private volatile Node node = new Node("", Release.OLD, List.of());
    private final int port = vertx.createNetServer()
            .connectHandler(this::onSocket)
            .listen(0, HOST)
            .await()
            .actualPort();
    private final int httpPort = vertx.createHttpServer()
            .requestHandler(this::onRequest)
            .listen(0, HOST)
            .await()
            .actualPort();

    /** An old node shows no cluster id over RESP. */
    enum Release {
        OLD,
        NEW
    }

    private record Node(String cluster, Release release, List<String> ring) {}

    @AfterEach
    void stop() {
        vertx.close().await();
    }

    @ParameterizedTest
    @CsvSource({"NEW,NEW", "OLD,OLD", "OLD,NEW", "NEW,OLD"})
    void theClientFollowsItsUriIntoAClusterThatWasBootstrappedAgain(Release first, Release then) {
        KvorumClient client = connectTo(new Node("own", first, List.of("a", "b")));
        client.plain().increment(KEY, 1).await();
        replaceBy(new Node("next", then, List.of("x", "y")));
        awaitWrite(client);
        client.bucket("b").delete("k").await();
        assertThat(writtenInto).containsExactly("own", "next", "next");
    }

    @ParameterizedTest
    @CsvSource({"NEW,NEW", "OLD,OLD", "OLD,NEW", "NEW,OLD"})
    void nothingIsWrittenIntoAnotherClusterAtALearnedAddress(Release first, Release then) {
        node = new Node("own", first, List.of("a", "b"));
        NetServer seed = vertx.createNetServer()
                .connectHandler(this::onSocket)
                .listen(0, HOST)
                .await();
        KvorumClient client =
                KvorumClient.connect(vertx, "kvorum://" + HOST + ":" + seed.actualPort(), ThreeNodes.PATIENT);
        client.plain().increment(KEY, 1).await();
        seed.close().await();
        replaceBy(new Node("other", then, List.of("x", "y")));
        int before = sockets.size();
        Awaitility.await().pollDelay(Duration.ZERO).untilAsserted(() -> {
            assertThatThrownBy(client.plain().withTimeout(SHORT).increment(KEY, 1)::await)
                    .hasMessageContaining("(not_applied)")
                    .hasMessageContaining("another cluster");
            assertThat(sockets).hasSizeGreaterThan(before + 4);
        });

        replaceBy(new Node("own", then, List.of("b", "c")));
        awaitWrite(client);
        assertThat(writtenInto).containsOnly("own");
    }

    @ParameterizedTest
    @CsvSource({"NEW", "OLD"})
    void theHttpDoorIsCheckedByItself(Release release) {
        KvorumClient client = connectTo(new Node("own", release, List.of("a", "b")));
        client.plain().increment(KEY, 1).await();
        // The connections over RESP stay with the former node.
        node = new Node("other", release, List.of("x"));
        Bucket bucket = client.bucket("b").withTimeout(SHORT);
        Awaitility.await()
                .pollDelay(Duration.ZERO)
                .untilAsserted(() -> assertThatThrownBy(bucket.delete("k")::await)
                        .hasMessageContaining("(not_applied)")
                        .hasMessageContaining("another cluster (other)"));
        assertThat(writtenInto).containsExactly("own");
    }

    @Test
    void aNodeWithoutAClusterAnswersPingsButGetsNoWrites() {
        KvorumClient client = connectTo(new Node("", Release.OLD, List.of()));
        client.ping().await();
        Awaitility.await()
                .pollDelay(Duration.ZERO)
                .untilAsserted(() -> assertThatThrownBy(
                                client.plain().withTimeout(SHORT).increment(KEY, 1)::await)
                        .hasMessageStartingWith("starting (not_applied)"));
        assertThat(writtenInto).isEmpty();
        node = new Node("own", Release.NEW, List.of("a"));
        assertThat(client.plain().increment(KEY, 1).await()).isEqualTo(1);
    }

    private static void awaitWrite(KvorumClient client) {
        Awaitility.await()
                .pollDelay(Duration.ZERO)
                .ignoreExceptions()
                .until(() -> client.plain().increment(KEY, 1).await() == 1);
    }

    private KvorumClient connectTo(Node first) {
        node = first;
        return KvorumClient.connect(vertx, "kvorum://" + HOST + ":" + port, ThreeNodes.PATIENT.withHttpPort(httpPort));
    }

    private void replaceBy(Node next) {
        node = next;
        sockets.forEach(socket -> socket.close().otherwiseEmpty().await());
    }

    private void onSocket(NetSocket socket) {
        sockets.add(socket);
        Node accepting = node;
        socket.handler(bytes -> bytes.toString()
                .lines()
                .forEach(word -> answer(socket, accepting.ring().isEmpty() ? node : accepting, word)));
    }

    private void answer(NetSocket socket, Node by, String word) {
        switch (word) {
            case "INFO" -> bulk(socket, "cluster_state:ok\r\n" + idLine(by));
            case "NODES" ->
                bulk(
                        socket,
                        String.join("", by.ring().stream().map(this::nodeLine).toList()));
            case "PING" -> socket.write("+PONG\r\n");
            case "INCRBY" -> {
                writtenInto.add(by.cluster());
                socket.write(":1\r\n");
            }
            default -> {}
        }
    }

    private static String idLine(Node of) {
        return of.release() == Release.NEW ? "cluster_id:" + of.cluster() + "\r\n" : "";
    }

    private String nodeLine(String id) {
        return id + " " + HOST + ":" + port + "@1 master - 0 0 1 connected 0-16383\n";
    }

    private static void bulk(NetSocket socket, String text) {
        socket.write("$" + text.length() + "\r\n" + text + "\r\n");
    }

    private void onRequest(HttpServerRequest request) {
        Node by = node;
        if (request.uri().equals("/v1/ring")) {
            request.response()
                    .end("{\"clusterId\":\"%s\",\"nodes\":[{\"id\":\"%s\"}]}"
                            .formatted(by.cluster(), by.ring().getFirst()));
        } else {
            writtenInto.add(by.cluster());
            request.response()
                    .headers()
                    .addAll(Map.of(
                            "kvorum-context",
                            "c",
                            "kvorum-replicas",
                            "1",
                            "kvorum-zones",
                            "1",
                            "kvorum-durability",
                            "os",
                            "kvorum-sloppy",
                            "false"));
            request.response().setStatusCode(204).end();
        }
    }
}
