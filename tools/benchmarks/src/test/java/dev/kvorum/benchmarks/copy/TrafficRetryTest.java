package dev.kvorum.benchmarks.copy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.benchmarks.dataset.Dataset;
import dev.kvorum.testkit.Pause;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.SocketAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The fake nodes give one fixed reply to every command. */
@Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class TrafficRetryTest {

    private static final String LOOPBACK = "127.0.0.1";

    private final Vertx vertx = Vertx.vertx();
    private final Socket unused = new Socket();
    private final AtomicLong replies = new AtomicLong();

    @AfterEach
    void closeNodes() throws IOException {
        unused.close();
        vertx.close().await();
    }

    @Test
    void aRetrySkipsANodeThatIsDown() throws IOException {
        Traffic.Counts counts = sendTo(List.of(node("-TRYAGAIN"), nodeThatIsDown(), node("+OK")));

        assertThat(counts.retried()).isPositive();
        assertThat(counts.failed()).isZero();
    }

    @Test
    void aRetryNeverReturnsToTheNodeThatFailed() throws IOException {
        Traffic.Counts counts = sendTo(List.of(node("-TRYAGAIN"), nodeThatIsDown()));

        // Of each request's two tries, one goes to either node.
        assertThat(replies).hasValue(counts.requests());
    }

    @Test
    void aRequestThatTwoNodesRejectHasFailed() {
        Traffic.Counts counts = sendTo(List.of(node("-TRYAGAIN"), node("-TRYAGAIN"), node("+OK")));

        assertThat(counts.failed()).isPositive().isLessThan(counts.retried());
    }

    private static Traffic.Counts sendTo(List<SocketAddress> nodes) {
        Traffic traffic = Traffic.start(nodes, new Ledger(new Dataset(10, 20)), 200);
        try (traffic) {
            while (traffic.counts().requests() < 30) {
                Pause.of(Duration.ofMillis(10));
            }
        }
        return traffic.counts();
    }

    /** The port of a client refuses connections, and nothing else can take it. */
    private SocketAddress nodeThatIsDown() throws IOException {
        InetAddress loopback = InetAddress.ofLiteral(LOOPBACK);
        unused.bind(new InetSocketAddress(loopback, 0));
        unused.connect(new InetSocketAddress(loopback, node("+OK").port()));
        return SocketAddress.inetSocketAddress(unused.getLocalPort(), LOOPBACK);
    }

    private SocketAddress node(String reply) {
        NetServer server = vertx.createNetServer()
                .connectHandler(socket -> socket.handler(_ -> {
                    replies.incrementAndGet();
                    socket.write(reply + "\r\n");
                }))
                .listen(0, LOOPBACK)
                .await();
        return SocketAddress.inetSocketAddress(server.actualPort(), LOOPBACK);
    }
}
