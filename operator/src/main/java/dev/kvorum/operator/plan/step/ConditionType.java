package dev.kvorum.operator.plan.step;

/** The types of condition in the status of a KVCluster. */
public enum ConditionType {
    /** Every node serves, the other nodes see it alive, and the whole spec has taken effect. */
    READY("Ready"),
    /** Every key can be read and written. */
    AVAILABLE("Available"),
    /** The operator is changing something to match the spec, or waits until it can. */
    PROGRESSING("Progressing"),
    /** Something is wrong that does not get better by waiting. */
    DEGRADED("Degraded"),
    /** All nodes agree on the ring. It has the wanted nodes and number of shards, and no shard is moving. */
    RING_STABLE("RingStable"),
    /** The number or the placement of nodes is not as in the spec. */
    SCALING_LIMITED("ScalingLimited"),
    /**
     * Some change is not applied to the running nodes, and will not be until the spec is edited again. Examples are a
     * bucket that has left the spec but is not deleted, and the default image of a newer operator.
     */
    UPDATE_AVAILABLE("UpdateAvailable"),
    /** A bucket with one slot holds more than suits a single shard. It has no effect on {@link #READY}. */
    SHARD_TOO_LARGE("ShardTooLarge"),
    /** The user has paused the KVCluster: the operator changes nothing. */
    PAUSED("Paused"),
    /** The user has put the cluster to sleep: its pods are gone, or are going. */
    ASLEEP("Asleep"),
    /** Clients need TLS and credentials, and peers the cluster's key. It has no effect on {@link #READY}. */
    SECURE("Secure"),
    /** The last backup has completed, and none is overdue. It has no effect on {@link #READY}. */
    BACKED_UP("BackedUp"),
    /** The change log has a recent recovery point. It has no effect on {@link #READY}. */
    ARCHIVING("Archiving"),
    /** The prefix holds backups that are not of this cluster's past. It has no effect on {@link #READY}. */
    BACKUP_PREFIX_SHARED("BackupPrefixShared"),
    /** The cluster was bootstrapped from the backup of {@code spec.restore}. It has no effect on {@link #READY}. */
    RESTORED("Restored");

    private final String word;

    ConditionType(String word) {
        this.word = word;
    }

    /** The type as it is spelled in the status, such as {@code RingStable}. */
    public String word() {
        return word;
    }
}
