package dev.kvorum.benchmarks.clients;

import dev.kvorum.benchmarks.servers.Entrance;
import dev.kvorum.client.ClientOptions;
import dev.kvorum.client.Key;
import dev.kvorum.client.KvorumClient;
import dev.kvorum.client.PlainBucket;
import io.vertx.core.Completable;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.SocketAddress;
import java.util.List;

/** Kvorum's Java client, which takes each request to its key's home. */
record KvorumStore(KvorumClient client, PlainBucket bucket) implements Store {

    static Future<Store> connect(Vertx vertx, List<SocketAddress> servers, ClientOptions options, Entrance entrance) {
        List<String> seeds = servers.stream()
                .map(server -> server.host() + ':' + server.port())
                .toList();
        KvorumClient client =
                KvorumClient.connect(vertx, entrance.scheme() + String.join(",", seeds), options, entrance.security());
        return client.ping().map(new KvorumStore(client, client.plain()));
    }

    @Override
    public void get(byte[] key, Completable<Boolean> answer) {
        bucket.get(Key.of(key))
                .onComplete((value, failure) -> answer.complete(failure == null && value.isPresent(), failure));
    }

    @Override
    public void put(byte[] key, byte[] value, Completable<Object> answer) {
        bucket.put(Key.of(key), value).onComplete(answer);
    }

    @Override
    public void close() {
        client.close();
    }
}
