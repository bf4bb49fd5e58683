package dev.kvorum.e2e;

import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** Stands in for a load balancer: it passes each connection on to the next target, and knows nothing of its bytes. */
final class TcpProxy implements AutoCloseable {

    private final Vertx vertx = Vertx.vertx();
    private final NetClient dialer = vertx.createNetClient();
    private final AtomicInteger connections = new AtomicInteger();

    void forward(String address, int port, List<String> targets, int targetPort) {
        vertx.createNetServer()
                .connectHandler(client -> {
                    client.pause();
                    dialer.connect(targetPort, targets.get(connections.getAndIncrement() % targets.size()))
                            .onFailure(_ -> client.close())
                            .onSuccess(target -> {
                                client.pipeTo(target);
                                target.pipeTo(client);
                            });
                })
                .listen(port, address)
                .await();
    }

    @Override
    public void close() {
        vertx.close().await();
    }
}
