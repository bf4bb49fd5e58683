package dev.kvorum.operator.autoscale;

/** The work that a cluster does besides serving clients. */
public enum Activity {
    /** None. */
    STEADY,
    /** Another size was ordered: pods start, shards move, or nodes retire. */
    RESIZING,
    /** A node rebuilds its data, or nodes restart in turn. Takes precedence over {@link #RESIZING}. */
    REPAIRING
}
