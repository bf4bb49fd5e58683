package dev.kvorum.cli.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kvorum.cli.destination.Bucket;
import dev.kvorum.cli.resp.Session;
import dev.kvorum.cli.resp.Words;
import dev.kvorum.core.ring.Bootstrap;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.BucketTraits;
import dev.kvorum.core.ring.CacheLimit;
import dev.kvorum.core.ring.CrossSlot;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.EvictionPolicy;
import dev.kvorum.core.ring.Level;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.Ports;
import dev.kvorum.core.ring.RingNode;
import dev.kvorum.server.config.ServerConfig;
import dev.kvorum.server.node.NodeServer;
import dev.kvorum.testkit.NodeLauncher;
import dev.kvorum.testkit.Shell;
import java.io.IOException;
import java.io.Writer;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/** A real node in this JVM, and a real Redis beside it. */
final class Servers {

    static final String HOST = "127.68.38.1";
    static final int REDIS_PORT = 6390;
    static final String PASSWORD = "made up";

    private final Process redis;
    private final NodeServer node;

    Servers(Path directory) throws IOException {
        node = new NodeServer(config(directory), () -> {});
        redis = Shell.of("env", "LC_ALL=C", "redis-server", "-").in(directory).start(directory.resolve("redis.log"));
        try (Writer settings = redis.outputWriter(UTF_8)) {
            settings.write("bind %s%nport %s%nrequirepass '%s'%nsave ''%n".formatted(HOST, REDIS_PORT, PASSWORD));
        }
    }

    private static ServerConfig config(Path directory) {
        Map<String, String> variables = NodeLauncher.variables("n", "z", HOST, directory.resolve("node"));
        variables.put("KVORUM_OVERLOAD_CLIENTS", "10000");
        variables.put("KVORUM_PROBE_INTERVAL_MS", "5000");
        variables.put("KVORUM_LOOPS", "1");
        variables.put("KVORUM_OBJECT_CACHE_BYTES", "33554432");
        variables.put("KVORUM_REQUEST_TIMEOUT_MS", "30000");
        return ServerConfig.load(null, variables);
    }

    void start() {
        start(bucket -> bucket);
    }

    void start(UnaryOperator<BucketSettings> change) {
        node.start().await();
        NodeId id = Objects.requireNonNull(node.process().identity()).id();
        var nodes = List.of(new RingNode(id, "n", "z", 1, HOST, new Ports(8080, 6379, 7600, 7601, 9600)));
        var crossing = new BucketTraits(false, false, BucketTraits.MAX_LEADER_PAIR_BYTES, true);
        var sharded = new BucketTraits(
                false, false, BucketTraits.MAX_LEADER_PAIR_BYTES, true, true, null, CrossSlot.ORDER_BY_CONNECTION);
        var buckets = Stream.of(
                        Stream.of("default", "first", "second", "resumed", "siblings")
                                .map(BucketSettings::named),
                        Stream.of("led", "led-copy", "staged").map(BucketSettings::led),
                        Stream.of(
                                BucketSettings.redis("redis"),
                                BucketSettings.led("sharded").with(sharded),
                                BucketSettings.led("cache")
                                        .with(crossing.limitedTo(new CacheLimit(1 << 30, EvictionPolicy.VOLATILE_LRU))),
                                BucketSettings.led("spread").with(crossing.with(CrossSlot.ORDER_BY_CONNECTION))))
                .flatMap(kind -> kind)
                .map(change)
                .toList();
        node.process()
                .found(new Bootstrap(
                        "it", 1, 4, 1, Level.QUORUM, Level.QUORUM, Durability.FSYNC, nodes, List.of(id), buckets))
                .await();
        await(() -> {
            try (Session source = redis(0);
                    Session target = bucket("led")) {
                // The walk waits for the leaders of all shards.
                target.ask("KEYS", "*");
                return source.ask("LLEN", "a").number()
                        == target.ask("LLEN", "a").number();
            }
        });
    }

    static void await(Callable<Boolean> condition) {
        Awaitility.await().atMost(Duration.ofSeconds(90)).ignoreExceptions().until(condition);
    }

    static Session redis(int database) {
        return new Session(
                "Redis",
                () -> new Socket(HOST, REDIS_PORT),
                Words.login("", PASSWORD),
                List.of(Words.of("SELECT", database)));
    }

    static Session bucket(String name) {
        return Session.inBucket(name, () -> new Socket(HOST, 6379), "", "");
    }

    static Bucket target(String name) {
        return new Bucket(name, Servers::bucket);
    }

    void stop() {
        redis.destroyForcibly().onExit().join();
        node.stop().toCompletionStage().toCompletableFuture().join();
    }
}
