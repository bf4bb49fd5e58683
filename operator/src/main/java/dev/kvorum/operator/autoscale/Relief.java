package dev.kvorum.operator.autoscale;

/**
 * Remembers for which traffic nodes were added because of latency or CPU. Both can be high for reasons that more nodes
 * do not cure, such as a slow disk. Without this memory the cluster would then grow to its maximum.
 */
final class Relief {

    private static final double MORE_TRAFFIC = 1.1;
    private static final int CPU_ATTEMPTS = 2;

    /** Requests per second and node at which nodes were too slow; 0 if no such rate is known. */
    private double slowOpsPerNode;

    private double cpuGrowthOps;
    private int cpuGrowths;

    void onGrowth(Cause cause, double ops, int formerReplicas) {
        if (cause == Cause.LATENCY_HIGH) {
            slowOpsPerNode = ops / formerReplicas;
        } else if (cause == Cause.CPU_HIGH) {
            if (cpuGrowths == 0 || ops > MORE_TRAFFIC * cpuGrowthOps) {
                cpuGrowthOps = ops;
                cpuGrowths = 0;
            }
            cpuGrowths++;
        }
    }

    void onFastAnswers(double opsPerNode) {
        if (opsPerNode > slowOpsPerNode) {
            slowOpsPerNode = 0;
        }
    }

    void onCpuRelieved() {
        cpuGrowths = 0;
    }

    boolean mayGrowForCpu(double ops) {
        return cpuGrowths < CPU_ATTEMPTS || ops > MORE_TRAFFIC * cpuGrowthOps;
    }

    boolean mayGrowForLatency(double opsPerNode) {
        return opsPerNode >= slowOpsPerNode;
    }

    /** The size at which this traffic is known to be slow. Shrinking to it would only bring the nodes back. */
    double slowNodes(double ops) {
        return slowOpsPerNode > 0 ? ops / slowOpsPerNode : 0;
    }
}
