package dev.kvorum.benchmarks;

import dev.kvorum.benchmarks.clients.Clients;
import dev.kvorum.benchmarks.load.Client;
import dev.kvorum.benchmarks.load.Load;
import dev.kvorum.benchmarks.load.Operation;
import dev.kvorum.benchmarks.load.RespClient;
import dev.kvorum.benchmarks.load.Workload;
import dev.kvorum.benchmarks.servers.BucketKind;
import dev.kvorum.benchmarks.servers.CpuQuotas;
import dev.kvorum.benchmarks.servers.Servers;
import dev.kvorum.client.ClientOptions;
import io.vertx.core.Vertx;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Visibility;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The command {@code ./kvorum bench scale}. Nodes that share one machine gain nothing from being more, so each gets a
 * CPU quota that stands for a machine of its own.
 *
 * <p>The nodes still share the machine's cores and caches. So a smaller cluster runs in several copies, which keep the
 * machine as busy as the largest cluster does.
 */
@Command(
        name = "scale",
        mixinStandardHelpOptions = true,
        showDefaultValues = true,
        description = "Measures the throughput by number of nodes, each under the same CPU quota. Needs root.")
final class ScaleOut implements Callable<Integer> {

    /** The rows of the table. */
    enum Kind {
        PUT(BucketKind.QUORUM, Operation.PUT),
        GET(BucketKind.QUORUM, Operation.GET),
        /** Through the Java client, which knows the slots, so that no node forwards a read. */
        CLIENT_GET(BucketKind.QUORUM, Operation.GET),
        LEADER_PUT(BucketKind.LEADER, Operation.PUT),
        ONE_SLOT_PUT(BucketKind.ONE_SLOT, Operation.PUT);

        private final BucketKind bucket;
        private final Operation operation;

