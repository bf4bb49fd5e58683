package dev.kvorum.operator.autoscale;

/**
 * Remembers at which request rate nodes were last added because of high latency or CPU use, to tell whether adding them
 * helped. Both can be high for reasons that more nodes do not cure, such as a slow disk. Without this check the
 * autoscaler would then keep adding nodes up to its maximum.
 */
final class Relief {

    private static final double MORE_TRAFFIC = 1.1;
    private static final int CPU_ATTEMPTS = 2;

    /**
     * The request rate per node, in requests per second, at which high latency last caused a scale-up; 0 if no such
     * rate is known.
     */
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

    /**
     * Estimates the cluster size at which {@code ops} requests per second would make latency too high; 0 if unknown.
     * The estimate uses the request rate per node at which high latency last caused a scale-up. A scale-down stops
     * above this size, because latency would otherwise rise and cause another scale-up.
     */
    double slowNodes(double ops) {
        return slowOpsPerNode > 0 ? ops / slowOpsPerNode : 0;
    }
}
