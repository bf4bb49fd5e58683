package dev.kvorum.benchmarks;

import dev.kvorum.benchmarks.clients.Clients;
import dev.kvorum.benchmarks.load.Client;
import dev.kvorum.benchmarks.load.Operation;
import dev.kvorum.benchmarks.load.ReadLevel;
import dev.kvorum.benchmarks.servers.CassandraCluster;
import dev.kvorum.benchmarks.servers.EtcdCluster;
import dev.kvorum.benchmarks.servers.GivenServers;
import dev.kvorum.benchmarks.servers.KvorumCluster;
import dev.kvorum.benchmarks.servers.RedisServer;
import dev.kvorum.benchmarks.servers.Servers;
import dev.kvorum.client.ClientOptions;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that say what is measured: which servers, and through which client. */
final class Subject {

    private static final List<String> TARGETS = List.of("kvorum", "redis", "redis-fsync", "etcd", "cassandra");
    private static final List<String> LIBRARIES = List.of("vertx-redis", "jedis", "jedis-pipeline");
    private static final int LEAST_NODES = 3;
    private static final int MOST_NODES = 30;
    private static final int MOST_LOOPS = 64;

    @Option(
            names = "--target",
            description = "kvorum (default), redis (one, in memory), redis-fsync (one, syncs each write),"
                    + " etcd or cassandra (three nodes, a quorum syncs each write)")
    private String target = "kvorum";

    @Option(names = "--server", description = "HOST:PORT[,HOST:PORT…] of RESP servers that run already")
    private @Nullable String server;

    @Option(
            names = "--client",
            arity = "0..1",
            fallbackValue = "1",
            paramLabel = "CONNECTIONS",
            description = "sends the load to the homes through the Java client, with this many connections to each node"
                    + " (${FALLBACK-VALUE} if left out)")
    private @Nullable Integer client;

    @Option(
            names = "--library",
            description = "sends the load to the homes through a client of Redis Cluster: vertx-redis,"
                    + " jedis (a thread for each outstanding request) or jedis-pipeline (a thread for each 64)")
    private @Nullable String library;

    @Option(names = "--read", description = "replicas that a read consults: quorum (default) or one")
    private String read = "quorum";

    @Option(
            names = "--nodes",
            description = "Kvorum nodes to start, in three zones and with three replicas (default: 3)")
    private @Nullable Integer nodes;

    @Option(names = "--loops", description = "event loops of each Kvorum node (default: as the node chooses)")
    private @Nullable Integer loops;

    @Option(names = "--jar", description = "starts the nodes from this server jar of another build")
    private @Nullable Path jar;

    @Option(
            names = "--against",
            paramLabel = "JAR",
            description = "also starts a cluster from this server jar of another build, measures both in turn,"
                    + " and prints the ratios")
    private @Nullable Path against;

    @Option(
            names = "--default-jit",
            description = "starts the nodes without huge pages and limits of inlining, as release 0.1.0 does;"
                    + " with --against, only those of the other build")
    private boolean hasDefaultJit;

    @Option(names = "--cassandra-java", description = "bin/java of Java 17 for Cassandra (default: java on the PATH)")
    private @Nullable Path cassandraJava;

    /** Refuses options that contradict each other or would have no effect. */
    void check() {
        require(
                server != null || TARGETS.contains(target),
                "--target takes " + String.join(", ", TARGETS) + ", not \"" + target + '"');
        require(server == null || speaksResp(), "--server takes RESP servers, not " + target);
        require(cassandraJava == null || target.equals("cassandra"), "--cassandra-java needs --target cassandra");
        require(
                readLevel() == ReadLevel.QUORUM || startsKvorum() || !speaksResp(),
                "--read one needs a cluster that the bench starts: kvorum, etcd or cassandra");
        checkCluster();
        checkClient();
    }

    private void checkCluster() {
        require(
                startsKvorum() || (nodes == null && loops == null && jar == null),
                "--nodes, --loops and --jar take neither --server nor another --target than kvorum");
        require(startsKvorum() || !hasDefaultJit, "--default-jit is only for Kvorum nodes that the bench starts");
        require(startsKvorum() || against == null, "--against is only for Kvorum nodes that the bench starts");
        require(nodes == null || (nodes >= LEAST_NODES && nodes <= MOST_NODES), "--nodes is 3 to 30");
        require(loops == null || (loops >= 1 && loops <= MOST_LOOPS), "--loops is 1 to 64");
    }

