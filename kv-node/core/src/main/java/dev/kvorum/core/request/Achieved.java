package dev.kvorum.core.request;

import dev.kvorum.core.ring.Durability;
import org.jspecify.annotations.Nullable;

/**
 * How many replicas, in how many zones, took part in a successful request. The client is told this with the answer.
 *
 * @param replicas how many replicas answered the read or hold the write
 * @param zones in how many zones these replicas are
 * @param epoch the epoch of the shard under which they were counted
 * @param repair whether the replicas that were asked agree by now
 * @param explanation null unless the request asked for one
 */
public record Achieved(
        int replicas,
        int zones,
        Durability durability,
        long epoch,
        Repair repair,
        @Nullable Explanation explanation) {

    /** Stands in a reply until the replicas have been counted. */
    public static final Achieved NOTHING = new Achieved(0, 0, Durability.FSYNC, 0, Repair.NONE_NEEDED);

    public Achieved(int replicas, int zones, Durability durability, long epoch, Repair repair) {
        this(replicas, zones, durability, epoch, repair, null);
    }

    Achieved explainedBy(Explanation given) {
        return new Achieved(replicas, zones, durability, epoch, repair, given);
    }

    /**
     * Whether the replicas that a read found in different states were brought to the same state before the client was
     * answered.
     */
    public enum Repair {
        /**
         * No repair remains to be done. The replicas that made up the quorum hold the same state, either from the start
         * or because read repair has finished.
         */
        NONE_NEEDED,
        /**
         * Read repair did not reach enough replicas before the client was answered. A later read of the key repairs it.
         */
        PENDING,
        /** The write was sloppy: some of the counted nodes only keep it as a hint for an unreachable replica. */
        HINTED
    }
}
