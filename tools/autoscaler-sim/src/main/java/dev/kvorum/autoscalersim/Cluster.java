package dev.kvorum.autoscalersim;

import dev.kvorum.operator.autoscale.Activity;
import dev.kvorum.operator.autoscale.NodeLoad;
import dev.kvorum.operator.autoscale.Sample;
import java.util.Arrays;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/**
 * Models how a cluster of nodes with one core each responds to traffic, with rates of the order of those in
 * {@code docs/performance.md}. A joining node costs money at once, but serves only when the resize has ended. A leaving
 * node stops serving at once, but costs money until the resize has ended.
 */
final class Cluster {

    /**
     * CPU time of an average request, with nine reads to one write. The model takes two cores to serve 118,000 reads or
     * 23,600 writes a second.
     */
    static final double SECONDS_PER_REQUEST = 0.9 * 2 / 118_000 + 0.1 * 2 / 23_600;

    /** The rate at which a node receives shards, and the time that each move adds, as a node's plans assume them. */
    static final double COPY_BYTES_PER_SECOND = 30e6;

    static final double SECONDS_PER_MOVE = 0.05;
    static final double VOLUME_BYTES = 4e9;

    private static final double REST_P99_MS = 2;
    private static final double SATURATED_P99_MS = 27;
    private static final double COPYING_P99_MS = 86;

    /**
     * CPU cores that a node is assumed to spend on background work. It does such work while it copies shards during a
     * resize, and in a compaction that takes three minutes in every forty.
     */
    private static final double BACKGROUND_CORES = 0.3;

    private final Trace trace;
    private final Random random;
    private final double noise;
    private final double[] lastOps = new double[6];
    private final double[] lastHotOps = new double[6];
    private int owners;
    private int ordered;
    private int resizedAtTick;
    private double cpuSeconds;

    Cluster(Trace trace) {
        this.trace = trace;
        random = trace.noise();
        noise = random.nextDouble(0.01, 0.05);
        owners = Trace.sizeFor(trace.demand(0));
        ordered = owners;
    }

    int serving() {
        return Math.min(owners, ordered);
    }

    int paid() {
        return Math.max(owners, ordered);
    }

    void order(int tick, int replicas) {
        if (replicas != ordered) {
            ordered = replicas;
            resizedAtTick = tick + trace.resizeTicks(tick, owners, replicas);
        }
    }

    /**
     * Simulates one tick (10 s) of traffic, and returns the metrics that the nodes report. Saturated nodes report only
     * the requests that they served, which hides the true demand from the autoscaler.
     */
    Sample advance(int tick) {
        if (tick >= resizedAtTick) {
            owners = ordered;
        }
        double offered = trace.evenOps(tick) + trace.hotOps(tick);
        double ops = Math.min(offered * (1 + noise * random.nextGaussian()), serving() / SECONDS_PER_REQUEST);
        lastOps[tick % lastOps.length] = ops;
        lastHotOps[tick % lastOps.length] = ops * trace.hotOps(tick) / offered;
        double cores = ops * SECONDS_PER_REQUEST / owners * (1 + noise * random.nextGaussian());
        boolean background = owners != ordered || tick % 240 >= 222;
        cpuSeconds += Trace.TICK_SECONDS * Math.min(1, cores + (background ? BACKGROUND_CORES : 0));
        return sample(tick, report(tick, ops));
    }

    private NodeLoad report(int tick, double ops) {
        double minuteOps = Arrays.stream(lastOps).average().orElseThrow() / owners;
        double hotOps = Arrays.stream(lastHotOps).average().orElseThrow() / owners;
        double busiest = Math.min(1, SECONDS_PER_REQUEST * (minuteOps - hotOps + hotOps * owners / Trace.ROUND));
        double p99Ms = REST_P99_MS / (1 - busiest * (1 - REST_P99_MS / SATURATED_P99_MS));
        return new NodeLoad(
                tick * 1000L * Trace.TICK_SECONDS,
                cpuSeconds,
                ops / owners,
                minuteOps,
                owners == ordered ? p99Ms : COPYING_P99_MS,
                0,
                trace.volumes(tick) / owners,
                Map.of(0, hotOps + (minuteOps - hotOps) / Trace.SHARDS));
    }

    private Sample sample(int tick, NodeLoad each) {
        int missing = trace.lacksSample(tick) ? 1 : 0;
        Map<String, NodeLoad> nodes = new TreeMap<>();
        for (int node = missing; node < owners; node++) {
            nodes.put(Integer.toString(node), each);
        }
        Activity activity = owners == ordered ? Activity.STEADY : Activity.RESIZING;
        return new Sample(each.uptimeMs(), ordered, activity, nodes, missing);
    }
}
