package dev.kvorum.server.data;

import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationInput;
import dev.kvorum.core.lane.cut.CutResult;
import dev.kvorum.server.thread.Workers;
import dev.kvorum.storage.NodeStorage;
import dev.kvorum.storage.transfer.SlotExport;
import io.vertx.core.Vertx;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Keeps the snapshots of one event loop's cuts until their lanes have confirmed or refused them. */
final class Pins {
    private final Vertx vertx;
    private final NodeStorage storage;
    private final Loop loop;
    private final Map<Long, Cuts.Asked> askers = new HashMap<>();
    private final Map<Long, SlotExport> pinned = new HashMap<>();

    Pins(Vertx vertx, NodeStorage storage, Loop loop) {
        this.vertx = vertx;
        this.storage = storage;
        this.loop = loop;
    }

    void ask(Cuts.Asked asked) {
        askers.put(asked.id(), asked);
        loop.take(new ReplicationInput.CutAsked(asked.id(), asked.order()));
    }

    void perform(ReplicationEffect.OfCut effect) {
        switch (effect) {
            // If this fails, the lane gives the cut up at its deadline.
            case ReplicationEffect.Pin pin ->
                Workers.call(vertx, () -> storage.transfers().export(pin.slots()))
                        .onSuccess(export -> onPinned(pin, export));
            case ReplicationEffect.CutWaits(long id) ->
                Objects.requireNonNull(askers.get(id)).onWaits().run();
            case ReplicationEffect.CutEnded(long id, CutResult result) -> end(id, result);
        }
    }

    private void onPinned(ReplicationEffect.Pin pin, SlotExport export) {
        if (askers.containsKey(pin.id())) {
            pinned.put(pin.id(), export);
            loop.take(new ReplicationInput.Pinned(pin.id(), pin.shard()));
        } else {
            release(export);
        }
    }

    private void end(long id, CutResult result) {
        SlotExport export = pinned.remove(id);
        boolean isTaken = result instanceof CutResult.Taken;
        var cut = new Cuts.Cut(result, isTaken ? export : null);
        if (!Objects.requireNonNull(askers.remove(id)).end().complete(cut) || !isTaken) {
            release(export);
        }
    }

    /** Closing may delete table files, so it does not run on the event loop. */
    private void release(@Nullable SlotExport export) {
        if (export != null) {
            Workers.run(vertx, export::close);
        }
    }
}
