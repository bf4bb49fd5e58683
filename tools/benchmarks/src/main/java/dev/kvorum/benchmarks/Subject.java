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
import dev.kvorum.benchmarks.servers.ValkeyCluster;
import dev.kvorum.benchmarks.servers.Zones;
import dev.kvorum.client.ClientOptions;
import dev.kvorum.core.ring.Traffic.Kind;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that say what is measured: which servers, and through which client. */
final class Subject {

    private static final String VALKEY = "valkey";
    private static final String OPEN = "open";
    private static final String QUORUM = "quorum";
    private static final String ONE_SLOT = "oneSlot";
    private static final String UNLOGGED = "unlogged";
    private static final String ETCD = "etcd";
    private static final List<String> VARIANTS = List.of(OPEN, QUORUM, ONE_SLOT, UNLOGGED);
    private static final List<String> TARGETS = List.of("kvorum", "redis", "redis-fsync", "etcd", "cassandra", VALKEY);
    private static final List<String> LIBRARIES = List.of("vertx-redis", "jedis", "jedis-pipeline");
    static final int LEAST_NODES = 3;
    static final int MAX_NODES = 30;
    static final int MAX_LOOPS = 64;
    private static final int JEDIS_PIPELINE_DEPTH = 64;

    @Option(
            names = "--target",
            description = "kvorum (default), redis (one, in memory), redis-fsync (one, syncs each write),"
                    + " etcd, cassandra or valkey (three nodes, a quorum syncs each write)")
    private String target = "kvorum";

    @Option(names = "--server", description = "HOST:PORT[,HOST:PORT…] of RESP servers that run already")
    private @Nullable String server;

    @Option(
            names = "--client",
            arity = "0..1",
            fallbackValue = "1",
            paramLabel = "CONNECTIONS",
            description = "sends each request to its key's coordinator (home) through the"
                    + " Java client, with this many connections to each node (${FALLBACK-VALUE} if left out)")
    private @Nullable Integer client;

    @Option(
            names = "--library",
            description = "sends the load through a Redis Cluster client: vertx-redis,"
                    + " jedis (a thread for each outstanding request) or jedis-pipeline (a thread for each 64)")
    private @Nullable String library;

    @Option(names = "--http", description = "sends the load to Kvorum's HTTP API, one request on each connection")
    private boolean isHttp;

    @Option(
            names = "--cold",
            description = "restarts the nodes with caches that hold a tenth of the --keys (default: 2000000), and"
                    + " breaks down their CPU time; uses --client unless another client is given")
    private boolean isCold;

    @Option(
            names = "--closed",
            description = "uses TLS between the nodes, and requires TLS and authentication of clients")
    private boolean isClosed;

    @Option(names = "--change-log", description = "switches on continuous backup, encrypted, into a local directory")
    private boolean isLogged;

    @Option(names = "--leader", description = "sends the load to a leader bucket")
    private boolean isLeader;

    @Option(
            names = "--redis",
            paramLabel = "oneSlot|crossSlot",
            description = "sends the load to a single-shard or a sharded Redis, and otherwise acts like --leader")
    private @Nullable String redis;

    @Option(
            names = "--zones",
            description = "delays the packets between the servers and their syncs, as in three zones of a cloud, and"
                    + " counts both; needs root, and has shorter defaults for --ops, --keys, --seconds and --pairs")
    private boolean hasZones;

