package dev.kvorum.core.authority;

import java.util.Locale;

/**
 * Why the authority (the cluster's Raft group) refused a command. Clients may rely on the words, so they never change.
 * Stored by ordinal, so constants may only be appended.
 */
public enum RefusalCode {
    /** A field of the command is out of range or does not fit the others. */
    BAD_REQUEST,
    /** The cluster is not founded yet, because the log has no bootstrap document; ask again. */
    NOT_FOUNDED,
    /** Another bootstrap document founded this cluster. */
    CLUSTER_CONFLICT,
    /** The node belongs to another cluster. */
    FOREIGN_CLUSTER,
    /**
     * The node has a state from before or after a recovery of this cluster by force; it adopts the present state first.
     */
    FOREIGN_GENERATION,
    /** This cluster already uses features that the node's build does not know. */
    BUILD_TOO_OLD,
    /** There is no node with that id or name. */
    NODE_UNKNOWN,
    /** The node was taken out of the cluster for good. */
    NODE_RETIRED,
    /** The node still holds shards. */
    NODE_OWNS_SHARDS,
    /** The node still votes in the authority's log. */
    NODE_VOTES,
    /** Another node has this name already. */
    NAME_TAKEN,
    /** The node was registered before with another name or in another zone. */
    PLACE_DIFFERS,
    /** The volume is not the registered one of the node. */
    VOLUME_UNKNOWN,
    /** The volume belongs to another node. */
    VOLUME_TAKEN,
    /** The volume was declared lost or replaced; its content does not count any more. */
    VOLUME_LOST,
    /** The volume is an older copy: a later start of it is registered, or it had synced more before. */
    OLD_COPY,
    /** Another process already acts as this node. */
    IDENTITY_TAKEN,
    /** Another operator has opened a later session. */
    SESSION_SUPERSEDED,
    /** The session number in the command was never given out. */
    SESSION_UNKNOWN,
    /** There is no bucket with that name. */
    BUCKET_UNKNOWN,
    /** There is a bucket with that name, but with other settings. */
    BUCKET_EXISTS,
    /** This setting of a bucket cannot be changed. */
    BUCKET_FIXED,
    /** The command was based on a state that has changed meanwhile. */
    STALE,
    /** An earlier copy of the command may have taken effect, but its answer is no longer remembered. */
    TOO_LATE,
    /** A ring change is running, and the command does not supersede it. */
    CHANGE_RUNNING;

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Whether the same command may be accepted later, so that it makes sense to send it again. */
    boolean mayPass() {
        return this == NOT_FOUNDED || this == IDENTITY_TAKEN || this == STALE || this == FOREIGN_GENERATION;
    }
}
