package dev.kvorum.server.node;

import dev.kvorum.core.lane.ShardOutlook;
import dev.kvorum.core.node.Lanes;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.Ring;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Which node is the home (write coordinator) of each shard, and how many of its replicas are alive, as seen by the
 * event loop that serves the shard. For any thread, which may see slightly old values.
 */
record Outlooks(List<Loop> loops, Lanes lanes) {

    NodeId home(int shard, Ring ring) {
        ShardOutlook outlook = of(shard);
        NodeId home = outlook == null ? null : outlook.home(shard);
        return home != null ? home : ring.entry(shard).replicas().getFirst();
    }

    /**
     * Counts none while a loop catches up after a pause. Otherwise the node would tell a waiting client that it serves,
     * and then refuse the client's retry, which it cannot tell from the requests that waited through the pause.
     */
    int liveReplicas(int shard) {
        ShardOutlook outlook = of(shard);
        return outlook == null || loops.stream().anyMatch(Loop::isCatchingUp) ? 0 : outlook.liveReplicas(shard);
    }

    /** Whether none of this node's data loops has paused for long recently. */
    boolean areSteady() {
        return loops.stream().allMatch(Loop::isSteady);
    }

    private @Nullable ShardOutlook of(int shard) {
        return loops.get(lanes.loopOf(lanes.of(shard))).outlook(lanes.of(shard));
    }
}
