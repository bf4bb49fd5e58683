package dev.kvorum.operator.autoscale;

/** A kind of demand that is summed over the cluster, and that more nodes divide among them. */
enum Signal {
    /** Requests per second. */
    OPS(Cause.OPS_HIGH),
    /** Cores that work for clients. */
    CPU(Cause.CPU_HIGH),
    /** Live data, in volumes. */
    STORAGE(Cause.STORAGE_HIGH);

    private final Cause cause;

    Signal(Cause cause) {
        this.cause = cause;
    }

    Cause cause() {
        return cause;
    }
}