    @Mixin
    private ZoneOptions zones = new ZoneOptions();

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
            paramLabel = "JAR|valkey|etcd|open|quorum|oneSlot|unlogged",
            description =
                    "also starts a cluster from this server jar of another build, Valkey or etcd, measures both in"
                            + " turn, and prints ratios; open, quorum and unlogged are this build without --closed,"
                            + " --leader or --change-log, and oneSlot is this build with --redis oneSlot")
    private @Nullable Path against;

    @Option(
            names = "--default-jit",
            description = "starts the nodes without the JVM flags for huge pages and inlining;"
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
        checkZones();
        require(isLogged || !isAgainst(UNLOGGED), "--against unlogged needs --change-log");
        require(!isLogged || startsKvorum(), "--change-log is only for Kvorum nodes that the bench starts");
        require(!isLogged || (!isClosed && !isCold), "--change-log takes neither --closed nor --cold");
        require(!isLeader || redis == null, "--leader and --redis each choose the bucket: give one of them");
        require(isClosed || !isAgainst(OPEN), "--against open needs --closed");
        require(!isClosed || startsKvorum(), "--closed is only for Kvorum nodes that the bench starts");
        require(!isClosed || (library == null && !isCold), "--closed takes neither --library nor --cold");
        require(isLed() || !isAgainst(QUORUM), "--against quorum needs --leader");
        require(bucket() == Kind.CROSS_SLOT || !isAgainst(ONE_SLOT), "--against oneSlot needs --redis crossSlot");
        require(!isLed() || startsKvorum(), bucketOption() + " is only for Kvorum nodes that the bench starts");
        require(
                !isLed() || (!isClosed && !isCold && readLevel() == ReadLevel.QUORUM),
                bucketOption() + " takes no --closed, --cold or --read one");
    }

    private void checkCluster() {
        require(
                startsKvorum() || (nodes == null && loops == null && jar == null),
                "--nodes, --loops and --jar take neither --server nor another --target than kvorum");
        require(startsKvorum() || !hasDefaultJit, "--default-jit is only for Kvorum nodes that the bench starts");
        require(startsKvorum() || against == null, "--against is only for Kvorum nodes that the bench starts");
        require(!isCold || (startsKvorum() && !isAgainstOtherStore()), "--cold compares only builds of Kvorum");
        require(nodes == null || (nodes >= LEAST_NODES && nodes <= MAX_NODES), "--nodes is 3 to 30");
        require(loops == null || (loops >= 1 && loops <= MAX_LOOPS), "--loops is 1 to 64");
    }

    private void checkClient() {
        require(client == null || client >= 1, "--client starts at 1");
        require(client == null || target.equals("kvorum"), "--client takes no other --target than kvorum");
        require(!isHttp || startsKvorum(), "--http is only for Kvorum nodes that the bench starts");
        require(!isHttp || (client == null && library == null), "--http takes neither --client nor --library");
        if (library != null) {
            require(
                    LIBRARIES.contains(library),
                    "--library takes " + String.join(", ", LIBRARIES) + ", not \"" + library + '"');
            require(client == null, "--library and --client each choose the client: give one of them");
            require(server != null || startsKvorum(), "--library needs --target kvorum, or a cluster by --server");
        }
    }

    private void checkZones() {
        require(hasZones || !zones.areGiven(), "--round-trip and --sync need --zones");
        if (delays() != null) {
            require(
                    server == null && List.of("kvorum", VALKEY, ETCD).contains(target),
                    "--zones needs a cluster that the bench starts: kvorum, valkey or etcd");
            require(nodes == null || nodes == LEAST_NODES, "--zones has one node in each of three zones");
            require(!isCold, "--zones does not delay reads from a volume, so it takes no --cold");
        }
    }

    void checkTransfers() {
        require(redis != null || !startsKvorum(), "--ops transfer, common and undeclared need --redis");
    }

    void checkOverload() {
        require(!isClosed, "--overload takes no --closed");
        require(!hasZones, "--overload takes no --zones");
        require(against == null, "--overload measures one cluster: it takes no --against");
        require(
                client == null && library == null && speaksResp(),
                "--overload uses plain RESP connections: it takes no --client, --library, etcd or cassandra");
        require(!isHttp && !isCold && !startsValkey(), "--overload takes no --http, --cold or --target valkey");
    }

    void checkCopy() {
        require(!isClosed, "--copy takes no --closed");
        require(!isLogged, "--copy takes no --change-log");
        require(!isLed(), "--copy takes no " + bucketOption());
        require(!hasZones, "--copy takes no --zones");
        require(
                startsKvorum() && !isAgainstOtherStore(),
                "--copy compares only builds of Kvorum that the bench starts");
        require(
                nodes == null && client == null && library == null && !isHttp && !isCold,
                "--copy takes no --nodes, --client, --library, --http or --cold");
        require(readLevel() == ReadLevel.QUORUM, "--copy checks what reads return, so it takes no --read one");
    }

    /** Fails at once if {@code --against} names no file, which would otherwise show only after a long run. */
    void checkOtherJar() {
        require(
                against == null || !isAgainstJar() || Files.isRegularFile(against),
                "--against takes valkey, etcd, " + String.join(", ", VARIANTS)
                        + " or a server's jar, and there is no file at " + against);
    }

    void checkFailingLogins() {
        require(isClosed && against == null, "--failing-logins needs --closed, and takes no --against");
    }

    void checkCollectionsAndScripts() {
        require(isLed() || !startsKvorum(), "collections and scripts need --leader");
        require(
                speaksResp() && !isAgainst(ETCD) && !isAgainst(QUORUM),
                "collections and scripts take neither etcd, cassandra nor --against quorum");
        require(
                client == null && library == null && !isHttp,
                "collections and scripts use plain RESP connections: they take no --client, --library or --http");
    }

    void checkOpenLoop() {
        require(library == null || !library.startsWith("jedis"), "--rate cannot be kept with Jedis, which blocks");
    }

    Servers start() {
        if (server != null) {
            return GivenServers.parse(server);
        }
        return switch (target) {
            case "redis" -> RedisServer.inMemory();
            case "redis-fsync" -> RedisServer.synced();
            case "etcd" -> EtcdCluster.start(delays());
            case "cassandra" -> CassandraCluster.start(home(), cassandraJava);
            case VALKEY -> ValkeyCluster.start(delays());
            default -> startKvorum();
        };
    }

    private Servers startKvorum() {
        if (isLogged) {
            return KvorumCluster.startLogged(shape(home()), bucket());
        }
        if (isLed()) {
            return KvorumCluster.startWith(shape(home()), List.of(bucket()));
        }
        return isClosed ? KvorumCluster.startClosed(shape(home())) : startOwnBuild();
    }

    KvorumCluster startOwnBuild() {
        return KvorumCluster.start(shape(home()));
    }

    static Path home() {
        return Path.of(System.getProperty("kvorum.home", "."));
    }

    KvorumCluster.Shape shape(Path home) {
        String version = Subject.class.getPackage().getImplementationVersion();
        Path built = home.resolve("kv-node/server/target/kvorum-server-" + version + ".jar");
        return new KvorumCluster.Shape(
                Objects.requireNonNullElse(jar, built),
                Objects.requireNonNullElse(nodes, LEAST_NODES),
                loops,
                read,
                hasDefaultJit && !isAgainstJar(),
                delays());
    }

    boolean hasZones() {
        return hasZones;
    }

    String describeZones() {
        return zones.describe();
    }

    private Zones.@Nullable Delays delays() {
        return hasZones ? zones.delays() : null;
    }

    private Kind bucket() {
        return switch (redis) {
            case null -> isLeader ? Kind.LEADER : Kind.QUORUM;
            case ONE_SLOT -> Kind.ONE_SLOT;
            case "crossSlot" -> Kind.CROSS_SLOT;
            default -> throw new IllegalArgumentException("--redis takes oneSlot or crossSlot, not \"" + redis + '"');
        };
    }

    private String bucketOption() {
        return redis == null ? "--leader" : "--redis";
    }

    private boolean isLed() {
        return bucket() != Kind.QUORUM;
    }

    /** Empty unless the row is from plain connections to Kvorum in zones, which is what the model describes. */
    Optional<Estimate> estimate(Row row) {
        return hasZones && row.target().equals("kvorum") && readLevel() == ReadLevel.QUORUM
                ? Estimate.of(bucket(), row.workload(), row.perSecond())
                : Optional.empty();
    }

    boolean hasOtherBuild() {
        return against != null;
    }

    boolean isCold() {
        return isCold;
    }

    /** Starts what the option {@code --against} names, as a second cluster. Returns null without that option. */
    @Nullable
    Servers startOther() {
        if (isAgainst(ETCD)) {
            return EtcdCluster.start(delays());
        }
        return against == null ? null : isAgainst(VALKEY) ? ValkeyCluster.start(delays()) : startOtherBuild();
    }

    KvorumCluster startOtherBuild() {
        if (!isAgainstJar()) {
            return KvorumCluster.startSecond(shape(home()), otherBucket());
        }
        int size = Objects.requireNonNullElse(nodes, LEAST_NODES);
        var other = new KvorumCluster.Shape(Objects.requireNonNull(against), size, loops, read, hasDefaultJit);
        return KvorumCluster.startSecond(other.in(delays()), bucket());
    }

    Kind otherBucket() {
        if (isAgainst(ONE_SLOT)) {
            return Kind.ONE_SLOT;
        }
        return isAgainst(QUORUM) ? Kind.QUORUM : bucket();
    }

    String otherName() {
        return isAgainstJar() ? Comparison.OTHER_BUILD : String.valueOf(against);
    }

    /** The client for {@link #startOther}. Valkey gets as many connections as Kvorum's client has to all nodes. */
    Client otherClient(Clients clients, int outstanding) {
        if (isAgainst(ETCD)) {
            return clients.etcd(readLevel());
        }
        if (!isAgainst(VALKEY)) {
            return client(clients, outstanding);
        }
        // A replica reports its sync only when a later WAITAOF asks, or after a second. In zones, a few connections
        // would all be waiting at once.
        return clients.valkey(
                client == null || hasZones
                        ? Integer.MAX_VALUE
                        : client * Objects.requireNonNullElse(nodes, LEAST_NODES));
    }

    /**
     * Creates the client that the command-line options have chosen.
     *
     * @param outstanding the most requests that a closed loop will have in flight
     */
    Client client(Clients clients, int outstanding) {
        if (clientConnections() > 0) {
            // A high limit, so the client refuses nothing even if a fixed-rate load falls some seconds behind.
            int open = Math.max(1_000_000, outstanding);
            return clients.kvorum(ClientOptions.defaults()
                    .withConnections(clientConnections())
                    .withOpenRequests(open));
        }
        if (library == null && speaksResp() && !isHttp && !startsValkey()) {
            return clients.resp();
        }
        return switch (name()) {
            case "http" -> clients.http();
            case VALKEY -> clients.valkey(Integer.MAX_VALUE);
            case "etcd" -> clients.etcd(readLevel());
            case "cassandra" -> clients.cassandra(readLevel());
            case "jedis" -> clients.jedis(1);
            case "jedis-pipeline" -> clients.jedis(JEDIS_PIPELINE_DEPTH);
            default -> clients.vertxRedis();
        };
    }

    /** The name of the measured client library or server, for the column "target" of the result table. */
    String name() {
        return clientConnections() > 0 ? "client" : Objects.requireNonNullElse(library, isHttp ? "http" : target);
    }

    /** The name of an operation for the column "op" of the result table; "-one" marks reads from a single replica. */
    String nameOf(Operation operation) {
        return operation.word() + (readLevel() == ReadLevel.ONE && operation != Operation.PUT ? "-one" : "");
    }

    /** The options that describe the measured cluster, for the JSON output. Those that were not given are null. */
    JsonObject json() {
        JsonObject json = JsonObject.of("nodes", nodes, "loops", loops, "jar", jar == null ? null : jar.toString());
        return hasZones ? json.mergeIn(zones.json()) : json;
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

    private boolean startsValkey() {
        return server == null && target.equals(VALKEY);
    }

    private boolean isAgainst(String name) {
        return Path.of(name).equals(against);
    }

    boolean isAgainstOtherStore() {
        return isAgainst(VALKEY) || isAgainst(ETCD);
    }

    private boolean isAgainstJar() {
        return against != null && !isAgainstOtherStore() && VARIANTS.stream().noneMatch(this::isAgainst);
    }

    /** The connections of the Java client to each node; 0 if it is not used. */
    private int clientConnections() {
        return client != null ? client : isCold && library == null && !isHttp ? 1 : 0;
    }

    static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException(otherwise);
        }
    }
}
