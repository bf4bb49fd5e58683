package dev.kvorum.core.handoff;

import dev.kvorum.core.lane.state.LongMap;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * Writes whose clients have their answers, but which some replica has not acknowledged yet. They wait here briefly for
 * that acknowledgement, or for another node to confirm a hint, before this node stores a hint itself.
 */
final class LateWrites {
    /** While the keys take more, the oldest writes get their hints without waiting any longer. */
    private static final int MAX_KEY_BYTES = 1 << 20;

    private record Late(long id, Key key, List<NodeId> missing, long untilMs) {}

    private final LongMap<Late> byId = new LongMap<>();
    private final ArrayDeque<Late> inOrder = new ArrayDeque<>();
    private long keyBytes;

    boolean isEmpty() {
        return byId.size() == 0;
    }

    void await(long id, Key key, List<NodeId> missing, long untilMs) {
        Late late = new Late(id, key, missing, untilMs);
        byId.put(id, late);
        inOrder.add(late);
        keyBytes += key.bytes().length;
    }

    void onServed(NodeId replica, long id) {
        Late late = byId.get(id);
        if (late != null && late.missing.remove(replica) && late.missing.isEmpty()) {
            byId.remove(id);
        }
    }

    /**
     * Reports each replica whose acknowledgement of a write is overdue. Fully acknowledged writes leave the queue
     * before their deadline; otherwise the garbage collector would have to copy a record for every recent write.
     */
    void onTick(long nowMs, BiConsumer<NodeId, Key> missed) {
        while (!inOrder.isEmpty()
                && (inOrder.element().missing.isEmpty()
                        || inOrder.element().untilMs <= nowMs
                        || keyBytes > MAX_KEY_BYTES)) {
            Late late = inOrder.remove();
            keyBytes -= late.key.bytes().length;
            byId.remove(late.id);
            for (NodeId replica : late.missing) {
                missed.accept(replica, late.key);
            }
        }
    }
}
