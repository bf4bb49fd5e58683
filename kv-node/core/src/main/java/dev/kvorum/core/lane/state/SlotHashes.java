package dev.kvorum.core.lane.state;

import dev.kvorum.core.lane.Lane;
import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationInput.HashesRead;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.ring.Slots;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.OptionalLong;

/**
 * The hash of each slot in which this lane is a complete replica. It is the leaf of the store's hash tree, plus the
 * changes of the objects that are still on their way to the disk. Two replicas with the same hash of a slot hold the
 * same objects in it.
 *
 * <p>Whenever the store's leaf may have changed in another way than by a successful write, the hash becomes unknown. It
 * is read again at the next tick at which no object of the slot is being written.
 */
public final class SlotHashes {

    private final LaneState here;
    private final Lane lane;
    private final long[] hashes = new long[Slots.COUNT];
    private final BitSet known = new BitSet();

    /** The slots whose hashes are unknown and should be read. */
    private final BitSet missing = new BitSet();

    /** The slots whose leaves the store is changing by itself, by the id of that work. */
    private final LongMap<SlotRange> suspended = new LongMap<>();

    private long readId;
    private List<SlotRange> asked = List.of();

    /** Those of the {@link #asked} slots that nothing has changed since, so that the answer is still true. */
    private final BitSet untouched = new BitSet();

    private BitSet kept = new BitSet();

    SlotHashes(LaneState here, Lane lane) {
        this.here = here;
        this.lane = lane;
    }

    public boolean isKnown(int slot) {
        return known.get(slot);
    }

    /** The hash of a slot that {@link #isKnown}. */
    public long of(int slot) {
        return hashes[slot];
    }

    /** Whether the slot is known to have this hash. */
    public boolean has(int slot, long hash) {
        return hashes[slot] == hash && known.get(slot);
    }

    /** The hash of these slots together; empty if one of them is unknown. */
    public OptionalLong of(SlotRange slots) {
        return known.nextClearBit(slots.first()) < slots.end()
                ? OptionalLong.empty()
                : OptionalLong.of(
                        Arrays.stream(hashes, slots.first(), slots.end()).reduce(0, (one, other) -> one ^ other));
    }

    void onStoring(int slot, long change) {
        hashes[slot] ^= change;
        untouched.clear(slot);
    }

    /** Only the store knows whether it shows the object whose write has failed. */
    void onStoreFailed(int slot) {
        forget(SlotRange.ofSlot(slot));
    }

    /** Makes the hashes of these slots unknown until {@link #resume} is called with this id. */
    public void suspend(long id, SlotRange slots) {
        suspended.put(id, slots);
        forget(slots);
    }

    /** Called when the store has finished or failed the work with this id. Other ids are ignored. */
    public void resume(long id) {
        suspended.remove(id);
    }

    private void forget(SlotRange slots) {
        known.clear(slots.first(), slots.end());
        untouched.clear(slots.first(), slots.end());
        missing.set(slots.first(), slots.end());
        missing.and(kept);
    }

    void onRingChanged() {
        kept = new BitSet();
        for (int shard = lane.number(); shard < here.ring().shards(); shard += lane.lanes()) {
            if (here.table().has(Feature.SLOT_AGREEMENT) && here.isComplete(shard)) {
                kept.set(here.ring().firstSlot(shard), here.ring().lastSlot(shard) + 1);
            }
        }
        known.and(kept);
        untouched.and(kept);
        missing.clear();
        missing.or(kept);
        missing.andNot(known);
    }

    /**
     * Asks the store for the hashes that are missing.
     *
     * @param storing the keys whose objects are being written. The store's leaf may or may not include such a write
     */
    void readMissing(Collection<Key> storing) {
        if (missing.isEmpty() || !asked.isEmpty()) {
            return;
        }
        untouched.or(missing);
        storing.forEach(key -> untouched.clear(key.slot()));
        suspended.inOrder().forEach(slots -> untouched.clear(slots.first(), slots.end()));
        asked = untouched.stream().mapToObj(SlotRange::ofSlot).toList();
        if (!asked.isEmpty()) {
            readId = here.nextId();
            here.emit(new ReplicationEffect.ReadHashes(readId, asked));
        }
    }

    public void onRead(HashesRead read) {
        if (read.id() != readId) {
            return;
        }
        for (int i = 0; i < asked.size(); i++) {
            hashes[asked.get(i).first()] = read.hashes().get(i);
        }
        known.or(untouched);
        missing.andNot(untouched);
        untouched.clear();
        asked = List.of();
    }
}
