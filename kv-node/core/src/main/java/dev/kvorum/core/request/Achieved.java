package dev.kvorum.core.request;

import dev.kvorum.core.ring.Durability;

/**
 * What a request achieved. The client is told this with the answer.
 *
 * @param replicas how many replicas answered the read or hold the write
 * @param zones in how many zones these replicas are
 * @param epoch the epoch of the shard under which they were counted
 * @param repair whether the replicas that were asked agree by now
 */
public record Achieved(int replicas, int zones, Durability durability, long epoch, Repair repair) {

    /**
     * Whether the replicas that a read found in different states were brought to the same state before the client was
     * answered.
     */
    public enum Repair {
        /** The replicas agreed, or they do now. */
        NONE_NEEDED,
        /** A replica has not confirmed the merged state. A later read of the key repairs it. */
        PENDING,
        /** A sloppy write: some of the nodes that were counted keep it as a hint for a replica that is away. */
        HINTED
    }
}
