package dev.kvorum.core.repair;

import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationMessage.HashAnswer;
import dev.kvorum.core.lane.ReplicationMessage.HashRequest;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.SlotRange;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Compares the hash trees of this node and another replica. It begins with the shards that both hold, and splits each
 * range that differs, down to single slots. Each level costs one round trip.
 */
final class Descent extends Exchange {

    private static final int FAN_OUT = 16;

    /** For each slot that differs: this node's hash XOR the other replica's. */
    final SortedMap<Integer, Long> found = new TreeMap<>();

    private List<SlotRange> ranges = List.of();
    private List<Long> theirs = List.of();

    Descent(LaneState here, NodeId peer) {
        super(here, peer);
    }

    void compare(List<SlotRange> next) {
        ranges = next;
        if (!isDone()) {
            here.send(peer, new HashRequest(nextQuestion(), ranges));
        }
    }

    void onAnswer(HashAnswer answer) {
        if (awaits(answer.id()) && answer.hashes().size() == ranges.size()) {
            theirs = answer.hashes();
            here.emit(new ReplicationEffect.ReadHashes(nextQuestion(), ranges));
        }
    }

    void onOwnHashes(List<Long> own) {
        List<SlotRange> deeper = new ArrayList<>();
        for (int i = 0; i < ranges.size(); i++) {
            SlotRange range = ranges.get(i);
            long xor = own.get(i) ^ theirs.get(i);
            if (xor != 0 && range.size() == 1) {
                found.put(range.first(), xor);
            } else if (xor != 0) {
                deeper.addAll(range.split(FAN_OUT));
            }
        }
        compare(deeper);
    }

    @Override
    boolean isDone() {
        return ranges.isEmpty();
    }
}
