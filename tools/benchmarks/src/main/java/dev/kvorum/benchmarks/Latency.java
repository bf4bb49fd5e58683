package dev.kvorum.benchmarks;

import dev.kvorum.benchmarks.latency.Caller;
import dev.kvorum.benchmarks.latency.Request;
import dev.kvorum.benchmarks.load.Load;
import dev.kvorum.benchmarks.load.Operation;
import dev.kvorum.benchmarks.load.RespClient;
import dev.kvorum.benchmarks.load.Workload;
import dev.kvorum.benchmarks.servers.KvorumCluster;
import dev.kvorum.benchmarks.servers.Servers;
import dev.kvorum.benchmarks.servers.Zones;
import dev.kvorum.core.ring.Traffic.Kind;
import dev.kvorum.testkit.Pause;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.HdrHistogram.Histogram;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command {@code ./kvorum bench latency}. It prints one row for each kind of bucket and request. */
@Command(
        name = "latency",
        mixinStandardHelpOptions = true,
        description = "Measures how long one client waits for common requests, with the nodes in three zones.")
final class Latency implements Callable<Integer> {

    /** In the order of their databases. */
    private static final List<Kind> BUCKETS = List.of(Kind.QUORUM, Kind.ONE_SLOT, Kind.CROSS_SLOT);

    private static final String COLUMNS = "%-10s %-19s %8s %8s %9s %10s %10s %10s%n";
    private static final int KEYS = 5_000;
    private static final int WARMING_CLIENTS_PER_BUCKET = 8;

    /** Lets the writes that follow a reply end, so that they do not count for the next row. */
    private static final Duration SETTLE = Duration.ofMillis(300);

    /** Leaders go on trimming their journals for several seconds after the last write. */
    private static final Duration UNTIL_IDLE = Duration.ofSeconds(20);

    private static final int IDLE_SECONDS = 15;

    @Mixin
    private NodeOptions nodes = new NodeOptions();

    @Mixin
    private ZoneOptions zones = new ZoneOptions();

    @Option(names = "--value", description = "bytes of each value (default: ${DEFAULT-VALUE})")
    private int value = 100;

    @Option(names = "--warm-up", description = "seconds of load from many clients (default: ${DEFAULT-VALUE})")
    private int warmUp = 45;

    @Option(names = "--seconds", description = "seconds recorded for each row (default: ${DEFAULT-VALUE})")
    private int seconds = 3;

    @Override
    public Integer call() throws IOException, InterruptedException, ExecutionException {
        check();
        var shape = nodes.shape(Subject.LEAST_NODES).in(zones.delays());
        try (Servers cluster = KvorumCluster.startWith(shape, BUCKETS)) {
            System.out.println(zones.describe());
            fill(cluster);
            warmUp(cluster);
            System.out.printf(
                    COLUMNS, "bucket", "request", "p50 ms", "p99 ms", "syncs/op", "zone B/op", "est. syncs", "est. B");
            for (Kind bucket : BUCKETS) {
                try (Caller caller = caller(cluster, bucket)) {
                    for (Request request : requests(bucket)) {
                        measure(cluster, caller, bucket, request);
                    }
                }
            }
            measureIdle(cluster);
        }
        return 0;
    }

    /** Refuses options that make no sense. */
    void check() {
        nodes.check();
        zones.delays();
        Subject.require(value >= 1 && value <= Main.MAX_VALUE_BYTES, "--value is 1 to " + Main.MAX_VALUE_BYTES);
        Subject.require(warmUp >= 0 && seconds >= 1, "--warm-up starts at 0, and --seconds at 1");
    }

    /** A quorum bucket has no transactions. */
    private static List<Request> requests(Kind bucket) {
        return bucket == Kind.QUORUM
                ? List.of(Request.GET, Request.SET, Request.MGET, Request.PIPELINE)
                : List.of(Request.values());
    }

