package dev.kvorum.benchmarks.load;

import dev.kvorum.benchmarks.servers.Entrance;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.SocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Sends the load over plain Redis-protocol (RESP) connections, spread evenly over the servers. Requests are not routed
 * by key, so a Kvorum node forwards those for keys whose home is another node.
 */
public final class RespClient implements Client {

    private static final int FILL_CONNECTIONS = 32;

    private final Vertx vertx;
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
        this.vertx = vertx;
        this.client = vertx.createNetClient(entrance.sockets());
        this.servers = servers;
        this.entrance = entrance;
    }

    @Override
    public Future<Void> fill(Workload workload) {
        AtomicInteger nextKey = new AtomicInteger();
        List<Future<Void>> fills = new ArrayList<>();
        for (int i = 0; i < FILL_CONNECTIONS; i++) {
            fills.add(connect(i).compose(socket -> new Filler(vertx, socket, workload, nextKey).fill()));
        }
        return Future.all(fills).mapEmpty();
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
