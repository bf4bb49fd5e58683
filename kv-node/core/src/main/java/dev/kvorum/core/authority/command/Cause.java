package dev.kvorum.core.authority.command;

/**
 * Why a node's volume was declared lost. A timeout alone is no reason, because a node that cannot be reached may still
 * have its data. Stored by ordinal, so constants may only be appended.
 */
public enum Cause {
    /** The volume is known to be gone, for example because its Kubernetes volume claim was deleted. */
    VOLUME_GONE,
    /** A person declared the volume lost. */
    PERSON,
    /**
     * The node is to be replaced, but only if the other replicas hold all data: the authority refuses otherwise. Needs
     * feature level 10.
     */
    IF_SAFE
}
