package dev.kvorum.benchmarks.clients;

import dev.kvorum.benchmarks.load.Client;
import dev.kvorum.benchmarks.load.ReadLevel;
import dev.kvorum.benchmarks.load.Recorder;
import dev.kvorum.benchmarks.load.RespClient;
import dev.kvorum.benchmarks.load.Sender;
import dev.kvorum.benchmarks.load.Workload;
import dev.kvorum.benchmarks.servers.Entrance;
import dev.kvorum.client.ClientOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.SocketAddress;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Creates the benchmark's {@link Client} for each supported client library. Servers that speak the Redis protocol
 * (RESP) are filled with keys over plain connections, whichever library is measured afterwards.
 */
public final class Clients {

    private interface Opener {
        Future<List<Sender>> open(Workload workload, Recorder recorder, SplittableRandom random);
    }

    private record Library(Function<Workload, Future<Void>> filler, Opener opener) implements Client {

        @Override
        public Future<Void> fill(Workload workload) {
            return filler.apply(workload);
        }

        @Override
        public Future<List<Sender>> open(Workload workload, Recorder recorder, SplittableRandom random) {
            return opener.open(workload, recorder, random);
        }
    }

    private final Vertx vertx;
    private final List<SocketAddress> servers;
    private final RespClient resp;
    private final Entrance entrance;

    public Clients(Vertx vertx, List<SocketAddress> servers, Entrance entrance) {
        this.vertx = vertx;
        this.servers = servers;
        this.resp = new RespClient(vertx, servers, entrance, 0);
        this.entrance = entrance;
    }

    public Client resp() {
        return resp;
    }

    /** Plain connections to servers that have all keys already. */
    public Client respWithoutFilling() {
        return new Library(_ -> Future.succeededFuture(), resp::open);
    }

    public Client http() {
        return new Library(resp::fill, senderOf(() -> Future.succeededFuture(new HttpStore(vertx, servers, entrance))));
    }

    public Client valkey(int mostConnections) {
        return new Library(
                resp::fill,
                (workload, recorder, random) -> resp.openConfirmed(mostConnections, workload, recorder, random));
    }

    public Client kvorum(ClientOptions options) {
        return new Library(resp::fill, senderOf(() -> KvorumStore.connect(vertx, servers, options, entrance)));
    }

    public Client vertxRedis() {
        return new Library(resp::fill, senderOf(() -> VertxRedisStore.connect(vertx, servers)));
    }

    /** Each thread sends pipelines of {@code depth} requests, or single requests if that is 1. */
    public Client jedis(int depth) {
        return new Library(
                resp::fill,
                (workload, recorder, random) ->
                        Future.succeededFuture(List.of(new JedisSender(servers, workload, recorder, random, depth))));
    }

    public Client etcd(ReadLevel read) {
        return withoutResp(() -> Future.succeededFuture(EtcdStore.connect(vertx, servers, read)));
    }

    public Client cassandra(ReadLevel read) {
        return withoutResp(() -> Future.succeededFuture(CassandraStore.connect(vertx, servers, read)));
    }

    private Client withoutResp(Supplier<Future<Store>> connect) {
        return new Library(
                workload -> connect.get()
                        .compose(store ->
                                new StoreFiller(vertx, store, workload).fill().andThen(over -> store.close())),
                senderOf(connect));
    }

    private Opener senderOf(Supplier<Future<Store>> connect) {
        return (workload, recorder, random) ->
                connect.get().map(store -> List.of(new StoreSender(vertx, store, workload, recorder, random)));
    }
}
