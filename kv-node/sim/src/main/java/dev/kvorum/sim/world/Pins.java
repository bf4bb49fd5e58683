package dev.kvorum.sim.world;

import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationInput;
import dev.kvorum.core.lane.cut.CutOrder;
import dev.kvorum.core.lane.cut.CutResult;
import dev.kvorum.core.ring.Key;
import dev.kvorum.sim.engine.Violation;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/** The cuts of one simulated event loop. A snapshot is taken a while after the lane has asked for it. */
public final class Pins {
    /** Hears how a cut has ended, unless the process ends first. */
    public interface Asker {
        void onCut(CutResult result, SortedMap<Key, byte[]> snapshot);

        /** A part of a joint cut waits for the others. */
        default void onWaits() {}
    }

    private record Asked(Asker asker, int shard, long pinUs, SortedMap<Key, byte[]> snapshot) {}

    private final Node node;
    private final Loop loop;
    private final TreeMap<Long, Asked> cuts = new TreeMap<>();

    Pins(Node node, Loop loop) {
        this.node = node;
        this.loop = loop;
    }

    /** Passes the order to its lane. The snapshot will take {@code pinUs}. */
    public static void ask(Node node, long id, CutOrder order, long pinUs, Asker asker) {
        node.later(node.handUs(), () -> {
            Pins pins = node.loop(0).ofShard(order.shard()).pins;
            pins.cuts.put(id, new Asked(asker, order.shard(), pinUs, new TreeMap<>(Key.STORE_ORDER)));
            pins.loop.step(new ReplicationInput.CutAsked(id, order));
        });
    }

    /** Passes an input for a cut to its lane. */
    public static void tell(Node node, ReplicationInput.OfCut input) {
        node.later(node.handUs(), () -> node.loop(0).ofShard(input.shard()).step(input));
    }

    void perform(ReplicationEffect.OfCut effect) {
        node.world().tell(node, () -> "-> " + effect);
        switch (effect) {
            case ReplicationEffect.Pin pin -> pin(pin, Objects.requireNonNull(cuts.get(pin.id())));
            case ReplicationEffect.CutWaits(long id) ->
                node.later(node.handUs(), Objects.requireNonNull(cuts.get(id)).asker::onWaits);
            case ReplicationEffect.CutEnded(long id, CutResult result) -> {
                Asked asked = Objects.requireNonNull(cuts.remove(id), "a cut ends twice");
                if (result instanceof CutResult.Taken && !node.decided().isComplete(asked.shard, node.id())) {
                    throw new Violation("rows: " + node + " cuts shard " + asked.shard + " while it is incomplete");
                }
                node.later(node.handUs(), () -> asked.asker.onCut(result, asked.snapshot));
            }
        }
    }

    private void pin(ReplicationEffect.Pin pin, Asked asked) {
        node.later(asked.pinUs, () -> {
            asked.snapshot.putAll(node.disk().visible().of(pin.slots()));
            node.later(node.handUs(), () -> loop.step(new ReplicationInput.Pinned(pin.id(), pin.shard())));
        });
    }
}
