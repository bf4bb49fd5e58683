package dev.kvorum.server.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.Outcome;
import dev.kvorum.core.ring.Key;
import dev.kvorum.server.door.DoorFixture;
import dev.kvorum.server.door.GatedRequests;
import dev.kvorum.server.door.LoggedLines;
import dev.kvorum.server.door.RawSocket;
import dev.kvorum.server.door.ReplySink;
import dev.kvorum.server.thread.Contexts;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Tests that an exception in a door costs one connection and one log line, and that one in a machine ends the node. */
@Isolated("counts the log lines of all nodes in this JVM")
class DoorBugsIT {

    private static final String LOGGED = "internal error while serving";

    @AutoClose
    private final LoggedLines log = new LoggedLines();

    @Test
    void anHttpAnswerThatCannotBeWrittenCostsItsConnection() {
        try (DoorFixture fixture = new DoorFixture()) {
            GatedRequests gated = fixture.gated(Map.of());
            int port = fixture.listen(fixture.httpDoor(DoorFixture.doors(), gated));
            String rest = " HTTP/1.1\r\nHost: x\r\n\r\n";
            answerUnwritably(fixture, port, "GET /v1/buckets/default/keys/k" + rest, 1);
            answerUnwritably(fixture, port, "PUT /v1/buckets/default/keys/k" + rest, 1);
            answerUnwritably(fixture, port, "GET /api/v1/getValue?key=k" + rest, 1);
            assertThat(log.count(LOGGED)).isEqualTo(3);
            assertIdle(fixture, gated);
        }
    }

    @Test
    void aRespReplyThatCannotBeWrittenCostsItsConnection() {
        try (DoorFixture fixture = new DoorFixture()) {
            GatedRequests gated = fixture.gated(Map.of());
            int port = fixture.listen(fixture.respDoor(DoorFixture.doors(), gated));
            answerUnwritably(fixture, port, "GET a\r\nSET b 1\r\nINCR b\r\n", 2);
            answerUnwritably(fixture, port, "MSET a 1 b 2 c 3\r\n", 3);
            assertThat(log.count(LOGGED)).isEqualTo(2);
            assertIdle(fixture, gated);
            try (RawSocket next = new RawSocket(port)) {
                assertThat(next.send("PING\r\n").readThrough("\r\n")).isEqualTo("+PONG\r\n");
            }
        }
    }

    @Test
    void anExceptionWhileARequestIsReadCostsItsConnection() {
        try (DoorFixture fixture = new DoorFixture()) {
            int port = fixture.listen(fixture.httpDoor(DoorFixture.doors(), (request, sink) -> fail()));
            for (String method : new String[] {"GET", "PUT"}) {
                try (RawSocket socket = new RawSocket(port)) {
                    socket.send(method + " /v1/buckets/default/keys/k HTTP/1.1\r\nHost: x\r\n\r\n");
                    assertThat(socket.readUntilGone()).isTrue();
                }
            }
            assertThat(log.count(LOGGED)).isEqualTo(2);
        }
    }

    @Test
    void aNodeSurvivesItsDoorsButNotItsMachines(@TempDir Path directory) throws Exception {
        try (LoopbackNodes nodes = new LoopbackNodes(directory)) {
            nodes.foundAll();
            submit(nodes, new Operation.Read(), reply -> fail());
            LoopbackNodes.awaitTrue("the door's bug is logged", () -> log.has(LOGGED));
            assertThat(log.has("exiting")).isFalse();
            assertThat(Redis.call(nodes.host(0), "SET", "k", "v")).isEqualTo("+OK\r\n");
            submit(nodes, new Operation.Read(), reply -> submitNow(nodes, null, never -> {}));
            nodes.awaitEndAndRestart(0);
            assertThat(log.count(LOGGED)).isEqualTo(1);
        }
    }

    private static void submit(LoopbackNodes nodes, Operation operation, ReplySink sink) throws Exception {
        LoopbackNodes.await(
                Contexts.on(nodes.server(0).process().loops().getFirst().context(), () -> {
                    submitNow(nodes, operation, sink);
                    return Future.succeededFuture();
                }));
    }

    @SuppressWarnings("NullAway") // a request without an operation makes a machine throw
    private static void submitNow(LoopbackNodes nodes, @Nullable Operation operation, ReplySink sink) {
        NodeProcess node = nodes.server(0).process();
        var levels = Objects.requireNonNull(node.founded()).defaultBucket().levels();
        var request = new ClientRequest(new Key(0, "k".getBytes(UTF_8)), operation, levels, null, 0, 2_000);
        node.loops().getFirst().submit(request, sink);
    }

    /** Sends requests, and answers them in a later turn of the loop, as a machine does. No exception may reach it. */
    @SuppressWarnings("NullAway") // no door can write a failure without a code
    private static void answerUnwritably(DoorFixture fixture, int port, String requests, int held) {
        fixture.run(() -> {
            fixture.requests.failWhen(request -> new ClientReply.Failed(null, Outcome.UNKNOWN, "", 0));
            fixture.requests.hold();
        });
        try (RawSocket socket = new RawSocket(port)) {
            socket.send(requests);
            fixture.waitUntilHeld(held);
            fixture.run(fixture.requests::release);
            assertThat(socket.readUntilGone()).isTrue();
        }
    }

    private static void assertIdle(DoorFixture fixture, GatedRequests gated) {
        long counted = fixture.on(() ->
                Future.succeededFuture(gated.gate().clients() + gated.gate().queuedBytes()));
        assertThat(counted).isZero();
    }

    private static void fail() {
        throw new IllegalStateException("planted");
    }
}
