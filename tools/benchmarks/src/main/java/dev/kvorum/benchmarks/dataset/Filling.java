package dev.kvorum.benchmarks.dataset;

import dev.kvorum.benchmarks.servers.Entrance;
import dev.kvorum.benchmarks.servers.KvorumCluster;
import dev.kvorum.benchmarks.servers.ProcessUsage;
import dev.kvorum.testkit.Pause;
import dev.kvorum.testkit.Sweep;
import io.vertx.core.net.SocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/** Brings a cluster into the state from which measurements with much data begin. */
public final class Filling {

    private static final Duration LOOK = Duration.ofSeconds(2);
    private static final int MAX_LOOKS = 45;

    /** A node that uses less of a core is neither compacting nor repairing. */
    private static final long QUIET_PERCENT = 8;

    private static final Sweep.Shape DEEP =
            new Sweep.Shape(4, 8, 160, Sweep.Retry.SAME_CONNECTION, 60, Duration.ofMillis(250));

    private Filling() {}

    /** Sends each node the commands for its keys, in deep pipelines. */
    public static void run(Sweep sweep, List<SocketAddress> nodes, int database, List<int[]> keysOfNode) {
        sweep.run(
                DEEP,
                nodes.stream()
                        .<Sweep.Connector>map(node -> _ -> Entrance.OPEN.connect(node, database))
                        .toList(),
                keysOfNode);
    }

    /** Writes each key at its home, lets the nodes come to rest, and {@link KvorumCluster#save saves} their data. */
    public static void fillAndSave(String name, KvorumCluster cluster, Dataset dataset) {
        System.out.printf(
                Locale.ROOT,
                "%s: feature level %d; writing %d keys, %.0f MB%n",
                name,
                cluster.admin().featureLevel(0),
                dataset.keys(),
                dataset.bytes() / 1e6);
        long beganNs = System.nanoTime();
        Placement placement = Placement.of(cluster.admin().get(0, "ring"));
        run(
                new Sweep("writing", dataset::setFirst, (_, _) -> {}),
                cluster.addresses(),
                0,
                placement.divide(IntStream.range(0, dataset.keys()), all -> all.subList(0, 1)));
        awaitRest(cluster);
        cluster.save();
        System.out.printf(Locale.ROOT, "  written in %.0f s%n", (System.nanoTime() - beganNs) / 1e9);
    }

    /** Waits until the nodes have delivered their hints and are nearly idle, but not for ever. */
    public static void awaitRest(KvorumCluster cluster) {
        int nodes = cluster.pids().size();
        for (int look = 0; look < MAX_LOOKS; look++) {
            cluster.requireAlive();
            long beforeMs = ProcessUsage.cpuMs(cluster.pids());
            Pause.of(LOOK);
            long usedMs = ProcessUsage.cpuMs(cluster.pids()) - beforeMs;
            if (100 * usedMs < QUIET_PERCENT * nodes * LOOK.toMillis()
                    && cluster.admin().sum(nodes, "replica_hints") == 0) {
                return;
            }
        }
        System.out.println("  the nodes are still busy without clients; going on");
    }
}
