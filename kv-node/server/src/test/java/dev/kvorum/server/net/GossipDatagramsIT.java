package dev.kvorum.server.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class GossipDatagramsIT {

    private static final int WAITING = 50;

    private final Vertx vertx =
            Vertx.builder().withTransport(Sockets.transport()).build();

    @AfterEach
    void close() {
        vertx.close().await();
    }

    @Test
    void oneTurnOfTheLoopReadsAllDatagramsThatHaveWaited() throws Exception {
        var context = vertx.getOrCreateContext();
        var read = new AtomicInteger();
        var readInFirstTurn = new CompletableFuture<Integer>();
        context.runOnContext(_ -> Endpoints.gossipDatagrams(vertx)
                .handler(_ -> {
                    if (read.incrementAndGet() == 1) {
                        context.runOnContext(_ -> readInFirstTurn.complete(read.get()));
                    }
                })
                .listen(0, "127.0.0.1")
                .onSuccess(socket -> sendTo(socket.localAddress().port())));

        assertThat(readInFirstTurn.get(20, TimeUnit.SECONDS)).isEqualTo(WAITING);
    }

    private static void sendTo(int port) {
        try (var sender = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            for (int sent = 0; sent < WAITING; sent++) {
                sender.send(new DatagramPacket(new byte[8], 8, InetAddress.getLoopbackAddress(), port));
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
