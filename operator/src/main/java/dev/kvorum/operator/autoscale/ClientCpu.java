package dev.kvorum.operator.autoscale;

import java.util.Map;

/**
 * Estimates how many CPU cores of the cluster serve client requests. Nodes report only the CPU time of their whole
 * process, which includes background work.
 *
 * <p>The estimate is the request rate times the usual CPU cost of a request, capped at the measured CPU use. So more
 * requests raise the estimate at once. CPU use that rises without more requests, as in a compaction, raises it only if
 * it lasts.
 */
final class ClientCpu {

    /** The usual CPU cost of a request is the lower quartile of the costs measured over this time. */
    static final long COST_SPAN_MS = 600_000;

    /**
     * Cap on the CPU time per request. Without it, the few requests to a nearly idle cluster would be charged with all
     * background work.
     */
    private static final double MOST_SECONDS_PER_REQUEST = 0.01;

    private final Series costs = new Series();
    private Map<String, NodeLoad> before = Map.of();
    private double secondsPerRequest;

    /**
     * Takes the next sample to which all nodes answered, and returns the estimated number of cores that serve clients.
     */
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

    /**
     * The cores that all nodes together used since the previous sample. NaN if a node is new, has restarted, or does
     * not report its CPU time.
     */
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
