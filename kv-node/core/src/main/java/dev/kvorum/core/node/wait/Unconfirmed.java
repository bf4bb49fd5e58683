package dev.kvorum.core.node.wait;

import dev.kvorum.core.ring.Ring;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.ring.Slots;
import java.util.ArrayList;
import java.util.List;

/** A connection's writes since all replicas have last confirmed them, for either {@code WAIT} or {@code WAITAOF}. */
final class Unconfirmed {

    static final long NEVER = Long.MAX_VALUE;

    private static final int ALL = Integer.MAX_VALUE;
    private static final int SLOTS_OF_BIT = Slots.COUNT / Long.SIZE;

    /** The fewest replicas that have acknowledged one of the writes. */
    int acknowledged = ALL;

    /** When the first write was sent that no majority has synced. */
    long weakSinceMs = NEVER;

    /** The most replicas that can ever be claimed, because nobody can count those of some write. */
    int limit = ALL;

    private boolean hasReportedLimit;

    // The slots of the writes, or once these are confirmed, those whose live replicas count.
    private long parts = -1;
    private int first;
    private int last = Slots.COUNT - 1;

    void add(int firstSlot, int lastSlot, int replicas, long weakMs) {
        if (acknowledged == ALL) {
            parts = 0;
            first = firstSlot;
            last = lastSlot;
        }
        // A pooled connection would otherwise never be believed again.
        limit = hasReportedLimit ? ALL : limit;
        hasReportedLimit = false;
        parts |= bits(firstSlot, lastSlot);
        first = Math.min(first, firstSlot);
        last = Math.max(last, lastSlot);
        acknowledged = Math.min(acknowledged, replicas);
        weakSinceMs = Math.min(weakSinceMs, weakMs);
    }

    private static long bits(int firstSlot, int lastSlot) {
        return (-1L << (firstSlot / SLOTS_OF_BIT)) & (-1L >>> (Long.SIZE - 1 - lastSlot / SLOTS_OF_BIT));
    }

    void limitTo(int replicas) {
        limit = Math.min(limit, replicas);
        hasReportedLimit = false;
    }

    /** The client has been told a count. */
    void onReported() {
        hasReportedLimit = true;
    }

    /** Nothing more is to be learned of the writes so far. */
    void forget() {
        acknowledged = ALL;
        weakSinceMs = NEVER;
    }

    /** Ranges that each lie in one shard, and together hold all the writes. */
    List<SlotRange> ranges(Ring ring) {
        List<SlotRange> ranges = new ArrayList<>();
        for (int from = first; from <= last; ) {
            int to = Math.min(last, ring.lastSlot(ring.shardOf(from)));
            if ((parts & bits(from, to)) != 0) {
                ranges.add(new SlotRange(from, to + 1));
            }
            from = to + 1;
        }
        return ranges;
    }
}
