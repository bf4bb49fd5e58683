package dev.kvorum.core.lane;

/** Whether a node has recently been running without long pauses. */
public enum Pace {
    /**
     * The node has just started or paused, and may pause again. It coordinates a shard's writes only if no reachable
     * replica has finished warming up.
     */
    WARMING_UP,
    /** The node has been running without long pauses, and is preferred as a write coordinator. */
    STEADY
}
