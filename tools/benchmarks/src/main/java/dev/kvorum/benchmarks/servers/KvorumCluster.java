package dev.kvorum.benchmarks.servers;

import dev.kvorum.core.ring.Traffic.Kind;
import dev.kvorum.testkit.Directories;
import dev.kvorum.testkit.NodeJvm;
import dev.kvorum.testkit.NodeLauncher;
import dev.kvorum.testkit.Pause;
import dev.kvorum.testkit.ServerProcess;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.SocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Starts Kvorum nodes in three zones, each on a loopback address of its own. Then it bootstraps a cluster of them
 * through the admin API, as the Kubernetes operator does. Later it can restart, replace and add nodes.
 */
public final class KvorumCluster implements Servers {

    /**
     * The cluster to start.
     *
     * @param jar the server's runnable jar
     * @param loops event loops of each node; null leaves the choice to the node
     * @param read the consistency level of reads in the default bucket, since the Redis protocol cannot choose one for
     *     a request
     * @param hasDefaultJit whether the nodes run without the huge pages and inlining limits of their container image
     * @param zones null if the nodes get no delays
     */
    public record Shape(
            Path jar,
            int nodes,
            @Nullable Integer loops,
            String read,
            boolean hasDefaultJit,
            Zones.@Nullable Delays zones) {

        public Shape(Path jar, int nodes, @Nullable Integer loops, String read, boolean hasDefaultJit) {
            this(jar, nodes, loops, read, hasDefaultJit, null);
        }

        public Shape in(Zones.@Nullable Delays delays) {
            return new Shape(jar, nodes, loops, read, hasDefaultJit, delays);
        }
    }

    /** The number of zones. It is also the replication factor, and the number of voters. */
    private static final int ZONES = 3;

    /** The directories that hold a data directory for each node: those in use, and those that were saved. */
    private static final String NODES = "nodes";

    private static final String SAVED = "saved";

    private static final int RESP_PORT = 6379;
    private static final int[] PEER_PORTS = {7600, 7601};
    private static final Duration PATIENCE_PER_NODE = Duration.ofSeconds(40);

    private final OwnProcesses processes;
    private final Shape shape;
    private final String subnet;
    private final KvorumAdmin admin;
    private final NodeLauncher launcher;
    private JsonObject document = new JsonObject();
    private Map<String, String> settings = Map.of();
    private Entrance entrance = Entrance.OPEN;
    private boolean isLogged;

    private KvorumCluster(OwnProcesses processes, Shape shape, String subnet) {
        this.processes = processes;
        this.shape = shape;
        this.subnet = subnet;
        this.admin = new KvorumAdmin(this::host);
        this.launcher = new NodeLauncher(patience());
    }

    /** Starts the nodes, bootstraps the cluster, and returns when every node is ready and at its feature level. */
    public static KvorumCluster start(Shape shape) {
        return start(shape, "127.8.0.", cluster -> cluster.foundIn(List.of(Kind.QUORUM)));
    }

    /** Like {@link #start(Shape)}, but with TLS between the nodes, and doors that need TLS and a user's password. */
    public static Servers startClosed(Shape shape) {
        return start(shape, "127.8.0.", KvorumCluster::foundClosed);
    }

    /** Like {@link #start(Shape)}, but with these buckets as databases 0, 1 and so on. The first is the default. */
    public static Servers startWith(Shape shape, List<Kind> buckets) {
        return start(shape, "127.8.0.", cluster -> cluster.foundIn(buckets));
    }

    /** Like {@link #startWith}, but with continuous backup. Returns when there is a recovery point. */
    public static Servers startLogged(Shape shape, Kind bucket) {
        return start(shape, "127.8.0.", cluster -> cluster.foundLogged(bucket));
    }

    /** Like {@link #start(Shape)}, but with a bucket of each {@link BucketKind}, and a store for backups. */
    public static KvorumCluster startMixed(Shape shape) {
        return start(shape, "127.8.0.", KvorumCluster::foundMixed);
    }

    /** Like {@link #startMixed(Shape)}, but each copy has addresses of its own, so that all can run at once. */
    public static KvorumCluster startMixed(Shape shape, int copy) {
        return start(shape, "127.8." + (10 + copy) + ".", KvorumCluster::foundMixed);
    }

    /** Starts a cluster on other addresses than {@link #start(Shape)}, so that both can run at the same time. */
    public static KvorumCluster startSecond(Shape shape) {
        return startSecond(shape, Kind.QUORUM);
    }

    /** Like {@link #startSecond(Shape)}, but the default bucket is of this kind. */
    public static KvorumCluster startSecond(Shape shape, Kind bucket) {
        return start(shape, "127.8.4.", cluster -> cluster.foundIn(List.of(bucket)));
    }

    private static KvorumCluster start(Shape shape, String subnet, UnaryOperator<KvorumCluster> founder) {
        if (!Files.isRegularFile(shape.jar())) {
            throw new IllegalArgumentException(
                    "no server to start at " + shape.jar() + ": build it first, or give --jar");
        }
        return OwnProcesses.startAs("kvorum", processes -> {
            processes.separate(shape.zones(), subnet + "0/24", PEER_PORTS);
            return founder.apply(new KvorumCluster(processes, shape, subnet));
        });
    }

