package dev.kvorum.operator.desired;

/** Who decides under which user and group id nodes run. */
public enum Users {
    /** The operator sets the pods' Unix ids itself: the same user for all nodes, and a group that owns the volume. */
    OURS,
    /**
     * The platform assigns the pods' Unix user and group ids, as OpenShift does from a range for each namespace. Such a
     * platform refuses pods that name an id themselves.
     */
    ASSIGNED
}
