package dev.kvorum.benchmarks.clients;

import io.vertx.core.Completable;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.SocketAddress;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.Redis;
import io.vertx.redis.client.RedisClientType;
import io.vertx.redis.client.RedisConnection;
import io.vertx.redis.client.RedisOptions;
import io.vertx.redis.client.Request;
import java.util.List;

/** The Redis client of Vert.x in cluster mode. Its connection has one socket to each node, and pipelines on each. */
record VertxRedisStore(Redis redis, RedisConnection connection) implements Store {

    /** The limit of queued requests. It is high, because a load at a fixed rate may fall some seconds behind. */
    private static final int MAX_WAITING = 1_000_000;

    static Future<Store> connect(Vertx vertx, List<SocketAddress> servers) {
        RedisOptions options =
                new RedisOptions().setType(RedisClientType.CLUSTER).setMaxWaitingHandlers(MAX_WAITING);
        // If slots move to a node that has no connection yet, all its requests queue in the pool until one opens.
        options.setMaxPoolWaiting(MAX_WAITING);
        servers.forEach(server -> options.addConnectionString("redis://" + server.host() + ':' + server.port()));
        Redis redis = Redis.createClient(vertx, options);
        return redis.connect().map(connection -> new VertxRedisStore(redis, connection));
    }

    @Override
    public void get(byte[] key, Completable<Boolean> answer) {
        connection
                .send(Request.cmd(Command.GET).arg(key))
                .onComplete((value, failure) -> answer.complete(value != null, failure));
    }

    @Override
    public void put(byte[] key, byte[] value, Completable<Object> answer) {
        connection.send(Request.cmd(Command.SET).arg(key).arg(value)).onComplete(answer);
    }

    @Override
    public void close() {
        connection.close().onComplete(closed -> redis.close());
    }
}