    private KvorumCluster foundIn(List<Kind> buckets) {
        return foundWith(IntStream.range(0, buckets.size())
                .mapToObj(database -> bucket(buckets.get(database), database))
                .toList());
    }

    private JsonObject bucket(Kind kind, int database) {
        JsonObject bucket = KvorumAdmin.bucket(shape.read());
        if (database > 0) {
            bucket.put("name", "bucket-" + database).put("database", database);
        }
        if (kind != Kind.QUORUM) {
            bucket.put("mode", "leader").put("scripts", true);
        }
        if (kind == Kind.ONE_SLOT || kind == Kind.CROSS_SLOT) {
            bucket.put(kind.word(), true).put("maxPairBytes", 131_072);
        }
        return bucket;
    }

    private KvorumCluster foundLogged(Kind bucket) {
        settings = Map.of("KV_NODE_KEYS", Backups.temporaryStore(this, "continuous: true"));
        isLogged = true;
        foundIn(List.of(bucket));
        processes.await(0, patience(), () -> admin.changeLog().containsKey("newestPoint"));
        return this;
    }

    /** A node that had dropped its changes would have done less work, so the figures would flatter the log. */
    private void reportChangeLog() {
        int nodes = shape.nodes();
        System.out.printf(
                "change log: %d files, %d bytes, %d drops, %d gaps%n",
                admin.sum(nodes, "change_log_files_total"),
                admin.sum(nodes, "change_log_uploaded_bytes_total"),
                admin.sum(nodes, "change_log_drops_total"),
                admin.reading(0, "change_log_gaps_total"));
    }

    private KvorumCluster foundMixed() {
        processes.killAtTheEnd();
        settings = Map.of("KV_NODE_KEYS", Backups.temporaryStore(this));
        foundWith(Stream.of(BucketKind.values()).map(BucketKind::document).toList());
        IntStream.range(0, shape.nodes()).forEach(this::awaitSteady);
        return this;
    }

    private KvorumCluster foundWith(List<JsonObject> buckets) {
        startEmpty(buckets);
        launcher.bootstrap(processes.all(), document.encode(), FeatureLevel.knownTo(shape.jar()));
        return this;
    }

    private KvorumCluster foundClosed() {
        List<Integer> nodes = IntStream.range(0, shape.nodes()).boxed().toList();
        ClusterKeys keys = ClusterKeys.issue(
                processes.directory("keys"), nodes.stream().map(this::host).toList());
        settings = Map.of("KV_NODE_KEYS", keys.directory().toString());
        entrance = keys.entrance();
        foundIn(List.of(Kind.QUORUM));
        admin.send(0, "PUT", "users/bench", JsonObject.of("defaultBucket", "default", "password", entrance.password()));
        nodes.forEach(node -> processes.await(node, patience(), () -> admin.knowsAUser(node)));
        keys.closeDoors();
        nodes.forEach(node -> processes.await(node, patience(), () -> admin.requiresTls(node)));
        return this;
    }

    @Override
    public Entrance entrance() {
        return entrance;
    }

    public KvorumAdmin admin() {
        return admin;
    }

    public static String name(int node) {
        return "bench-" + node;
    }

    /** Stops all nodes, and keeps their data for {@link #restore}. */
    public void save() {
        processes.stopAll();
        processes.killAtTheEnd();
        processes.withFiles(all -> Directories.copyStores(all.resolve(NODES), all.resolve(SAVED)));
    }

    /**
     * Starts the first nodes on the data of {@link #save}, whatever has happened since.
     *
     * @param variables settings of the nodes, as environment variables
     */
    public void restore(Map<String, String> variables) {
        processes.all().forEach(ServerProcess::close);
        processes.stopAll();
        processes.withFiles(all -> Directories.copyStores(all.resolve(SAVED), all.resolve(NODES)));
        settings = variables;
        IntStream.range(0, shape.nodes()).forEach(this::startNode);
        IntStream.range(0, shape.nodes()).forEach(this::awaitSteady);
    }

    /** A directory that is deleted with the cluster. */
    public Path directory(String name) {
        return processes.directory(name).toAbsolutePath();
    }

    /** Replaces all nodes by empty ones, for {@link #foundFrom}. */
    public void startEmpty() {
        processes.all().forEach(ServerProcess::close);
        processes.stopAll();
        processes.withFiles(all -> Directories.delete(all.resolve(NODES)));
        startEmpty(List.of(KvorumAdmin.bucket(shape.read())));
    }

    private void startEmpty(List<JsonObject> buckets) {
        IntStream.range(0, shape.nodes()).forEach(this::startNode);
        document =
                document(processes.all().stream().map(launcher::awaitIdentity).toList(), buckets);
    }

