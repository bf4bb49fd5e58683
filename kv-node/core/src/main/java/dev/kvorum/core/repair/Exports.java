package dev.kvorum.core.repair;

import dev.kvorum.core.lane.Standing;
import dev.kvorum.core.lane.StreamEffect;
import dev.kvorum.core.lane.StreamInput;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.ring.change.Row;
import java.util.TreeMap;

/**
 * Decides whether other nodes may pull a shard from this one as a stream. It checks before and after the read: by then
 * the shard may have moved away and been deleted, or replicas may have removed tombstones under a later epoch.
 */
final class Exports {

    private final LaneState here;
    private final TreeMap<Long, StreamInput.Asked> running = new TreeMap<>();

    Exports(LaneState here) {
        this.here = here;
    }

    void onAsked(StreamInput.Asked asked) {
        if (admits(asked)) {
            running.put(asked.id(), asked);
            here.emit(new StreamEffect.Export(asked.id()));
        } else {
            here.emit(new StreamEffect.Abandon(asked.id()));
        }
    }

    void onExported(long id) {
        StreamInput.Asked asked = running.remove(id);
        if (asked != null && admits(asked)) {
            here.emit(new StreamEffect.Confirm(id, here.horizons.ms(shardOf(asked))));
        } else {
            here.emit(new StreamEffect.Abandon(id));
        }
    }

    void onFailed(long id) {
        running.remove(id);
    }

    private boolean admits(StreamInput.Asked asked) {
        if (!here.hasRing() || !here.serves()) {
            return false;
        }
        int shard = shardOf(asked);
        Row row = here.table().row(shard);
        // The target of a move reads no other replica, so this one must not lack unsynced writes.
        boolean mayLackWrites = here.standing() == Standing.MERGING && row.predecessorOf(asked.target()) != null;
        return here.lane.owns(shard)
                && asked.slots().equals(SlotRange.of(here.ring(), shard))
                && asked.epoch() == row.epoch()
                && here.isComplete(shard)
                && !mayLackWrites;
    }

    private int shardOf(StreamInput.Asked asked) {
        return here.ring().shardOf(asked.slots().first());
    }
}
