package dev.kvorum.server.data;

import dev.kvorum.core.lane.cut.CutOrder;
import dev.kvorum.core.lane.cut.CutResult;
import dev.kvorum.core.node.lane.Lanes;
import dev.kvorum.storage.transfer.SlotExport;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Gets a backup its cuts from the lanes of this node. For any thread. */
public record Cuts(List<Loop> loops, Lanes lanes) {

    /**
     * What has come of an order.
     *
     * @param export the snapshot if the cut was taken, which the receiver must close
     */
    public record Cut(CutResult result, @Nullable SlotExport export) {}

    /** Completes on an event loop, unless the node stops first. */
    public CompletableFuture<Cut> take(CutOrder order) {
        CompletableFuture<Cut> cut = new CompletableFuture<>();
        Loop loop = loops.get(lanes.loopOf(lanes.of(order.shard())));
        loop.context().runOnContext(here -> {
            if (loop.machines().isEmpty()) {
                cut.complete(new Cut(CutResult.Refused.INTERRUPTED, null));
            } else {
                loop.store().pins.ask(order, cut);
            }
        });
        return cut;
    }
}
