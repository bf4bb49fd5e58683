package dev.kvorum.core.replication;

import dev.kvorum.core.lane.state.LongMap;
import dev.kvorum.core.ring.SlotRange;
import java.util.BitSet;

/**
 * The slots in which a home may overwrite any key without first reading other replicas. Since the last take-over, those
 * replicas have had the same hash of the slot as the home, so reading them would have shown nothing new.
 */
final class SlotsReadSinceTakeOver {

    /**
     * The slots of one shard that a certain number of other replicas have agreed on.
     *
     * @param askedHlc {@link WriteOperation#askedHlc} of the first of these reads
     */
    private record Agreed(long takeOver, long askedHlc, BitSet slots) {}

    private final LongMap<Agreed> agreed = new LongMap<>();

    /** Since when the write's slot counts as read from so many other replicas, as a timestamp; 0 if it does not. */
    long askedHlc(WriteOperation write, int others) {
        Agreed found = agreed.get(place(write.shard, others));
        int slot = write.key().slot();
        return found != null
                        && found.takeOver() == write.takeOver
                        && found.slots().get(slot)
                ? found.askedHlc()
                : 0;
    }

    /** Notes that so many other replicas have agreed on these slots, in the read that preceded the write. */
    void add(WriteOperation write, int others, SlotRange slots) {
        Agreed found = agreed.get(place(write.shard, others));
        if (found == null || found.takeOver() != write.takeOver) {
            found = new Agreed(write.takeOver, write.askedHlc, new BitSet());
            agreed.put(place(write.shard, others), found);
        }
        found.slots().set(slots.first(), slots.end());
    }

    /** Buckets with a lower W need more replicas, so each number has its own slots. */
    private static long place(int shard, int others) {
        return (long) others << Integer.SIZE | shard;
    }
}
