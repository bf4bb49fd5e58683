package dev.kvorum.benchmarks;

import dev.kvorum.benchmarks.clients.Clients;
import dev.kvorum.benchmarks.load.Load;
import dev.kvorum.benchmarks.load.Operation;
import dev.kvorum.benchmarks.load.VolumeFiller;
import dev.kvorum.benchmarks.load.Workload;
import dev.kvorum.benchmarks.servers.LoneNode;
import dev.kvorum.benchmarks.servers.ProcessUsage;
import dev.kvorum.benchmarks.servers.Servers;
import dev.kvorum.testkit.Pause;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command {@code ./kvorum bench look-ups}. */
@Command(
        name = "look-ups",
        mixinStandardHelpOptions = true,
        showDefaultValues = true,
        description = "Fills one node, and compares its reads with a large block cache and with the smallest one. Then"
                + " loads it with its default caches. A cgroup limits its memory throughout.")
final class LookUpCost implements Callable<Integer> {

    private static final long MIB = 1 << 20;
    private static final long LEAST_CACHE_BYTES = 8 * MIB;
    private static final int OUTSTANDING = 256;
    private static final int MAX_QUIET_WAIT_S = 120;

    /** A node that uses less processor time in a second has no compaction running. */
    private static final int QUIET_CPU_MS = 150;

    @Option(names = "--keys", description = "keys to write; indexes and filters take about 2 bytes a key")
    private int keys = 20_000_000;

    @Option(names = "--value", description = "bytes of each value")
    private int valueBytes = 100;

    @Option(names = "--limit", description = "the node's memory in MiB; the large block cache is a quarter of it")
    private int limitMib = 1_024;

    @Option(names = "--no-cgroup", description = "only tells the JVM of the limit")
    private boolean hasNoCgroup;

    @Option(names = "--warm-up", description = "seconds per row before recording")
    private int warmUp = 15;

    @Option(names = "--seconds", description = "seconds recorded for each row")
    private int seconds = 10;

    private long peakMib;
    private boolean isClean = true;

    @Override
    public Integer call() throws IOException {
        boolean isValueValid = valueBytes >= 1 && valueBytes <= Main.MAX_VALUE_BYTES;
        Subject.require(
                keys >= 1 && isValueValid && limitMib >= 512 && warmUp >= 0 && seconds >= 1,
                "--keys and --seconds start at 1, --warm-up at 0, --limit at 512; --value is 1 to "
                        + Main.MAX_VALUE_BYTES);
        Path jar = new Subject().shape(Subject.home()).jar();
        Vertx vertx = Load.newEventLoop();
        try (var node =
                new LoneNode(jar, limitMib * MIB, hasNoCgroup ? LoneNode.Limit.TOLD : LoneNode.Limit.ENFORCED)) {
            node.start(Map.of()).close();
            VolumeFiller.fill(node.volume(), LoneNode.NAME, workload(Operation.GET));
            compare(vertx, node);
        } finally {
            vertx.close().await();
        }
        return isClean ? 0 : 1;
    }

    private void compare(Vertx vertx, LoneNode node) {
        System.out.println(Row.HEAD);
        Row large = measure(vertx, "large cache", node.start(blockCache(limitMib * MIB / 4)), Operation.GET);
        Row small = measure(vertx, "small cache", node.start(blockCache(LEAST_CACHE_BYTES)), Operation.GET);
        measure(vertx, "defaults", node.start(Map.of()), Operation.MIXED);
        System.out.printf(
                Locale.ROOT,
                "with the small cache a look-up costs %.2f times as much; the node took at most %d of %d MiB%n",
                small.cpuSecondsPer100k() / large.cpuSecondsPer100k(),
                peakMib,
                limitMib);
    }

    /** The object cache is the smallest too, so that nearly every read is a look-up in RocksDB. */
    private static Map<String, String> blockCache(long bytes) {
        return Map.of(
                "KVORUM_BLOCK_CACHE_BYTES", Long.toString(bytes),
                "KVORUM_OBJECT_CACHE_BYTES", Long.toString(LEAST_CACHE_BYTES));
    }

    private Row measure(Vertx vertx, String name, Servers node, Operation operation) {
        try (node) {
            awaitQuiet(node);
            Meter meter = new Meter(
                    name, vertx, node, new Clients(vertx, node.addresses(), node.entrance()).respWithoutFilling());
            Row row = meter.measure(operation.word(), workload(operation), warmUp);
            System.out.println(row.line());
            isClean &= row.check();
            peakMib = Math.max(peakMib, ProcessUsage.peakRssMib(node.pids().getFirst()));
            return row;
        }
    }

    /** Waits for the compactions that the filling has left, which would count as the cost of the first row. */
    private static void awaitQuiet(Servers node) {
        for (int second = 0; second < MAX_QUIET_WAIT_S; second++) {
            long beforeMs = ProcessUsage.cpuMs(node.pids());
            Pause.of(Duration.ofSeconds(1));
            if (ProcessUsage.cpuMs(node.pids()) - beforeMs < QUIET_CPU_MS) {
                return;
            }
        }
        throw new IllegalStateException("the node is still busy without clients after " + MAX_QUIET_WAIT_S + " s");
    }

    private Workload workload(Operation operation) {
        return new Workload(operation, OUTSTANDING, valueBytes, keys, 0, seconds);
    }
}
