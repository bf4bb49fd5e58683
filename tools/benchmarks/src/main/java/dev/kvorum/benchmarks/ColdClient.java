package dev.kvorum.benchmarks;

import dev.kvorum.benchmarks.dataset.Dataset;
import dev.kvorum.benchmarks.dataset.Filling;
import dev.kvorum.benchmarks.load.Client;
import dev.kvorum.benchmarks.load.Recorder;
import dev.kvorum.benchmarks.load.Sender;
import dev.kvorum.benchmarks.load.Workload;
import dev.kvorum.benchmarks.servers.KvorumCluster;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * The client of {@code --cold}. After it has written the keys, it restarts the nodes with caches that are too small for
 * them. Large caches would fill during the measurement, and sooner in the faster of two builds.
 */
record ColdClient(String name, KvorumCluster cluster, Client client) implements Client {

    /** What the object cache needs for an object besides its key and value, roughly. */
    private static final int OVERHEAD_BYTES = 50;

    private static final long LEAST_CACHE_BYTES = 8 << 20;

    /** The sizes that the caches have in a container of 1 GiB. */
    private static final long MAX_OBJECT_CACHE_BYTES = 192 << 20;

    private static final long BLOCK_CACHE_BYTES = 64 << 20;

    /** A size of the object cache at which nine in ten look-ups miss, as far as the node allows it. */
    static long objectCacheBytes(Dataset dataset) {
        long allBytes = dataset.bytes() + (long) dataset.keys() * OVERHEAD_BYTES;
        return Math.clamp(allBytes / 10, LEAST_CACHE_BYTES, MAX_OBJECT_CACHE_BYTES);
    }

    @Override
    public Future<Void> fill(Workload workload) {
        Dataset dataset = new Dataset(workload.keys(), workload.valueBytes());
        Filling.fillAndSave(name, cluster, dataset);
        long objectBytes = objectCacheBytes(dataset);
        cluster.restore(Map.of(
                "KVORUM_OBJECT_CACHE_BYTES", Long.toString(objectBytes),
                "KVORUM_BLOCK_CACHE_BYTES", Long.toString(BLOCK_CACHE_BYTES)));
        Filling.awaitRest(cluster);
        System.out.println("  restarted with an object cache of " + (objectBytes >> 20) + " MiB and a block cache of "
                + (BLOCK_CACHE_BYTES >> 20) + " MiB");
        return Future.succeededFuture();
    }

    @Override
    public Future<List<Sender>> open(Workload workload, Recorder recorder, SplittableRandom random) {
        return client.open(workload, recorder, random);
    }
}
