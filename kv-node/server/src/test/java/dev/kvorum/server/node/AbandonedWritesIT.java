package dev.kvorum.server.node;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.LoopStalls;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.Presence;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.server.data.Loop;
import dev.kvorum.server.door.Stall;
import dev.kvorum.server.net.Http2Client;
import dev.kvorum.server.net.Presences;
import dev.kvorum.testkit.Pause;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The first node stalls for less than the request timeout, so only the clients' closes can stop their writes. */
class AbandonedWritesIT extends OnRealNodes {

    @Test
    void stalledNodeRunsNoWriteOfAClientThatHasClosedMeanwhile() throws Exception {
        start(Map.of("KVORUM_REQUEST_TIMEOUT_MS", "20000", "KVORUM_LOOPS", "1"));
        nodes.foundAll();
        nodes.awaitFeature(Feature.REPLY_ROOM);
        nodes.awaitFirstHomes();
        set(1, "kept", "1");

        abandonInSockets();
        assertThat(abandonInAnUnsentFrame()).isEqualTo(Presence.ABANDONED);

        assertThat(ask(1, "EXISTS key0 key1999 put reset; EXISTS kept waiting")).containsExactly(":0", ":2");
    }

    @Test
    void aFlushDoesNotBeginLongAfterItsClientHasClosed() throws Exception {
        start(Map.of("KVORUM_REQUEST_TIMEOUT_MS", "1000"));
        nodes.foundAll();
        nodes.awaitFeature(Feature.REPLY_ROOM);
        nodes.awaitFirstHomes();
        set(1, "kept", "v".repeat(10_000));

        try (Socket late = resp()) {
            // The flush waits behind the replies that the client does not read yet.
            sendAndShutDown(late, "GET kept\r\n".repeat(4_000) + "FLUSHDB\r\n");
            Pause.of(Duration.ofMillis(1_500));
            assertThat(rest(late).lines()).last().asString().contains("this flush was not run");
        }
        assertThat(call(1, "EXISTS", "kept")).isEqualTo(":1\r\n");
        try (Socket prompt = resp()) {
            sendAndShutDown(prompt, "FLUSHDB\r\n");
            assertThat(rest(prompt)).isEqualTo("+OK\r\n");
        }
    }

    private void abandonInSockets() throws IOException {
        String sets = IntStream.range(0, 2_000)
                .mapToObj(n -> "SET key" + n + " 1\r\n")
                .collect(Collectors.joining());
        try (Socket pipeline = resp();
                Socket flush = resp();
                Socket waiting = resp();
                Socket stream = http()) {
            var http2 = new Http2Client(stream);
            http2.get("/v1/buckets/default/keys/kept");
            http2.readResponses(1);
            Socket put;
            try (var _ = new Stall(loop().context())) {
                sendAndShutDown(pipeline, sets);
                sendAndShutDown(flush, "FLUSHDB\r\n");
                put = http();
                sendAndShutDown(
                        put, "PUT /v1/buckets/default/keys/put HTTP/1.1\r\nHost: n\r\nContent-Length: 0\r\n\r\n");
                http2.putAndReset("/v1/buckets/default/keys/reset");
                waiting.getOutputStream().write("SET waiting 1\r\n".getBytes(US_ASCII));
                outlastAStall();
            }
            try (put) {
                assertThat(rest(put)).contains(Presence.ABANDONED.detail());
            }
            assertThat(rest(pipeline).lines()).hasSize(2_000).allMatch(line -> line.startsWith("-"));
            assertThat(rest(flush)).contains(Presence.ABANDONED.detail());
            assertThat(waiting.getInputStream().readNBytes(5))
                    .asString(US_ASCII)
                    .isEqualTo("+OK\r\n");
        }
    }

    /** The loop stalls within the task that has forwarded the write. */
    private ClientReply abandonInAnUnsentFrame() throws Exception {
        var bucket = Objects.requireNonNull(
                Objects.requireNonNull(nodes.server(0).process().founded()).bucket("default"));
        String key = IntStream.range(0, 100)
                .mapToObj(n -> "{" + n + "}")
                .filter(name -> nodes.id(1)
                        .equals(nodes.server(0).process().home(nodes.ring(0).shardOf(name.getBytes(US_ASCII)))))
                .findFirst()
                .orElseThrow();
        var write = new ClientRequest(
                bucket.key(key.getBytes(US_ASCII)), new Operation.Add(1), bucket.levels(), null, 0, 20_000);
        var hasClosed = new AtomicBoolean();
        var reply = new CompletableFuture<ClientReply>();
        loop().context().runOnContext(_ -> {
            loop().submit(
                            write.of(
                                    new Presence(Presences.stallsOf(loop().context()), Long.MIN_VALUE, hasClosed::get)),
                            reply::complete);
            outlastAStall();
            hasClosed.set(true);
        });
        return reply.get(20, TimeUnit.SECONDS);
    }

    private Loop loop() {
        return nodes.server(0).process().loops().getFirst();
    }

    private static void outlastAStall() {
        Pause.of(Duration.ofMillis(LoopStalls.MIN_MS + 50));
    }

    private Socket resp() throws IOException {
        return connect(nodes.config(0).ports().respPort());
    }

    private Socket http() throws IOException {
        return connect(nodes.config(0).ports().httpPort());
    }

    private Socket connect(int port) throws IOException {
        var socket = new Socket(nodes.host(0), port);
        socket.setSoTimeout(20_000);
        socket.setTcpNoDelay(true);
        return socket;
    }

    /** The node cannot tell this from a close, and the test can still read the errors. */
    private static void sendAndShutDown(Socket socket, String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(US_ASCII));
        socket.shutdownOutput();
    }

    private static String rest(Socket socket) throws IOException {
        return new String(socket.getInputStream().readAllBytes(), US_ASCII);
    }
}
