package dev.kvorum.core.lane;

/** Whether a node has recently been running without long pauses. */
public enum Pace {
    /**
     * The node has just started or paused, and may pause again. It becomes a home (write coordinator) only if no steady
     * replica is live.
     */
    WARMING_UP,
    /** The node has been running without long pauses, and is preferred as a home. */
    STEADY
}
