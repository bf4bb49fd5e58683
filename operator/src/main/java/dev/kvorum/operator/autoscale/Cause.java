package dev.kvorum.operator.autoscale;

/** The reason for a decision of the autoscaler: why it wants more nodes, fewer nodes, or no change. */
public enum Cause {
    OPS_HIGH("OpsHigh", "throughput reached opsPerNode"),
    CPU_HIGH("CpuHigh", "CPU usage for clients reached cpuUtilization"),
    STORAGE_HIGH("StorageHigh", "disk usage reached storageUtilization"),
    LATENCY_HIGH("LatencyHigh", "busy nodes exceed p99Milliseconds"),
    LOAD_LOW("LoadLow", "fewer nodes would have handled the recent peak load"),
    OUTSIDE_LIMITS("OutsideLimits", "the size is outside minReplicas and maxReplicas"),
    STEADY("Steady", "the load calls for no other size"),
    RESIZING("Resizing", "scaling is in progress"),
    REPAIRING("Repairing", "nodes are restarting or rebuilding their data"),
    SAMPLES_MISSING("SamplesMissing", "waiting for three fresh load samples from every node"),
    NODE_SILENT("NodeSilent", "no node is removed while one does not respond"),
    NODE_DOWN("NodeDown", "no node is removed while one is down"),
    NO_TARGET("NoTarget", "set one of spec.autoscaling.targets"),
    HOT_SHARD("HotShard", "more nodes do not help one hot shard; spread its keys"),
    AT_MAXIMUM("AtMaximum", "the load needs more nodes; raise maxReplicas"),
    NO_RELIEF("NoRelief", "added nodes did not help; check disks, requests.cpu and the targets");

    private final String word;
    private final String explanation;

    Cause(String word, String explanation) {
        this.word = word;
        this.explanation = explanation;
    }

    /** The name of this reason in the KVCluster's status, in events and in metrics, such as {@code CpuHigh}. */
    public String word() {
        return word;
    }

    /** A short explanation of this reason for users. It contains no load figures. */
    public String explanation() {
        return explanation;
    }

    /** Whether this reason is a problem that the autoscaler cannot solve itself, so that a person must act. */
    public boolean needsAttention() {
        return this == HOT_SHARD || this == AT_MAXIMUM || this == NO_RELIEF || this == NO_TARGET;
    }
}