    /** Founds a new cluster from this backup, and returns when it serves clients. */
    public void foundFrom(String backup) {
        JsonObject origin = awaitPhase(0, "cluster/search", JsonObject.of("backup", backup), "found")
                .getJsonObject("origin");
        JsonObject load =
                JsonObject.of("founding", document.put("clusterId", "restored").put("origin", origin));
        List<Integer> nodes = IntStream.range(0, shape.nodes()).boxed().toList();
        nodes.forEach(node -> admin.send(node, "POST", "cluster/load", load));
        nodes.forEach(node -> awaitPhase(node, "cluster/load", load, "loaded"));
        origin.put("restoredAtMs", System.currentTimeMillis());
        launcher.bootstrap(processes.all(), document.encode(), 0);
    }

    private JsonObject awaitPhase(int node, String path, JsonObject order, String phase) {
        JsonObject state = admin.send(node, "POST", path, order);
        while (!state.getString("phase").equals(phase)) {
            if (state.getValue("cause") != null) {
                throw new IllegalStateException("the restore has failed: " + state);
            }
            Pause.of(Duration.ofMillis(200));
            state = admin.send(node, "POST", path, order);
        }
        return state;
    }

    /** Hands {@code work} a copy of the first node's saved data directory, and an empty directory. Deletes both. */
    public <T> T withSavedData(BiFunction<Path, Path, T> work) {
        return processes.withFiles(all -> {
            Path scratch = processes.directory("scratch");
            Path copy = Directories.copyStores(all.resolve(SAVED).resolve(name(0)), scratch.resolve("source"));
            T result = work.apply(copy, processes.directory("scratch/target"));
            Directories.delete(scratch);
            return result;
        });
    }

    /** Kills the node, deletes its data, and starts it again. Returns when it has its former place in the cluster. */
    public void replaceVolume(int node) {
        process(node).close();
        deleteVolume(node);
        startNode(node);
        launcher.awaitIdentity(process(node));
        launcher.send(process(node), document.encode());
        if (!process(node).awaitWhileAlive(patience(), () -> admin.hasItsPlace(node))) {
            // The process may end once, to come back under the node's former id.
            startNode(node);
            processes.await(node, patience(), () -> admin.hasItsPlace(node));
        }
    }

    /** Starts further nodes, which join the cluster without shards. */
    public void join(List<Integer> nodes) {
        nodes.forEach(this::startNode);
        for (int node : nodes) {
            launcher.awaitIdentity(process(node));
            admin.send(node, "POST", "join", admin.get(0, "invitation"));
        }
        nodes.forEach(this::awaitSteady);
    }

    /** Drains, retires and stops all but the first {@code size} nodes. They must hold no shards. */
    public void retireDownTo(int size) {
        for (int node = pids().size() - 1; node >= size; node--) {
            String id = admin.get(node, "node").getString("id");
            admin.send(node, "POST", "drain", JsonObject.of());
            admin.send(0, "POST", "nodes/" + id + "/retire", JsonObject.of());
            processes.removeLast();
            deleteVolume(node);
        }
    }

    /** Stops the node with SIGTERM, on which it drains, and starts it again. Returns when it is steady. */
    public void restart(int node) {
        processes.stop(node);
        startNode(node);
        awaitSteady(node);
    }

    /** Fails with the log of a node whose process has ended. */
    public void requireAlive() {
        processes.requireAlive();
    }

    @Override
    public List<SocketAddress> addresses() {
        return List.copyOf(processes.addresses());
    }

    @Override
    public List<Long> pids() {
        return processes.pids();
    }

    @Override
    public Optional<Zones.Counts> zoneCounts() {
        return processes.zoneCounts();
    }

    @Override
    public void close() {
        try (processes) {
            if (isLogged) {
                reportChangeLog();
            }
        }
    }

    public void awaitSteady(int node) {
        launcher.awaitSteady(process(node));
    }

    private ServerProcess process(int node) {
        return processes.all().get(node);
    }

    private void deleteVolume(int node) {
        processes.withFiles(all -> Directories.delete(all.resolve(NODES).resolve(name(node))));
    }

    private void startNode(int node) {
        List<String> tuning = shape.hasDefaultJit() ? List.of() : NodeJvm.TUNING;
        List<String> options = NodeJvm.join(NodeJvm.FIXED_MEMORY, List.of("-XX:+UseSerialGC"), tuning);
        ProcessBuilder builder = new ProcessBuilder(NodeLauncher.command(shape.jar(), options));
        Path volume = processes.directory(NODES + "/" + name(node));
        Map<String, String> environment = builder.environment();
        environment.putAll(NodeLauncher.variables(name(node), "zone-" + node % ZONES, host(node), volume));
        environment.putAll(settings);
        if (shape.loops() != null) {
            environment.put("KVORUM_LOOPS", shape.loops().toString());
        }
        processes.start(builder, SocketAddress.inetSocketAddress(RESP_PORT, host(node)));
    }

    static JsonObject document(List<String> identities, List<JsonObject> buckets) {
        int factor = Math.min(ZONES, identities.size());
        return new JsonObject(NodeLauncher.document("bench", 256, factor, identities, new JsonArray(buckets).encode()));
    }

    private Duration patience() {
        return PATIENCE_PER_NODE.multipliedBy(shape.nodes());
    }

    private String host(int node) {
        return subnet + (node + 1);
    }
}
