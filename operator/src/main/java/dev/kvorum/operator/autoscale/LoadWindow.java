package dev.kvorum.operator.autoscale;

import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/**
 * Condenses the load samples of one cluster into histories of requests, CPU, storage and latency. Its memory grows with
 * the number of nodes, but not with the length of time that the histories cover.
 */
final class LoadWindow {

    private static final int FRESH_SAMPLES = 3;

    /**
     * Nodes report the p99 latency of the last minute. After a resize or a repair it is ignored for this long, because
     * it still includes the slowdown from copying data.
     */
    private static final long P99_LAG_MS = 60_000;

    private final Demand ops = new Demand();
    private final Demand cpu = new Demand();
    private final Demand storage = new Demand();
    private final Series p99 = new Series();
    private final ClientCpu clientCpu = new ClientCpu();
    private Skew skew = Skew.NONE;
    private Sample complete = new Sample(0, 1, Activity.STEADY, Map.of(), 0);
    private int completeInARow;
    private long p99CountsFromMs = Long.MIN_VALUE;

    void add(Sample sample, Policy policy, long leadMs) {
        if (sample.activity() != Activity.STEADY) {
            p99CountsFromMs = sample.atMs() + P99_LAG_MS;
        }
        if (!isComplete(sample, policy)) {
            completeInARow = 0;
            ops.addToPeak(sample.atMs(), sample.sum(NodeLoad::ops), policy);
            return;
        }
        skip(complete.nodes().isEmpty() ? Long.MAX_VALUE : sample.atMs() - complete.atMs(), policy);
        complete = sample;
        completeInARow = Math.min(FRESH_SAMPLES, completeInARow + 1);
        addDemand(sample, policy, leadMs);
        p99.add(sample.atMs(), sample.p99Ms(), policy.upMs());
        if (sample.atMs() < p99CountsFromMs) {
            p99.clear();
        }
    }

    private static boolean isComplete(Sample sample, Policy policy) {
        boolean lacksCpu =
                policy.spec().targets().cpuUtilization() != null && Double.isNaN(sample.sum(NodeLoad::cpuSeconds));
        return sample.missing() == 0 && !sample.nodes().isEmpty() && !lacksCpu;
    }

    private void skip(long gapMs, Policy policy) {
        if (gapMs > policy.freshMs()) {
            completeInARow = 0;
            p99.clear();
            List.of(ops, cpu, storage).forEach(demand -> demand.skip(gapMs, policy));
        }
    }

    private void addDemand(Sample sample, Policy policy, long leadMs) {
        skew = Skew.of(sample, policy.shards());
        ops.add(sample.atMs(), sample.sum(NodeLoad::ops), skew.divisible(), policy, leadMs);
        cpu.add(sample.atMs(), clientCpu.estimate(sample), skew.divisible(), policy, leadMs);
        // Keep the last storage figure during a resize or repair, which would distort it. A moving shard is stored on
        // one volume more than usual, and a shard under repair on one fewer.
        double volumes = sample.activity() == Activity.STEADY ? volumes(sample, policy) : storage.latest();
        storage.add(sample.atMs(), volumes, 1, policy, leadMs);
    }

    /** One full node puts the cluster at its target, from which it grows, however empty the other nodes are. */
    private static double volumes(Sample sample, Policy policy) {
        double volumes = sample.sum(NodeLoad::volumeShare);
        Integer percent = policy.spec().targets().storageUtilization();
        boolean isAnyFull = sample.nodes().values().stream().anyMatch(node -> node.volumeShare() >= 1);
        return isAnyFull && percent != null ? Math.max(volumes, sample.replicas() * percent / 100.0) : volumes;
    }

    boolean isFresh(long nowMs, Policy policy) {
        return completeInARow == FRESH_SAMPLES && nowMs - complete.atMs() <= policy.freshMs();
    }

    Demand demand(Signal signal) {
        return switch (signal) {
            case OPS -> ops;
            case CPU -> cpu;
            case STORAGE -> storage;
        };
    }

    Skew skew() {
        return skew;
    }

    /**
     * How many nodes are needed to meet the targets for requests, CPU and storage. {@code figure} picks the value to
     * use from the history of each, such as its peak or its forecast.
     */
    double nodesFor(ToDoubleFunction<Demand> figure, Policy policy) {
        double nodes = 0;
        for (Signal signal : Signal.values()) {
            nodes = Math.max(nodes, policy.nodesFor(signal, figure.applyAsDouble(demand(signal))));
        }
        return nodes;
    }

    double busyNodes(ToDoubleFunction<Demand> figure, Policy policy) {
        return policy.busyNodes(figure.applyAsDouble(ops), figure.applyAsDouble(cpu));
    }

    boolean staysSlow(Policy policy) {
        return p99.covers(policy.upMs()) && policy.isSlow(p99.min());
    }

    boolean staysFast(Policy policy) {
        return p99.covers(policy.upMs()) && !policy.isSlow(p99.max());
    }

    Inputs inputs(Policy policy, long leadMs) {
        int nodes = Math.max(1, complete.nodes().size());
        return new Inputs(
                ops.latest(),
                100 * cpu.latest() / policy.cpuCores() / nodes,
                100 * storage.latest() / nodes,
                complete.p99Ms(),
                (long) complete.sum(NodeLoad::queueBytes),
                skew.hotShard(),
                nodesFor(Demand::forecast, policy),
                nodesFor(Demand::peak, policy),
                leadMs / 1000);
    }
}
