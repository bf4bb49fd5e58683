package dev.kvorum.operator.autoscale;

import java.util.Map;

/**
 * Estimates how many cores work for clients, from the CPU time of whole processes.
 *
 * <p>The estimate is the rate of requests times the usual cost of one, and never more than was measured. So more
 * requests count at once, but CPU use that rises without them, as in a compaction, counts only if it lasts.
 */
final class ClientCpu {

    /** The usual cost is the lower quartile of this span. */
    static final long COST_SPAN_MS = 600_000;

    /** Keeps a trickle of requests from being charged with all background work. */
    private static final double MOST_SECONDS_PER_REQUEST = 0.01;

    private final Series costs = new Series();
    private Map<String, NodeLoad> before = Map.of();
    private double secondsPerRequest;

    /** Takes the next complete sample, and returns the cores. */
    double estimate(Sample sample) {
        double ops = sample.sum(NodeLoad::ops);
        double measured = measuredCores(sample);
        before = sample.nodes();
        if (Double.isNaN(measured)) {
            return ops * secondsPerRequest;
        }
        if (sample.activity() == Activity.STEADY && ops > 0) {
            double cost = Math.min(measured / ops, MOST_SECONDS_PER_REQUEST);
            costs.add(sample.atMs(), cost, COST_SPAN_MS);
            secondsPerRequest = Math.min(cost, costs.quantile(0.25));
        }
        return Math.min(measured, ops * secondsPerRequest);
    }

    /** NaN if a node is new, has restarted, or does not report its CPU time. */
    private double measuredCores(Sample sample) {
        double cores = 0;
        for (Map.Entry<String, NodeLoad> node : sample.nodes().entrySet()) {
            NodeLoad now = node.getValue();
            NodeLoad then = before.get(node.getKey());
            if (then == null || now.uptimeMs() <= then.uptimeMs() || now.cpuSeconds() < then.cpuSeconds()) {
                return Double.NaN;
            }
            cores += 1000 * (now.cpuSeconds() - then.cpuSeconds()) / (now.uptimeMs() - then.uptimeMs());
        }
        return cores;
    }
}
