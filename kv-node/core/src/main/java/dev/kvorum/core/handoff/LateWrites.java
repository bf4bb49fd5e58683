package dev.kvorum.core.handoff;

import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.shard.LongMap;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.BiConsumer;

/** Writes whose clients have their answers, while some live replica has not acknowledged them yet. */
final class LateWrites {
    private record Late(long id, Key key, List<NodeId> missing, long untilMs) {}

    private final LongMap<Late> byId = new LongMap<>();
    private final ArrayDeque<Late> inOrder = new ArrayDeque<>();

    boolean isEmpty() {
        return byId.size() == 0;
    }

    void await(long id, Key key, List<NodeId> missing, long untilMs) {
        Late late = new Late(id, key, missing, untilMs);
        byId.put(id, late);
        inOrder.add(late);
    }

    void onServed(NodeId replica, long id) {
        Late late = byId.get(id);
        if (late != null && late.missing.remove(replica) && late.missing.isEmpty()) {
            byId.remove(id);
        }
    }

    /**
     * Lets go of acknowledged writes before their time. There is one for each write, and the collector would copy them
     * all.
     */
    void onTick(long nowMs, BiConsumer<NodeId, Key> missed) {
        while (!inOrder.isEmpty() && (inOrder.element().missing.isEmpty() || inOrder.element().untilMs <= nowMs)) {
            Late late = inOrder.remove();
            byId.remove(late.id);
            for (NodeId replica : late.missing) {
                missed.accept(replica, late.key);
            }
        }
    }
}
