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
 * @param exported the number of the bucket that a client exports, or {@link #BACKUP}
 */
public record CutOrder(
        int shard,
        SlotRange slots,
        long epoch,
        int weakestWrite,
        Extent least,
        int closedMs,
        boolean isBase,
        int exported) {

    public static final int BACKUP = -1;

    public CutOrder(
            int shard, SlotRange slots, long epoch, int weakestWrite, Extent least, int closedMs, boolean isBase) {
        this(shard, slots, epoch, weakestWrite, least, closedMs, isBase, BACKUP);
    }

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

    public boolean isExport() {
        return exported != BACKUP;
    }

    /** What a cut is sure to hold. */
    public enum Extent {
        WHOLE,
        /** Acknowledged writes may be missing, and so may parts of a transaction. */
        PARTIAL
    }
}
