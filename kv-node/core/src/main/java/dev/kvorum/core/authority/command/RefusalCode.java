package dev.kvorum.core.authority.command;

import java.util.Locale;

/**
 * Why the authority refused a command. Clients see the names in lower case and may rely on them, so they never change.
 * Stored by ordinal, so constants may only be appended.
 */
public enum RefusalCode {
    /** A field of the command is out of range or does not fit the others. */
    BAD_REQUEST,
    /** The Raft log does not contain the bootstrap document yet; ask again. */
    NOT_FOUNDED,
    /**
     * A command tries to found the cluster, which was already founded from another document. Also rejects the greeting
     * of a peer whose ring has the same epoch as this node's, but other content.
     */
    CLUSTER_CONFLICT,
    /** The node belongs to another cluster. */
    FOREIGN_CLUSTER,
    /**
     * The authority was recovered by force, and the node's state belongs to another generation. The node must get the
     * present state first.
     */
    FOREIGN_GENERATION,
    /** A node's build is too old for features that the cluster already uses, or that the command needs. */
    BUILD_TOO_OLD,
    /** There is no node with that id or name. */
    NODE_UNKNOWN,
    /** The node was taken out of the cluster for good. */
    NODE_RETIRED,
    /** The node still holds shards. */
    NODE_OWNS_SHARDS,
    /** The node cannot leave the cluster yet, because it is still a Raft voter. */
    NODE_VOTES,
    /** Another node has this name already. */
    NAME_TAKEN,
    /** The node was registered before with another name or in another zone. */
    PLACE_DIFFERS,
    /** The command names a volume other than the one that the node has registered. */
    VOLUME_UNKNOWN,
    /** A node tries to register with the cluster, but its volume is already registered for another node. */
    VOLUME_TAKEN,
    /** The node's volume was declared lost or has been replaced, so its content is no longer accepted. */
    VOLUME_LOST,
    /**
     * The node runs on an old copy of its volume: the cluster has already seen that volume with more starts or a higher
     * commit number.
     */
    OLD_COPY,
    /** Another process already acts as this node. */
    IDENTITY_TAKEN,
    /** Another operator has opened a session since, so the sender may change nothing any more. */
    SESSION_SUPERSEDED,
    /** The command carries a session number that was never given out. */
    SESSION_UNKNOWN,
    /** There is no bucket with that name. */
    BUCKET_UNKNOWN,
    /** There is a bucket with that name, but with other settings. */
    BUCKET_EXISTS,
    /** This setting of a bucket cannot be changed. */
    BUCKET_FIXED,
    /** The command was based on a state that has changed meanwhile. */
    STALE,
    /**
     * The command may be a retry of one that has taken effect, but stored answers no longer reach back far enough to
     * tell.
     */
    TOO_LATE,
    /** A ring change is running, and the command does not name it as the one to replace. */
    CHANGE_RUNNING,
    /** The password counts for another user. A password alone must find its user. */
    PASSWORD_TAKEN,
    /** Another user has this certificate name. */
    CERTIFICATE_NAME_TAKEN,
    /** The users would exceed their greatest number or size. */
    TOO_MANY_USERS,
    /** A volume was to be declared lost only if that is safe, and it is not. */
    NOT_SAFE,
    /** Too many backups, rehearsals and restores wait already. */
    TOO_MANY_JOBS;

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Whether the same command may be accepted later, so that it makes sense to send it again. */
    public boolean mayPass() {
        return this == NOT_FOUNDED || this == IDENTITY_TAKEN || this == STALE || this == FOREIGN_GENERATION;
    }
}
