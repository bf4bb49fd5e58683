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

    private final NetClient client;
    private final List<SocketAddress> servers;
    private final Entrance entrance;
    private final int database;

    public RespClient(Vertx vertx, List<SocketAddress> servers) {
        this(vertx, servers, Entrance.OPEN);
    }

    public RespClient(Vertx vertx, List<SocketAddress> servers, Entrance entrance) {
        this(vertx, servers, entrance, 0);
    }

    public RespClient(Vertx vertx, List<SocketAddress> servers, Entrance entrance, int database) {
        this.database = database;
        this.client = vertx.createNetClient(entrance.sockets());
        this.servers = servers;
        this.entrance = entrance;
    }

    @Override
    public Future<Void> fill(Workload workload) {
        byte[] value = new Requests(workload, new SplittableRandom(1)).value();
        int depth = Math.clamp(MAX_FILL_PIPELINE_BYTES / value.length, 1, MAX_FILL_PIPELINE);
        var sweep = new Sweep(
                "writing",
                key -> Requests.setWords(key, value),
                (_, reply) -> Objects.requireNonNull(reply, "a write was answered by null"));
        var shape =
                new Sweep.Shape(FILL_CONNECTIONS, 1, depth, Sweep.Retry.SAME_CONNECTION, 30, Duration.ofMillis(200));
        sweep.run(
                shape,
                List.of(number -> entrance.connect(servers.get(number % servers.size()), database)),
                List.of(IntStream.range(0, workload.keys()).toArray()));
        return Future.succeededFuture();
    }

    @Override
    public Future<List<Sender>> open(Workload workload, Recorder recorder, SplittableRandom random) {
        List<Future<Sender>> opening = new ArrayList<>();
        for (int i = 0; i < workload.connections(); i++) {
            int number = i;
            SplittableRandom own = random.split();
            opening.add(connect(i).map(socket -> new LoadConnection(socket, number, workload, recorder, own)));
        }
        return Future.all(opening).map(opened -> opened.list());
    }

    Future<NetSocket> connect(int number) {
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
