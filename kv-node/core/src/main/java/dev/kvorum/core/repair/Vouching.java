package dev.kvorum.core.repair;

import dev.kvorum.core.lane.ReplicationMessage.CopyHashRequest;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.SlotRange;

/**
 * Asks another replica whether it is still complete under this node's epoch. It answers a {@link Descent} under any
 * epoch, even after it has deleted the shard, and its empty slots would then agree with those that this node lacks.
 */
final class Vouching extends Exchange {
    Vouching(LaneState here, NodeId peer) {
        super(here, peer);
    }

    /** Only such a replica answers this request. The hash in the answer does not matter. */
    void ask(int shard) {
        SlotRange any = SlotRange.ofSlot(here.ring().firstSlot(shard));
        here.send(peer, new CopyHashRequest(nextQuestion(), here.entry(shard).epoch(), any));
    }

    @Override
    boolean isDone() {
        return !waits();
    }
}
