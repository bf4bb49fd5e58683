package dev.kvorum.core.replication;

import dev.kvorum.core.shard.MachineContext;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;

/**
 * The two timestamps that a new write can get. Clients without contexts see the sibling with the highest timestamp.
 *
 * <p>A home (write coordinator) that is cut off may store increments that nobody acknowledges. If these counted as
 * newer than those of the next home, the counter would go back when the two nodes meet again. So a write that is
 * derived from the present value gets the lowest possible timestamp. The next home adds a margin that exceeds any run
 * of such writes, whatever its clock says.
 *
 * @param now for a write that replaces the value: the time of the cluster's clock
 * @param derived for an increment, an append or a new expiry: the timestamp after that of the present value. If the
 *     home has just read other replicas, it is at least the time at which it asked them
 */
record Stamps(long now, long derived) {
    /**
     * The margin that a home adds to a timestamp of another writer, to outrank that writer's unacknowledged increments.
     * It exceeds the number of writes that a lane (group of shards) has in progress, and equals a quarter of a
     * millisecond.
     */
    private static final int LEAP = 1 << 14;

    static Stamps of(MachineContext here, WriteOperation write) {
        long least = Math.max(write.request.contextHlc(), here.horizons.leastHlc(write.shard));
        long after = Math.max(least, lastOf(write.base, here));
        long now = here.nextHlc(after);
        boolean isExclusive =
                here.table().row(write.shard).isExclusive(write.levels().write());
        return new Stamps(now, isExclusive ? Math.max(write.askedHlc, after + 1) : now);
    }

    private static long lastOf(KvObject object, MachineContext here) {
        Sibling last = object.latest();
        return last == null ? 0 : last.hlc() + (here.isOwn(last.dot()) ? 0 : LEAP);
    }
}
