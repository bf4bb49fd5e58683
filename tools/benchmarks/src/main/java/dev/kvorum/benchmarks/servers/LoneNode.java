package dev.kvorum.benchmarks.servers;

import dev.kvorum.testkit.Shell;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.SocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A cluster of one node that runs as in its container image: with the same JVM flags, under a memory limit, and with
 * jemalloc if this machine has it. It has a bucket of each {@link BucketKind}, and can be started again and again on
 * the same volume.
 */
public final class LoneNode implements AutoCloseable {

    public static final String NAME = "bench-0";

    private static final String HOST = "127.8.9.1";
    private static final Duration PATIENCE = Duration.ofSeconds(90);
    /** The JVM chooses its collector by a cgroup's limit, but not by one that it is only told of. */
    private static final long LEAST_FOR_G1_BYTES = 1_792L << 20;

    private static final List<String> FLAGS = List.of(
            "-XX:InitialRAMPercentage=25",
            "-XX:MaxRAMPercentage=25",
            "-XX:MetaspaceSize=96m",
            "-XX:+ExitOnOutOfMemoryError",
            "-XX:MaxGCPauseMillis=50",
            "-XX:MaxHeapFreeRatio=100",
            "-XX:G1HeapRegionSize=8m",
            "-XX:+UseCompactObjectHeaders",
            "-XX:+UseTransparentHugePages",
            "-XX:MaxInlineLevel=5",
            "-XX:InlineSmallCode=1000",
            "-XX:FreqInlineSize=150",
            "--enable-native-access=ALL-UNNAMED",
            "--sun-misc-unsafe-memory-access=allow");

    /** Whether the kernel enforces the memory limit, or the JVM is only told of it. */
    public enum Limit {
        ENFORCED,
        TOLD
    }

    private final KvorumAdmin admin = new KvorumAdmin(node -> HOST);
    private final Path jar;
    private final long limitBytes;
    private final @Nullable MemoryLimit cgroup;
    private final List<Servers> started = new ArrayList<>();
    private final OwnProcesses files;
    private final Path volume;

    /** Makes an empty volume, and the cgroup. */
    public LoneNode(Path jar, long limitBytes, Limit limit) {
        if (!Files.isRegularFile(jar)) {
            throw new IllegalArgumentException("no server to start at " + jar + ": build it first");
        }
        this.jar = jar;
        this.limitBytes = limitBytes;
        this.cgroup = limit == Limit.ENFORCED ? new MemoryLimit(limitBytes) : null;
        // Starts no process. It owns the volume, which outlives each start of the node.
        this.files = OwnProcesses.startAs("kvorum", processes -> processes);
        this.volume = files.directory("node");
        Runtime.getRuntime().addShutdownHook(new Thread(this::close, "bench-cgroup-cleanup"));
    }

    /** The present value of a metric of the running node. */
    public long metric(String name) {
        return admin.sum(1, name);
    }

    public Path volume() {
        return volume;
    }

    /**
     * Starts the node and waits until it is ready. The first start founds the cluster. Closing the result stops the
     * node, and keeps its volume.
     *
     * @param settings {@code KVORUM_*} variables
     */
    public synchronized Servers start(Map<String, String> settings) {
        started.add(OwnProcesses.startAll("kvorum", processes -> {
            processes.start(command(settings), SocketAddress.inetSocketAddress(6379, HOST));
            if (started.isEmpty()) {
                found(processes);
            }
            processes.await(0, PATIENCE, () -> admin.isReady(0));
        }));
        return started.getLast();
    }

    private ProcessBuilder command(Map<String, String> settings) {
        List<String> java = new ArrayList<>(FLAGS);
        java.addFirst(Shell.JAVA);
        if (cgroup == null) {
            java.add("-XX:MaxRAM=" + limitBytes);
            if (limitBytes < LEAST_FOR_G1_BYTES) {
                java.add("-XX:+UseSerialGC");
            }
        }
        java.addAll(List.of("-jar", jar.toString()));
        ProcessBuilder builder = new ProcessBuilder(cgroup == null ? java : cgroup.around(java));
        Map<String, String> environment = builder.environment();
        environment.put("KVORUM_NAME", NAME);
        environment.put("KVORUM_BIND_HOST", HOST);
        environment.put("KVORUM_ADVERTISE_HOST", HOST);
        environment.put("KVORUM_DATA_DIR", volume.toString());
        environment.putAll(settings);
        Stream.of("x86_64", "aarch64")
                .map(machine -> "/usr/lib/" + machine + "-linux-gnu/libjemalloc.so.2")
                .filter(library -> Files.exists(Path.of(library)))
                .findFirst()
                .ifPresent(library -> environment.put("LD_PRELOAD", library));
        return builder;
    }

    private void found(OwnProcesses processes) {
        processes.await(
                0,
                PATIENCE,
                () -> admin.find(0, "node")
                        .filter(seen -> "empty".equals(seen.getString("state")))
                        .isPresent());
        JsonObject node = KvorumCluster.listed(admin.get(0, "node"));
        var buckets = new JsonArray(
                Stream.of(BucketKind.values()).map(BucketKind::document).toList());
        admin.found(
                0,
                KvorumCluster.document(List.of(node), "quorum").put("factor", 1).put("buckets", buckets));
    }

    /** Stops the node if it runs, and removes its volume and its cgroup. */
    @Override
    public synchronized void close() {
        started.forEach(Servers::close);
        files.close();
        if (cgroup != null) {
            cgroup.close();
        }
    }
}
