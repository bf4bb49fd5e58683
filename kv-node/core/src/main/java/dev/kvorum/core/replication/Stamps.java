package dev.kvorum.core.replication;

import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.version.Hlc;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;

/**
 * The two timestamps that a new write can get. Of several siblings, a plain read returns the one with the highest
 * timestamp.
 *
 * <p>A home that is cut off may store increments that nobody acknowledges. If these counted as newer than those of its
 * successor, the counter would go back when the two nodes meet again. So an increment raises the value's timestamp only
 * by one. The successor's first write raises it by more than all unacknowledged increments together can, and so wins
 * whatever the clocks say.
 *
 * <p>If a wrong clock has left the key or the shard's horizon far ahead, both timestamps get a lead ({@link
 * Hlc#leadMs}). The lead orders the writes of this key, and touches neither the lane's clock nor expiry.
 *
 * @param now for a write that replaces the value: the time of the cluster's clock
 * @param derived for an increment, an append or a new expiry: the timestamp after that of the present value. If the
 *     home first read other replicas, the timestamp is no earlier than the start of that read, so as to beat older
 *     writes that it missed
 */
record Stamps(long now, long derived) {
    /**
     * The margin that a home adds to the present value's timestamp to get that of a new write, if a former home wrote
     * the value. That home may have stored further, unacknowledged increments, each raising the timestamp by one, and
     * the new write must win over them. The margin exceeds the number of writes that can be in progress. Timestamps
     * count 65,536 to the millisecond, so it adds only a quarter of a millisecond.
     */
    private static final int LEAP = 1 << 14;

    static Stamps of(LaneState here, WriteOperation write) {
        long least = Math.max(write.request.contextHlc(), here.horizons.leastHlc(write.shard));
        long after = Math.max(least, lastOf(write.base, here));
        long leadMs = Hlc.leadMs(here.wallMs(), Hlc.millis(after));
        long now = Math.max(Hlc.plus(here.nextHlc(after), leadMs), after + 1);
        long asked = write.askedHlc == 0 ? 0 : Hlc.plus(write.askedHlc, leadMs);
        boolean isExclusive =
                here.table().row(write.shard).isExclusive(write.levels().write());
        return new Stamps(now, isExclusive ? Math.max(asked, after + 1) : now);
    }

    /** Whether this home has stamped the value since its last take-over, and since the horizon. */
    static boolean isCurrent(LaneState here, WriteOperation write, Sibling value) {
        return here.isOwn(value.dot()) && value.hlc() >= Math.max(write.askedHlc, here.horizons.leastHlc(write.shard));
    }

    private static long lastOf(KvObject object, LaneState here) {
        Sibling last = object.latest();
        return last == null ? 0 : last.hlc() + (here.isOwn(last.dot()) ? 0 : LEAP);
    }
}
