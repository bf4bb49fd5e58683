package dev.kvorum.server.data;

import dev.kvorum.core.lane.ReplicationInput;
import dev.kvorum.core.lane.cut.CutOrder;
import dev.kvorum.core.lane.cut.CutResult;
import dev.kvorum.core.node.lane.Lanes;
import dev.kvorum.storage.transfer.SlotExport;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Gets a backup or an export its cuts from the lanes of this node. For any thread. */
public record Cuts(List<Loop> loops, Lanes lanes) {

    /**
     * What has come of an order.
     *
     * @param export the snapshot if the cut was taken, which the receiver must close
     */
    public record Cut(CutResult result, @Nullable SlotExport export) {}

    /**
     * A cut that a lane was asked for.
     *
     * @param onWaits runs on an event loop whenever a part of a joint cut waits
     * @param end completes on an event loop, unless the node stops first
     */
    public record Asked(long id, CutOrder order, Runnable onWaits, CompletableFuture<Cut> end) {}

    /** No other cut of this process may have the id. */
    public Asked take(long id, CutOrder order, Runnable onWaits) {
        var asked = new Asked(id, order, onWaits, new CompletableFuture<>());
        onLoop(asked, loop -> loop.store().pins.ask(asked));
        return asked;
    }

    public void resume(Asked cut) {
        var input = new ReplicationInput.CutResumed(cut.id(), cut.order().shard());
        onLoop(cut, loop -> loop.take(input));
    }

    /** The cut may still end with a snapshot. */
    public void drop(Asked cut) {
        var input = new ReplicationInput.CutDropped(cut.id(), cut.order().shard());
        onLoop(cut, loop -> loop.take(input));
    }

    private void onLoop(Asked cut, Consumer<Loop> work) {
        Loop loop = loops.get(lanes.loopOf(lanes.of(cut.order().shard())));
        loop.context().runOnContext(here -> {
            if (loop.machines().isEmpty()) {
                cut.end().complete(new Cut(CutResult.Refused.INTERRUPTED, null));
            } else {
                work.accept(loop);
            }
        });
    }
}
