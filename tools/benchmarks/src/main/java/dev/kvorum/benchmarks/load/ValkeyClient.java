package dev.kvorum.benchmarks.load;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.SocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** Sends the load to a Valkey primary over {@link ConfirmedConnection}s. */
public final class ValkeyClient implements Client {

    private final RespClient plain;
    private final int mostConnections;

    /**
     * @param mostConnections fewer connections make longer pipelines, which share one {@code WAITAOF}
     */
    public ValkeyClient(Vertx vertx, List<SocketAddress> primary, int mostConnections) {
        this.plain = new RespClient(vertx, primary);
        this.mostConnections = mostConnections;
    }

    @Override
    public Future<Void> fill(Workload workload) {
        return plain.fill(workload);
    }

    @Override
    public Future<List<Sender>> open(Workload workload, Recorder recorder, SplittableRandom random) {
        int connections = Math.min(mostConnections, workload.connections());
        List<Future<Sender>> opening = new ArrayList<>();
        for (int number = 0; number < connections; number++) {
            int outstanding = (workload.outstanding() + number) / connections;
            Requests requests = new Requests(workload, random.split());
            opening.add(plain.connect(number).map(socket -> sender(socket, requests, recorder, outstanding)));
        }
        return Future.all(opening).map(opened -> opened.list());
    }

    private static Sender sender(NetSocket socket, Requests requests, Recorder recorder, int outstanding) {
        var wire = new ConfirmedConnection.Wire(socket::write, socket::close);
        var connection = new ConfirmedConnection(wire, requests, recorder, outstanding);
        socket.handler(connection::onBytes).closeHandler(closed -> connection.onClosed());
        return connection;
    }
}
