package dev.kvorum.benchmarks.load;

import dev.kvorum.benchmarks.servers.Entrance;
import dev.kvorum.testkit.Sweep;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.SocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Sends the load over plain Redis-protocol (RESP) connections, spread evenly over the servers. Requests are not routed
 * by key, so a Kvorum node forwards those for keys whose home is another node.
 */
public final class RespClient implements Client {

    private static final int FILL_CONNECTIONS = 32;
    private static final int MAX_FILL_PIPELINE = 64;

    /** Keeps the data in flight below a few megabytes, since newly started nodes let large pipelines time out. */
    private static final int MAX_FILL_PIPELINE_BYTES = 64 << 10;

    private interface Kind {
        LoadConnection create(LoadConnection.Wire wire, Requests requests, Recorder recorder, int outstanding);
    }

    private final NetClient client;
    private final List<SocketAddress> servers;
    private final Entrance entrance;
    private final int database;

    public RespClient(Vertx vertx, List<SocketAddress> servers, Entrance entrance, int database) {
        this.database = database;
        this.client = vertx.createNetClient(entrance.sockets());
        this.servers = servers;
        this.entrance = entrance;
    }

    @Override
    public Future<Void> fill(Workload workload) {
        Requests requests = new Requests(workload, new SplittableRandom(1));
        int depth = Math.clamp(MAX_FILL_PIPELINE_BYTES / workload.valueBytes(), 1, MAX_FILL_PIPELINE);
        int count = workload.keys();
        Operation.Target target = workload.operation().target();
        if (target.isCollection()) {
            fill(
                    Math.ceilDiv(count, depth),
                    1,
                    at -> requests.fillWords(at * depth, Math.min(count, (at + 1) * depth)));
        } else if (target == Operation.Target.STRINGS) {
            fill(count, depth, key -> Requests.setWords(key, requests.value()));
        }
        return Future.succeededFuture();
    }

    private void fill(int commands, int depth, IntFunction<byte[][]> command) {
        var sweep = new Sweep(
                "writing", command, (_, reply) -> Objects.requireNonNull(reply, "a write was answered by null"));
        var shape =
                new Sweep.Shape(FILL_CONNECTIONS, 1, depth, Sweep.Retry.SAME_CONNECTION, 30, Duration.ofMillis(200));
        sweep.run(
                shape,
                List.of(number -> entrance.connect(servers.get(number % servers.size()), database)),
                List.of(IntStream.range(0, commands).toArray()));
    }

    @Override
    public Future<List<Sender>> open(Workload workload, Recorder recorder, SplittableRandom random) {
        return open(workload.connections(), LoadConnection::new, workload, recorder, random);
    }

    /**
     * Opens {@link ConfirmedConnection}s to a Valkey primary.
     *
     * @param mostConnections fewer connections make longer pipelines, which share one {@code WAITAOF}
     */
    public Future<List<Sender>> openConfirmed(
            int mostConnections, Workload workload, Recorder recorder, SplittableRandom random) {
        int connections = Math.min(mostConnections, workload.connections());
        return open(connections, ConfirmedConnection::new, workload, recorder, random);
    }

    /** If the requests in flight do not divide evenly, the last connections get one more. */
    private Future<List<Sender>> open(
            int connections, Kind kind, Workload workload, Recorder recorder, SplittableRandom random) {
        List<Future<Sender>> opening = new ArrayList<>();
        for (int number = 0; number < connections; number++) {
            int outstanding = (workload.outstanding() + number) / connections;
            Requests requests = new Requests(workload, random.split());
            opening.add(connect(number).map(socket -> {
                var wire = new LoadConnection.Wire(socket::write, socket::close);
                LoadConnection connection = kind.create(wire, requests, recorder, outstanding);
                socket.handler(connection::onBytes).closeHandler(closed -> connection.onClosed());
                return connection;
            }));
        }
        return Future.all(opening).map(opened -> opened.list());
    }

    private Future<NetSocket> connect(int number) {
        return client.connect(servers.get(number % servers.size()))
                .compose(entrance::logIn)
                .compose(this::select);
    }

    private Future<NetSocket> select(NetSocket socket) {
        String number = Integer.toString(database);
        return database == 0
                ? Future.succeededFuture(socket)
                : Entrance.prepare(socket, "*2\r\n$6\r\nSELECT\r\n$" + number.length() + "\r\n" + number + "\r\n");
    }
}
