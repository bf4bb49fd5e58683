package dev.kvorum.core.removal;

/** Why the deleted and expired keys of a shard are not removed at present. */
public enum Obstacle {
    /** Some node may run a build that does not know removal. */
    FEATURE_LEVEL,
    /** A replica is being rebuilt, or is lost. */
    REPLICA_INCOMPLETE,
    /** A replica is moving to another node. */
    REPLICA_MOVING,
    /** A replica cannot be reached, or does not answer reads at present. */
    REPLICA_AWAY,
    /** The clock of a replica is behind by more than {@code removeAfterMs}, so it considers the keys too young. */
    CLOCK_BEHIND,
    /** A replica refused the last attempt, for example with a full disk, or did not answer. */
    ATTEMPT_FAILED
}
