package dev.kvorum.core.ring.change;

/** Whether acknowledged writes of a shard may be lost. Stored by ordinal, so constants may only be appended. */
public enum Loss {
    /**
     * No acknowledged write is lost: at least N−W+1 of the shard's N replicas are complete. Each acknowledged write
     * reached W replicas, so one of these still has it.
     */
    NONE,
    /**
     * Fewer than N−W+1 of the shard's N replicas are complete, so a write that W replicas acknowledged may be gone. The
     * shard serves no reads or writes until a person accepts that.
     */
    POSSIBLE,
    /**
     * A person has accepted that writes may be lost. The shard serves again, with the data of the replicas that remain.
     */
    ACCEPTED
}
