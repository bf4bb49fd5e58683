package dev.kvorum.core.repair;

import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationInput.Rehashed;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.lane.state.Throttle;
import dev.kvorum.core.ring.SlotRange;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/** Makes the store recompute leaves of its hash tree from the stored objects, a few slots at a time. */
final class Rehashes {

    /**
     * About this many bytes of objects are read at a time to recompute hashes. How many slots that covers is estimated
     * from the previous read.
     */
    private static final int PIECE_BYTES = 1 << 20;

    private static final int MAX_SLOTS = 64;
    private static final int RETRY_MS = 500;

    private record Piece(long id, SlotRange slots, long begunMs) {}

    private final LaneState here;
    private final Throttle throttle;
    private final BitSet wanted = new BitSet();
    private @Nullable Piece piece;
    private int slotsAtOnce = 1;
    private long notBeforeMs = Long.MIN_VALUE;

    Rehashes(LaneState here, Throttle throttle) {
        this.here = here;
        this.throttle = throttle;
    }

    int slotsLeft() {
        return wanted.cardinality() + (piece == null ? 0 : piece.slots.size());
    }

    /** Whether the hash of this slot is yet to be recomputed, and so may be wrong. */
    boolean has(int slot) {
        return wanted.get(slot) || (piece != null && piece.slots.contains(slot));
    }

    void add(SlotRange slots) {
        wanted.set(slots.first(), slots.end());
    }

    void onTick() {
        if (piece != null || wanted.isEmpty() || here.nowMs() < notBeforeMs || !throttle.isOpen(here.nowMs())) {
            return;
        }
        int first = wanted.nextSetBit(0);
        SlotRange slots = new SlotRange(first, Math.min(first + slotsAtOnce, wanted.nextClearBit(first)));
        wanted.clear(slots.first(), slots.end());
        piece = new Piece(here.nextId(), slots, here.nowMs());
        here.hashes.suspend(piece.id, slots);
        here.emit(new ReplicationEffect.Rehash(piece.id, slots));
    }

    void onDone(Rehashed done) {
        if (piece != null && piece.id == done.id()) {
            here.hashes.resume(piece.id);
            throttle.spend(done.readBytes(), piece.begunMs, here.nowMs());
            long fitting = (long) piece.slots.size() * PIECE_BYTES / Math.max(1, done.readBytes());
            slotsAtOnce = Math.clamp(fitting, 1, MAX_SLOTS);
            piece = null;
        }
    }

    void onFailed(long id) {
        if (piece != null && piece.id == id) {
            here.hashes.resume(piece.id);
            add(piece.slots);
            notBeforeMs = here.nowMs() + RETRY_MS;
            piece = null;
        }
    }
}