    private void checkClient() {
        require(client == null || client >= 1, "--client starts at 1");
        require(client == null || target.equals("kvorum"), "--client takes no other --target than kvorum");
        if (library != null) {
            require(
                    LIBRARIES.contains(library),
                    "--library takes " + String.join(", ", LIBRARIES) + ", not \"" + library + '"');
            require(client == null, "--library and --client each choose the client: give one of them");
            require(server != null || startsKvorum(), "--library needs --target kvorum, or a cluster by --server");
        }
    }

    void checkOverload() {
        require(against == null, "--overload measures one cluster: it takes no --against");
        require(
                client == null && library == null && speaksResp(),
                "--overload uses plain RESP connections: it takes no --client, --library, etcd or cassandra");
    }

    void checkOpenLoop() {
        require(library == null || !library.startsWith("jedis"), "--rate cannot be kept with Jedis, which blocks");
    }

    Servers start() {
        if (server != null) {
            return GivenServers.parse(server);
        }
        Path home = Path.of(System.getProperty("kvorum.home", "."));
        return switch (target) {
            case "redis" -> RedisServer.inMemory();
            case "redis-fsync" -> RedisServer.synced();
            case "etcd" -> EtcdCluster.start();
            case "cassandra" -> CassandraCluster.start(home, cassandraJava);
            default -> KvorumCluster.start(shape(home));
        };
    }

    KvorumCluster.Shape shape(Path home) {
        String version = Subject.class.getPackage().getImplementationVersion();
        Path built = home.resolve("kv-node/server/target/kvorum-server-" + version + ".jar");
        return new KvorumCluster.Shape(
                Objects.requireNonNullElse(jar, built),
                Objects.requireNonNullElse(nodes, LEAST_NODES),
                loops,
                read,
                hasDefaultJit && against == null);
    }

    boolean hasOtherBuild() {
        return against != null;
    }

    /**
     * Starts a second cluster for comparison, from the server jar that the option {@code --against} names. Returns null
     * without that option.
     */
    @Nullable
    Servers startOtherBuild() {
        int size = Objects.requireNonNullElse(nodes, LEAST_NODES);
        return against == null
                ? null
                : KvorumCluster.startSecond(new KvorumCluster.Shape(against, size, loops, read, hasDefaultJit));
    }

    /**
     * Creates the client that the command-line options have chosen.
     *
     * @param outstanding the most requests that a closed loop will have in flight
     */
    Client client(Clients clients, int outstanding) {
        if (client != null) {
            // A high limit, so the client refuses nothing even if a fixed-rate load falls some seconds behind.
            int open = Math.max(1_000_000, outstanding);
            return clients.kvorum(
                    ClientOptions.defaults().withConnections(client).withOpenRequests(open));
        }
        if (library == null && speaksResp()) {
            return clients.resp();
        }
        return switch (name()) {
            case "etcd" -> clients.etcd(readLevel());
            case "cassandra" -> clients.cassandra(readLevel());
            case "jedis" -> clients.jedis();
            case "jedis-pipeline" -> clients.jedisPipeline();
            default -> clients.vertxRedis();
        };
    }

    /** The name of the measured client library or server, for the column "target" of the result table. */
    String name() {
        return client != null ? "client" : Objects.requireNonNullElse(library, target);
    }

    /** The name of an operation for the column "op" of the result table; "-one" marks reads from a single replica. */
    String nameOf(Operation operation) {
        return operation.word() + (readLevel() == ReadLevel.ONE && operation != Operation.PUT ? "-one" : "");
    }

    /** The options that describe the measured cluster, for the JSON output. Those that were not given are null. */
    JsonObject json() {
        return new JsonObject().put("nodes", nodes).put("loops", loops).put("jar", jar == null ? null : jar.toString());
    }

    private ReadLevel readLevel() {
        return ReadLevel.parse(read);
    }

    private boolean startsKvorum() {
        return server == null && target.equals("kvorum");
    }

    private boolean speaksResp() {
        return !target.equals("etcd") && !target.equals("cassandra");
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException(otherwise);
        }
    }
}
