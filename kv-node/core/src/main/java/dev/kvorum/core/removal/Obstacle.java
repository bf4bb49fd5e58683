package dev.kvorum.core.removal;

/** Why the deleted and expired keys of a shard are not removed at present. */
public enum Obstacle {
    /** Some node may run an older build that cannot take part in a sweep. */
    FEATURE_LEVEL,
    /** A replica of the shard is incomplete. */
    REPLICA_INCOMPLETE,
    /** A replica is moving to another node. */
    REPLICA_MOVING,
    /** A replica cannot be reached, or does not answer reads at present. */
    REPLICA_AWAY,
    /** A full replica has too little of its reserve left to take part. */
    REPLICA_FULL,
    /**
     * A replica refuses the requested horizon, because its own clock has not reached that time. So it is behind by more
     * than {@code removeAfterMs}, or has not yet learned the cluster's time after its start.
     */
    CLOCK_BEHIND,
    /** A replica refused the last sweep, or did not answer. */
    ATTEMPT_FAILED
}
