package dev.kvorum.operator.autoscale;

/** A kind of load that is summed over the whole cluster, and whose share per node falls when nodes are added. */
enum Signal {
    /** Requests per second. */
    OPS(Cause.OPS_HIGH),
    /** The CPU that all nodes together use for client requests, measured in cores. Background work is left out. */
    CPU(Cause.CPU_HIGH),
    /**
     * The amount of live data, measured in volumes: 1.5 means that it would fill one and a half of the nodes' volumes.
     */
    STORAGE(Cause.STORAGE_HIGH);

    private final Cause cause;

    Signal(Cause cause) {
        this.cause = cause;
    }

    Cause cause() {
        return cause;
    }
}
