package dev.kvorum.operator.autoscale;

/**
 * Background work that a cluster does besides serving clients. It distorts the load figures, so the autoscaler must
 * know of it.
 */
public enum Activity {
    /** The cluster only serves clients: it is neither being resized nor repaired. */
    STEADY,
    /** The number of nodes is changing: new pods start, shards move, or emptied nodes are removed. */
    RESIZING,
    /** A node rebuilds or a rolling restart runs, and no node is down. It goes before {@link #RESIZING}. */
    REPAIRING
}