    private void fill(Servers cluster) {
        Vertx vertx = Load.newEventLoop();
        try {
            for (int database = 0; database < BUCKETS.size(); database++) {
                new RespClient(vertx, cluster.addresses(), cluster.entrance(), database)
                        .fill(workload(Operation.PUT))
                        .await();
            }
        } finally {
            vertx.close().await();
        }
    }

    /** One client sends too few requests for the JIT compilers, so many send those that will be measured. */
    private void warmUp(Servers cluster) throws InterruptedException, ExecutionException {
        long endNs = System.nanoTime() + Duration.ofSeconds(warmUp).toNanos();
        List<Callable<Integer>> clients = new ArrayList<>();
        for (int number = 0; number < WARMING_CLIENTS_PER_BUCKET; number++) {
            BUCKETS.forEach(bucket -> clients.add(() -> callUntil(endNs, cluster, bucket)));
        }
        int failed = 0;
        try (var threads = Executors.newFixedThreadPool(clients.size())) {
            for (Future<Integer> client : threads.invokeAll(clients)) {
                failed += client.get();
            }
        }
        if (failed > 0) {
            System.out.println(failed + " requests failed during the warm-up");
        }
        Pause.of(Duration.ofSeconds(seconds));
    }

    /** Returns the number of bad replies, which cold nodes on a busy machine may give. */
    private int callUntil(long endNs, Servers cluster, Kind bucket) throws IOException {
        List<Request> requests = requests(bucket);
        int failed = 0;
        try (Caller caller = caller(cluster, bucket)) {
            for (int turn = 0; System.nanoTime() < endNs; turn++) {
                try {
                    caller.call(requests.get(turn % requests.size()));
                } catch (Caller.BadReply _) {
                    failed++;
                }
            }
        }
        return failed;
    }

    private void measure(Servers cluster, Caller caller, Kind bucket, Request request) throws IOException {
        Zones.Counts before = counts(cluster);
        Histogram latencies = caller.repeat(request, Duration.ofSeconds(seconds));
        Zones.Counts cost = counts(cluster).since(before);
        double calls = (double) latencies.getTotalCount();
        Optional<Estimate> estimate =
                modelled(request).flatMap(operation -> Estimate.of(bucket, workload(operation), calls / seconds));
        System.out.printf(
                COLUMNS,
                bucket.word(),
                request.title(),
                decimal(latencies.getValueAtPercentile(50) / 1e6),
                decimal(latencies.getValueAtPercentile(99) / 1e6),
                decimal(cost.syncs() / calls),
                Math.round(cost.bytes() / calls),
                estimate.map(each -> decimal(each.syncs())).orElse("-"),
                estimate.map(each -> Long.toString(Math.round(each.zoneBytes())))
                        .orElse("-"));
        Pause.of(SETTLE);
    }

    private void measureIdle(Servers cluster) {
        Pause.of(UNTIL_IDLE);
        Zones.Counts before = counts(cluster);
        Pause.of(Duration.ofSeconds(IDLE_SECONDS));
        Zones.Counts cost = counts(cluster).since(before);
        System.out.printf(
                "without clients: %s syncs and %d bytes between zones a second%n",
                decimal((double) cost.syncs() / IDLE_SECONDS), cost.bytes() / IDLE_SECONDS);
    }

    private static Optional<Operation> modelled(Request request) {
        return switch (request) {
            case GET -> Optional.of(Operation.GET);
            case SET -> Optional.of(Operation.PUT);
            case TRANSACTION -> Optional.of(Operation.TRANSFER);
            case MGET, PIPELINE -> Optional.empty();
        };
    }

    private Caller caller(Servers cluster, Kind bucket) throws IOException {
        return new Caller(cluster, BUCKETS.indexOf(bucket), KEYS, value);
    }

    private Workload workload(Operation operation) {
        return new Workload(operation, 1, value, KEYS, 0, seconds);
    }

    private static Zones.Counts counts(Servers cluster) {
        return cluster.zoneCounts().orElseThrow();
    }

    private static String decimal(double number) {
        return String.format(Locale.ROOT, "%.1f", number);
    }
}
