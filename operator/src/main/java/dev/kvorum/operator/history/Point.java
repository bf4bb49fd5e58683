package dev.kvorum.operator.history;

import dev.kvorum.crds.spec.Autoscaling;
import dev.kvorum.operator.autoscale.Activity;
import dev.kvorum.operator.autoscale.Cause;
import dev.kvorum.operator.autoscale.Decision;
import dev.kvorum.operator.autoscale.Inputs;
import dev.kvorum.operator.autoscale.Sample;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One or more consecutive samples of a cluster, between which only the load differed. */
record Point(long fromMs, long untilMs, State state, Load load) {

    /**
     * What a point never averages away.
     *
     * @param nodes how many nodes hold shards or are receiving their first
     * @param silent how many of those have given no sample for several intervals
     * @param replicas the size that the cluster has, or is being resized to
     * @param reason the reason for {@code wanted}; null while autoscaling is off
     */
    record State(
            int nodes,
            int silent,
            int replicas,
            Activity activity,
            int wanted,
            @Nullable Cause reason,
            Autoscaling.Targets targets) {}

    /** The figures that the autoscaler compares with the targets. An unknown one is NaN. */
    record Load(float ops, float cpuPercent, float storagePercent, float p99Ms) {
        static final Load UNKNOWN = new Load(Float.NaN, Float.NaN, Float.NaN, Float.NaN);

        static Load of(Inputs inputs) {
            // The estimate is 0 until the cost of a request has been measured.
            boolean lacksCpu = inputs.cpuPercent() == 0 && inputs.ops() > 0;
            return new Load(
                    (float) inputs.ops(),
                    lacksCpu ? Float.NaN : (float) inputs.cpuPercent(),
                    (float) inputs.storagePercent(),
                    (float) inputs.p99Ms());
        }

        Load peak(Load other) {
            return new Load(
                    higher(ops, other.ops),
                    higher(cpuPercent, other.cpuPercent),
                    higher(storagePercent, other.storagePercent),
                    higher(p99Ms, other.p99Ms));
        }

        private static float higher(float one, float other) {
            return Float.isNaN(one) || other > one ? other : one;
        }
    }

    static Point of(Sample sample, List<String> needed, Decision decision, Autoscaling spec) {
        boolean isOff = spec.mode() == Autoscaling.Mode.OFF;
        var state = new State(
                needed.size(),
                decision.silentCount(),
                sample.replicas(),
                sample.activity(),
                isOff ? sample.replicas() : decision.replicas(),
                isOff ? null : decision.reason(),
                spec.targets());
        Load load = decision.usedSample() ? Load.of(decision.inputs()) : Load.UNKNOWN;
        return new Point(sample.atMs(), sample.atMs(), state, load);
    }

    /** Keeps the peaks, because they are what makes the autoscaler act. */
    Point join(Point next) {
        return new Point(fromMs, next.untilMs, state, load.peak(next.load));
    }
}
