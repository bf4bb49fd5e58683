package dev.kvorum.operator.autoscale;

import dev.kvorum.crds.spec.Autoscaling;
import dev.kvorum.crds.spec.Autoscaling.Targets;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a cluster that the autoscaler needs. They may change from one sample of the load to the next.
 *
 * @param round the step in which nodes are added or removed: one node per zone if there are as many zones as replicas
 *     of a shard, else 1
 * @param fewest the fewest nodes that can hold all replicas of a shard and leave no zone empty
 * @param cpuCores {@code requests.cpu} of a node, or else its limit; 0 if neither is set, which counts as one core
 * @param volumesGrow whether {@code autoGrow} still answers full disks, so that they add no nodes
 */
public record Policy(Autoscaling spec, int round, int fewest, int shards, double cpuCores, boolean volumesGrow) {

    /** The most nodes that a spec may ask for. */
    public static final int MAX_NODES = 512;

    public Policy {
        if (round < 1 || fewest < 1 || shards < 1) {
            throw new IllegalArgumentException("round, fewest and shards must be at least 1");
        }
        cpuCores = cpuCores > 0 ? cpuCores : 1;
        // Scale in steps of one node if no multiple of the round lies within the allowed numbers of nodes.
        if (Math.ceilDiv(lowerLimit(spec, fewest), round) > upperLimit(spec) / round) {
            round = 1;
        }
    }

    public Policy(Autoscaling spec, int round, int fewest, int shards, double cpuCores) {
        this(spec, round, fewest, shards, cpuCores, false);
    }

    public Policy whileVolumesGrow() {
        return new Policy(spec, round, fewest, shards, cpuCores, true);
    }

    /** The fewest nodes that the autoscaler may choose, rounded up to a multiple of the round. */
    public int min() {
        return wholeRounds(lowerLimit(spec, fewest));
    }

    /** The most nodes that the autoscaler may choose, rounded down to a multiple of the round. */
    public int max() {
        return Math.max(min(), upperLimit(spec) / round * round);
    }

    /**
     * How often to sample the load: every 1 to 10 s. Nodes report their request rate over the last ten seconds, so a
     * longer pause would miss peaks.
     */
    public long sampleEveryMs() {
        int seconds =
                Math.min(spec.scaleUp().stabilizationSeconds(), spec.scaleDown().stabilizationSeconds());
        return Math.clamp(seconds * 200L, 1_000, 10_000);
    }

    /** The greatest age of a load sample on which the autoscaler still bases a decision. */
    long freshMs() {
        return 3 * sampleEveryMs() + 5_000;
    }

    long upMs() {
        return Math.max(spec.scaleUp().stabilizationSeconds() * 1000L, 2 * sampleEveryMs());
    }

    long lookBackMs() {
        return Math.max(spec.scaleDown().stabilizationSeconds() * 1000L, 2 * sampleEveryMs());
    }

    /** The longest time without a sample of every node after which the look-back still counts. */
    long longestGapMs() {
        return Math.max(freshMs(), lookBackMs() / 20);
    }

    int wholeRounds(double nodes) {
        return (int) Math.ceil(Math.min(nodes, 1_000_000) / round) * round;
    }

    /**
     * The fewest nodes to which a single scale-down may take a cluster of this size, as limited by {@code
     * scaleDown.maxPercent}.
     */
    int smallestAfter(int replicas) {
        int leaving = Math.max(round, replicas * spec.scaleDown().maxPercent() / 100);
        return Math.max(min(), wholeRounds(replicas - leaving));
    }

    /**
     * How many nodes are needed to carry this cluster-wide load with each node exactly at its target. Returns 0 if the
     * spec sets no target for this kind of load.
     */
    double nodesFor(Signal signal, double amount) {
        Targets targets = spec.targets();
        return switch (signal) {
            case OPS -> divide(amount, targets.opsPerNode());
            case CPU -> divide(100 * amount / cpuCores, targets.cpuUtilization());
            case STORAGE -> divide(100 * amount, targets.storageUtilization());
        };
    }

    /**
     * How many nodes this request rate and CPU use would keep exactly at their targets. If the spec has a target for
     * neither, a node counts as full when it uses all of its {@code requests.cpu}.
     */
    double busyNodes(double ops, double cores) {
        if (spec.targets().opsPerNode() == null && spec.targets().cpuUtilization() == null) {
            return cores / cpuCores;
        }
        return Math.max(nodesFor(Signal.OPS, ops), nodesFor(Signal.CPU, cores));
    }

    boolean isSlow(double p99Ms) {
        return divide(p99Ms, spec.targets().p99Milliseconds()) > 1;
    }

    boolean hasTarget() {
        return !spec.targets().equals(new Targets(null, null, null, null));
    }

    private static double divide(double amount, @Nullable Integer target) {
        return target == null ? 0 : amount / target;
    }

    private static int lowerLimit(Autoscaling spec, int fewest) {
        return Math.max(fewest, Objects.requireNonNullElse(spec.minReplicas(), 1));
    }

    private static int upperLimit(Autoscaling spec) {
        return Objects.requireNonNullElse(spec.maxReplicas(), MAX_NODES);
    }
}
