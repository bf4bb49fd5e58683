package dev.kvorum.autoscalersim;

import dev.kvorum.operator.autoscale.Activity;
import dev.kvorum.operator.autoscale.NodeLoad;
import dev.kvorum.operator.autoscale.Sample;
import java.util.Arrays;

/**
 * A model of Kubernetes' HorizontalPodAutoscaler, with which our autoscaler is compared. It has the default tolerance
 * of 10 % and waits five minutes before shrinking. For a fair comparison it follows two rules of our autoscaler: it
 * keeps equally many nodes in each zone, and ignores the load during a resize.
 */
final class Hpa {

    private static final double TOLERANCE = 0.1;

    private final Trace trace;
    private final int[] wishes = new int[300 / Trace.TICK_SECONDS];
    private int samples;
    private double cpuSeconds;

    Hpa(Trace trace) {
        this.trace = trace;
    }

    int decide(Sample sample) {
        double ratio = ratioToTarget(sample.nodes().values().iterator().next());
        boolean holds = sample.activity() != Activity.STEADY || Math.abs(ratio - 1) <= TOLERANCE;
        wishes[samples++ % wishes.length] = holds ? sample.replicas() : Trace.sizeFor(sample.replicas() * ratio);
        return Arrays.stream(wishes).max().orElseThrow();
    }

    private double ratioToTarget(NodeLoad node) {
        double cpuPercent = 100 * (node.cpuSeconds() - cpuSeconds) / Trace.TICK_SECONDS;
        cpuSeconds = node.cpuSeconds();
        double traffic = trace.targetsCpu() ? cpuPercent / Trace.CPU_PERCENT : node.ops() / Trace.OPS_PER_NODE;
        return Math.max(traffic, 100 * node.volumeShare() / Trace.STORAGE_PERCENT);
    }
}
