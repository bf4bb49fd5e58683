package dev.kvorum.core.repair;

import dev.kvorum.core.lane.Leading;
import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationInput.CutAsked;
import dev.kvorum.core.lane.cut.CutOrder;
import dev.kvorum.core.lane.cut.CutResult.Refused;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.lane.state.LocalObjects;
import dev.kvorum.core.ring.SlotRange;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The cuts that one lane is taking, at most one of each shard. That of an export never displaces another. */
final class Cuts {
    private final LaneState here;
    private final LocalObjects objects;
    private final Leading leading;
    private final TreeMap<Integer, Cut> byShard = new TreeMap<>();

    Cuts(LaneState here, LocalObjects objects, Leading leading) {
        this.here = here;
        this.objects = objects;
        this.leading = leading;
    }

    void onAsked(CutAsked asked) {
        CutOrder order = asked.order();
        Cut former = byShard.get(order.shard());
        if (order.isExport() && former != null && !former.hasEnded()) {
            here.emit(new ReplicationEffect.CutEnded(asked.id(), Refused.INTERRUPTED));
            return;
        }
        interrupt(order.shard());
        if (!here.serves() || !knows(order)) {
            here.emit(new ReplicationEffect.CutEnded(asked.id(), Refused.INTERRUPTED));
        } else if (!isSource(order.shard())) {
            here.emit(new ReplicationEffect.CutEnded(asked.id(), Refused.NOT_SOURCE));
        } else {
            Cut cut = new Cut(here, leading, asked, new CatchUp(here, objects, order));
            byShard.put(order.shard(), cut);
            cut.begin();
            cut.goOn();
        }
    }

    private boolean knows(CutOrder order) {
        return here.hasRing()
                && here.table().hasShard(order.shard())
                && here.entry(order.shard()).epoch() >= order.epoch()
                && order.slots().equals(SlotRange.of(here.ring(), order.shard()));
    }

    private boolean isSource(int shard) {
        return here.table().hasLeaderBucket() ? here.self.equals(here.home(shard)) : here.isRead(shard);
    }

    /** Passes an input to each catch-up, which ignores the ids of others. */
    void tell(Consumer<CatchUp> input) {
        if (byShard.isEmpty()) {
            return;
        }
        byShard.values().removeIf(Cut::hasEnded);
        for (Cut cut : List.copyOf(byShard.values())) {
            input.accept(cut.catchUp);
            cut.goOn();
        }
    }

    /** Passes an input to one cut, unless that has ended. */
    void tell(long id, int shard, Consumer<Cut> input) {
        Cut cut = byShard.get(shard);
        if (cut != null && cut.id == id && !cut.hasEnded()) {
            input.accept(cut);
        }
    }

    /** Called when the shard's row changes: it may move away, and be deleted before the snapshot is taken. */
    void interrupt(int shard) {
        Cut cut = byShard.remove(shard);
        if (cut != null) {
            cut.end(Refused.INTERRUPTED);
        }
    }
}
