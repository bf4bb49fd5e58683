package dev.kvorum.core.repair;

import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationMessage.CopyHashAnswer;
import dev.kvorum.core.lane.ReplicationMessage.CopyHashRequest;
import dev.kvorum.core.lane.cut.CutOrder;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.shard.LaneState;
import java.util.BitSet;
import java.util.List;

/**
 * Finds the slots of a shard in which another replica may have writes from before a cut that this node lacks. Unlike a
 * {@link Descent}, it asks under the shard's epoch, and believes no hash that is yet to be recomputed.
 *
 * <p>A slot is done once both have had the same hash for it. Writes in flight make a few slots differ, but others each
 * time, so a few rounds spare most of the fetching.
 */
final class Sifting extends Exchange {
    private static final int MOST_ROUNDS = 4;

    final BitSet differing = new BitSet();

    private final int shard;
    private final SlotRange slots;
    private final Rehashes rehashes;
    private List<Long> theirs = List.of();
    private List<Long> own = List.of();
    private int rounds;

    Sifting(LaneState here, NodeId peer, CutOrder order, Rehashes rehashes) {
        super(here, peer);
        this.shard = order.shard();
        this.slots = order.slots();
        this.rehashes = rehashes;
        differing.set(slots.first(), slots.end());
    }

    void goOn() {
        if (!waits()) {
            here.send(
                    peer, new CopyHashRequest(nextQuestion(), here.entry(shard).epoch(), slots));
        }
    }

    void onAnswer(CopyHashAnswer answer) {
        if (answer.hashes().size() == slots.size()) {
            theirs = answer.hashes();
            // A replica that lags may by now have what this node had in the last round.
            match();
            here.emit(new ReplicationEffect.ReadHashes(nextQuestion(), slots.split(slots.size())));
        }
    }

    void onOwnHashes(List<Long> hashes) {
        own = rehashes.trusted(slots.first(), hashes);
        match();
        rounds++;
        stopWaiting();
    }

    private void match() {
        for (int i = 0; i < own.size(); i++) {
            if (own.get(i) != CopyHashAnswer.UNKNOWN && own.get(i).equals(theirs.get(i))) {
                differing.clear(slots.first() + i);
            }
        }
    }

    @Override
    boolean isDone() {
        return differing.isEmpty() || rounds == MOST_ROUNDS;
    }
}
