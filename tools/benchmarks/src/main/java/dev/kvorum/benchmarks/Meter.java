package dev.kvorum.benchmarks;

import dev.kvorum.benchmarks.load.Client;
import dev.kvorum.benchmarks.load.Load;
import dev.kvorum.benchmarks.load.Operation;
import dev.kvorum.benchmarks.load.Recorder;
import dev.kvorum.benchmarks.load.Workload;
import dev.kvorum.benchmarks.servers.KvorumAdmin;
import dev.kvorum.benchmarks.servers.ProcessUsage;
import dev.kvorum.benchmarks.servers.Servers;
import dev.kvorum.benchmarks.servers.Zones;
import io.vertx.core.Vertx;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Measures running servers through one client: the answers, and the processor time and disk writes that they cost. */
final class Meter implements Gauge {

    /** The counters of the operating system at one moment. */
    private record Usage(
            long nanos,
            long serverCpuMs,
            long clientCpuMs,
            long writtenBytes,
            long compilersMs,
            long compactionsMs,
            Zones.@Nullable Counts zones) {

        Zones.@Nullable Counts zonesSince(Usage before) {
            return zones == null || before.zones == null ? null : zones.since(before.zones);
        }
    }

    private record LookUps(long hits, long misses) {}

    private static final Pattern COMPILERS = Pattern.compile("C[12] Compiler");
    private static final Pattern COMPACTIONS = Pattern.compile("rocksdb:");

    private final String name;
    private final Servers servers;
    private final Client client;
    private final Load load;
    private final Map<Operation.Target, Integer> filledValueBytes = new EnumMap<>(Operation.Target.class);

    /**
     * @param name for the column "target" of the result table
     */
    Meter(String name, Vertx vertx, Servers servers, Client client) {
        this.name = name;
        this.servers = servers;
        this.client = client;
        this.load = new Load(vertx, client);
    }

    @Override
    public Row measure(String operation, Workload workload, int warmUpSeconds) {
        return measureAs(name, operation, workload, warmUpSeconds);
    }

    /** Runs the workload. First writes all its keys, unless they already have values of this size. */
    Row measureAs(String target, String operation, Workload workload, int warmUpSeconds) {
        fill(workload);
        LookUps before = lookUps();
        Usage[] at = new Usage[2];
        Recorder recorder = load.run(workload, warmUpSeconds, () -> at[0] = usage(), () -> at[1] = usage())
                .await();
        boolean known = !servers.pids().isEmpty();
        return new Row(
                target,
                operation,
                workload,
                (at[1].nanos - at[0].nanos) / 1e9,
                recorder,
                known ? at[1].serverCpuMs - at[0].serverCpuMs : -1,
                at[1].clientCpuMs - at[0].clientCpuMs,
                known ? ProcessUsage.largestRssMib(servers.pids()) : -1,
                known ? at[1].writtenBytes - at[0].writtenBytes : -1,
                client instanceof ColdClient ? breakdown(at[0], at[1], before) : null,
                at[1].zonesSince(at[0]));
    }

    @Override
    public void fill(Workload workload) {
        Operation.Target target = workload.operation().target();
        if (workload.valueBytes() != filledValueBytes.getOrDefault(target, -1)) {
            client.fill(workload).await();
            filledValueBytes.put(target, workload.valueBytes());
        }
    }

    private Breakdown breakdown(Usage atStart, Usage atEnd, LookUps before) {
        LookUps after = lookUps();
        double misses = (double) (after.misses - before.misses);
        return new Breakdown(
                atEnd.compilersMs - atStart.compilersMs,
                atEnd.compactionsMs - atStart.compactionsMs,
                misses / (misses + after.hits - before.hits));
    }

    /** Asking the nodes costs them CPU time, so it is done outside the recording. */
    private LookUps lookUps() {
        if (!(client instanceof ColdClient cold)) {
            return new LookUps(0, 0);
        }
        KvorumAdmin admin = cold.cluster().admin();
        int nodes = servers.pids().size();
        return new LookUps(
                admin.sum(nodes, "storage_object_cache_hits_total"),
                admin.sum(nodes, "storage_object_cache_misses_total"));
    }

    private Usage usage() {
        return new Usage(
                System.nanoTime(),
                ProcessUsage.cpuMs(servers.pids()),
                ProcessUsage.cpuMs(List.of(ProcessHandle.current().pid())),
                ProcessUsage.writtenBytes(servers.pids()),
                ProcessUsage.threadsCpuMs(servers.pids(), COMPILERS),
                ProcessUsage.threadsCpuMs(servers.pids(), COMPACTIONS),
                servers.zoneCounts().orElse(null));
    }
}
