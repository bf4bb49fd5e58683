package dev.kvorum.benchmarks;

import dev.kvorum.benchmarks.load.Client;
import dev.kvorum.benchmarks.load.Load;
import dev.kvorum.benchmarks.load.Recorder;
import dev.kvorum.benchmarks.load.Workload;
import dev.kvorum.benchmarks.servers.ProcessUsage;
import dev.kvorum.benchmarks.servers.Servers;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.concurrent.ExecutionException;

/** Measures running servers through one client: the answers, and the processor time and disk writes that they cost. */
final class Meter {

    /** The counters of the operating system at one moment. */
    private record Usage(long nanos, long serverCpuMs, long clientCpuMs, long writtenBytes) {}

    private final String name;
    private final Servers servers;
    private final Client client;
    private final Load load;
    private int filledValueBytes = -1;

    /**
     * @param name for the column "target" of the result table
     */
    Meter(String name, Vertx vertx, Servers servers, Client client) {
        this.name = name;
        this.servers = servers;
        this.client = client;
        this.load = new Load(vertx, client);
    }

    /** Runs the workload. First writes all its keys, unless they already have values of this size. */
    Row measure(String operation, Workload workload, int warmUpSeconds)
            throws InterruptedException, ExecutionException {
        if (workload.valueBytes() != filledValueBytes) {
            await(client.fill(workload));
            filledValueBytes = workload.valueBytes();
        }
        Usage[] at = new Usage[2];
        Recorder recorder = await(load.run(workload, warmUpSeconds, () -> at[0] = usage(), () -> at[1] = usage()));
        boolean known = !servers.pids().isEmpty();
        return new Row(
                name,
                operation,
                workload,
                (at[1].nanos - at[0].nanos) / 1e9,
                recorder,
                known ? at[1].serverCpuMs - at[0].serverCpuMs : -1,
                at[1].clientCpuMs - at[0].clientCpuMs,
                known ? ProcessUsage.largestRssMib(servers.pids()) : -1,
                known ? at[1].writtenBytes - at[0].writtenBytes : -1);
    }

    private Usage usage() {
        return new Usage(
                System.nanoTime(),
                ProcessUsage.cpuMs(servers.pids()),
                ProcessUsage.cpuMs(List.of(ProcessHandle.current().pid())),
                ProcessUsage.writtenBytes(servers.pids()));
    }

    static <T> T await(Future<T> future) throws InterruptedException, ExecutionException {
        return future.toCompletionStage().toCompletableFuture().get();
    }
}
