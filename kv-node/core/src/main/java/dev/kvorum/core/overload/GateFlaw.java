package dev.kvorum.core.overload;

/** Bugs planted on purpose, so that the simulator can prove that it would find them. Never set in a node. */
public enum GateFlaw {
    /** A full queue does not start shedding. */
    BYTES_UNBOUNDED,
    /** A client still counts as waiting after its last answer. */
    ANSWERED_CLIENT_COUNTS,
    /** The gate keeps its tight limit after the overload has passed. */
    SHEDDING_NEVER_ENDS
}
