package dev.kvorum.core.lane.cut;

import dev.kvorum.core.ring.SlotRange;

/**
 * Asks for a cut of a shard. Its numbers come from a state of the authority that already has the backup, because the
 * lane's own ring may be older.
 *
 * @param slots all slots of the shard
 * @param epoch the shard's epoch; the lane needs this one or a later one
 * @param weakestWrite the smallest write quorum that any bucket ever had
 * @param least {@link Extent#PARTIAL} to make do with the replicas that answer, if they are too few
 * @param closedMs for how long the shard may stay closed, if this is a part of a joint cut; otherwise 0
 * @param isBase whether the change log will be replayed on top of the backup
 */
public record CutOrder(
        int shard, SlotRange slots, long epoch, int weakestWrite, Extent least, int closedMs, boolean isBase) {

    public CutOrder(int shard, SlotRange slots, long epoch, int weakestWrite, Extent least, int closedMs) {
        this(shard, slots, epoch, weakestWrite, least, closedMs, false);
    }

    /** A cut that waits for no other. */
    public CutOrder(int shard, SlotRange slots, long epoch, int weakestWrite, Extent least) {
        this(shard, slots, epoch, weakestWrite, least, 0);
    }

    public boolean isJoint() {
        return closedMs > 0;
    }

    /** What a cut is sure to hold. */
    public enum Extent {
        WHOLE,
        /** Acknowledged writes may be missing, and so may parts of a transaction. */
        PARTIAL
    }
}