        Kind(BucketKind bucket, Operation operation) {
            this.bucket = bucket;
            this.operation = operation;
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    private static final String HEAD =
            "nodes bucket  op  client      ops/s  ratio    p99 ms  cpu us  quota used  misses  errors";
    private static final int VALUE_BYTES = 100;

    /** In 32 connections. */
    private static final int OUTSTANDING_PER_NODE = 128;

    /** A new kind of request makes the JVM discard code that it compiled for the former ones. */
    private static final int WARM_UP_ROUNDS = 2;

    @Mixin
    private NodeOptions nodes = new NodeOptions();

    @Parameters(
            arity = "0..1",
            split = ",",
            paramLabel = "NODES",
            defaultValue = "3,6",
            showDefaultValue = Visibility.NEVER,
            description = "sizes of the clusters; ratios refer to the first (default: ${DEFAULT-VALUE})")
    private List<Integer> sizes = List.of();

    @Option(names = "--cpu-limit", description = "CPU quota of each node, in cores or millicores")
    private String cpuLimit = "200m";

    @Option(
            names = "--rows",
            split = ",",
            paramLabel = "ROW",
            showDefaultValue = Visibility.NEVER,
            description = "some of ${COMPLETION-CANDIDATES} (default: all)")
    private List<Kind> kinds = List.of(Kind.values());

    @Option(names = "--keys", description = "values in each of three buckets")
    private int keys = 20_000;

    @Option(
            names = "--warm-up",
            description = "seconds of load without a quota, multiplied by the number of running nodes")
    private int warmUp = 24;

    @Option(names = "--settle", description = "seconds per row before recording")
    private int settle = 10;

    @Option(names = "--seconds", description = "seconds recorded for each row")
    private int seconds = 10;

    private final Map<Kind, Result> firstResults = new EnumMap<>(Kind.class);
    private boolean isClean = true;

    @Override
    public Integer call() {
        check(Runtime.getRuntime().availableProcessors());
        try (CpuQuotas quotas = CpuQuotas.create(Collections.max(sizes), millicores(cpuLimit))) {
            System.out.println(HEAD);
            for (int size : sizes) {
                measure(size, quotas);
            }
        }
        return isClean ? 0 : 1;
    }

    /** Refuses options that make no sense on a machine with so many cores. */
    void check(int cores) {
        nodes.check();
        Subject.require(
                sizes.stream().allMatch(size -> size >= Subject.LEAST_NODES && size <= Subject.MAX_NODES),
                "a cluster has 3 to 30 nodes");
        Subject.require(
                keys >= 1 && seconds >= 1 && warmUp >= 0 && settle >= 0,
                "--keys and --seconds start at 1, --warm-up and --settle at 0");
        int most = Collections.max(sizes);
        Subject.require(
                most * millicores(cpuLimit) < cores * 1_000,
                most + " nodes with " + cpuLimit + " each leave the clients nothing of this machine's " + cores
                        + " cores: lower --cpu-limit");
    }

    /** Reads a quantity as Kubernetes writes it. */
    static int millicores(String limit) {
        Subject.require(
                limit.matches("[0-9]{1,6}m|[0-9]{1,3}([.][0-9]{1,3})?"),
                "--cpu-limit takes cores or millicores, such as 1.5 or 200m, not \"" + limit + '"');
        int millicores = limit.endsWith("m")
                ? Integer.parseInt(limit.replace("m", ""))
                : (int) Math.round(Double.parseDouble(limit) * 1_000);
        Subject.require(
                millicores >= CpuQuotas.MIN_MILLICORES, "--cpu-limit starts at " + CpuQuotas.MIN_MILLICORES + "m");
        return millicores;
    }

    /** How many clusters of this size run at once. */
    int copies(int size) {
        return Collections.max(sizes) / size;
    }

    private void measure(int size, CpuQuotas quotas) {
        Vertx vertx = Load.newEventLoop();
        try (EqualClusters clusters = new EqualClusters()) {
            for (int copy = 0; copy < copies(size); copy++) {
                clusters.add(nodes.shape(size));
            }
            Map<Kind, Meter> meters = new LinkedHashMap<>();
            for (Kind kind : kinds) {
                Client client = clusters.client(cluster -> client(kind, vertx, cluster));
                meters.put(kind, new Meter(kind.bucket.word(), vertx, clusters, client));
            }
            int turnSeconds = Math.ceilDiv(warmUp * size * copies(size), WARM_UP_ROUNDS * meters.size());
            for (int round = 0; round < WARM_UP_ROUNDS; round++) {
                meters.forEach((kind, meter) -> measure(meter, kind, size, 0, turnSeconds));
            }
            // Compilers and compactions that the warm-up has left at work would use up the quota.
            clusters.awaitRest();
            quotas.limit(clusters);
            meters.forEach((kind, meter) -> {
                Row row = measure(meter, kind, size, settle, seconds);
                var result = new Result(kind, size, copies(size), row);
                System.out.println(result.line(millicores(cpuLimit), firstResults.computeIfAbsent(kind, _ -> result)));
                isClean &= row.check();
            });
        } finally {
            vertx.close().await();
        }
    }

    private static Client client(Kind kind, Vertx vertx, Servers cluster) {
        return kind == Kind.CLIENT_GET
                ? new Clients(vertx, cluster.addresses(), cluster.entrance()).kvorum(ClientOptions.defaults())
                : new RespClient(vertx, cluster.addresses(), cluster.entrance(), kind.bucket.database());
    }

    private Row measure(Meter meter, Kind kind, int size, int leadSeconds, int recordedSeconds) {
        var workload = new Workload(kind.operation, OUTSTANDING_PER_NODE * size, VALUE_BYTES, keys, 0, recordedSeconds);
        return meter.measure(kind.operation.word(), workload, leadSeconds);
    }

    /** A row of the table. {@code all} sums up the copies of the cluster. */
    record Result(Kind kind, int size, int copies, Row all) {

        double perSecond() {
            return all.perSecond() / copies;
        }

        String line(int millicores, Result first) {
            return String.format(
                    Locale.ROOT,
                    "%5d %-7s %-3s %-6s %10.0f %6.2f %9.1f %7.1f %10.0f%% %7d %7d",
                    size,
                    all.target(),
                    all.operation(),
                    kind == Kind.CLIENT_GET ? "java" : "plain",
                    perSecond(),
                    perSecond() / first.perSecond(),
                    all.recorder().latencies().getValueAtPercentile(99) / 1e6,
                    all.requestUs(),
                    100 * all.serverCpuMs() / (all.seconds() * size * copies * millicores),
                    all.recorder().misses(),
                    all.recorder().errors());
        }
    }
}
