package dev.kvorum.operator.autoscale;

import dev.kvorum.crds.spec.Autoscaling;
import dev.kvorum.crds.spec.Autoscaling.Targets;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a cluster that bear on its size. They may change from one sample to the next.
 *
 * @param round how many nodes come or go together: one for each zone, or else 1
 * @param fewest the smallest size that can hold all copies
 * @param cpuCores {@code requests.cpu} of a node; 0 if there is none, which counts as one core
 */
public record Policy(Autoscaling spec, int round, int fewest, int shards, double cpuCores) {

    private static final int MOST_NODES = 512;

    public Policy {
        if (round < 1 || fewest < 1 || shards < 1) {
            throw new IllegalArgumentException("round, fewest and shards must be at least 1");
        }
        cpuCores = cpuCores > 0 ? cpuCores : 1;
        // The limits take precedence if no whole round lies between them.
        if (Math.ceilDiv(lowerLimit(spec, fewest), round) > upperLimit(spec) / round) {
            round = 1;
        }
    }

    /** The smallest size, in whole rounds. */
    public int min() {
        return wholeRounds(lowerLimit(spec, fewest));
    }

    /** The largest size, in whole rounds. */
    public int max() {
        return Math.max(min(), upperLimit(spec) / round * round);
    }

    /** How often to take a sample. Nodes report rates of ten seconds, so a longer pause would miss peaks. */
    public long sampleEveryMs() {
        int seconds =
                Math.min(spec.scaleUp().stabilizationSeconds(), spec.scaleDown().stabilizationSeconds());
        return Math.clamp(seconds * 200L, 1_000, 10_000);
    }

    /** The age up to which a sample describes the present. */
    long freshMs() {
        return 3 * sampleEveryMs() + 5_000;
    }

    long upMs() {
        return Math.max(spec.scaleUp().stabilizationSeconds() * 1000L, 2 * sampleEveryMs());
    }

    long lookBackMs() {
        return Math.max(spec.scaleDown().stabilizationSeconds() * 1000L, 2 * sampleEveryMs());
    }

    int wholeRounds(double nodes) {
        return (int) Math.ceil(Math.min(nodes, 1_000_000) / round) * round;
    }

    /** The smallest size that one change may reach. */
    int smallestAfter(int replicas) {
        int leaving = Math.max(round, replicas * spec.scaleDown().maxPercent() / 100);
        return Math.max(min(), wholeRounds(replicas - leaving));
    }

    /** How many nodes carry an amount exactly at their target; 0 if the signal has no target. */
    double nodesFor(Signal signal, double amount) {
        Targets targets = spec.targets();
        return switch (signal) {
            case OPS -> divide(amount, targets.opsPerNode());
            case CPU -> divide(100 * amount / cpuCores, targets.cpuUtilization());
            case STORAGE -> divide(100 * amount, targets.storageUtilization());
        };
    }

    /** How many nodes the requests keep busy. Without a target for them, a node may use all its requested CPU. */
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
        return Objects.requireNonNullElse(spec.maxReplicas(), MOST_NODES);
    }
}
