package dev.kvorum.core.repair;

import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationMessage.CopyHashAnswer;
import dev.kvorum.core.lane.ReplicationMessage.CopyHashRequest;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.SlotRange;
import java.util.BitSet;
import java.util.List;

/**
 * Finds the slots of a shard in which a source may have more than this node, and leaves them to {@link Paging}.
 *
 * <p>A slot is done once both nodes have had the same hash for it, even at different times. The source's hash is from
 * after the barrier, and an incomplete replica removes nothing. Writes in flight make a few slots differ, but others
 * each time, so the hashes are compared in several rounds.
 */
final class Matching extends CopyStep {

    private static final int MAX_ROUNDS = 4;
    private static final long BETWEEN_ROUNDS_MS = 20;

    private final SlotRange slots;
    private final BitSet differing;
    private List<Long> theirs = List.of();
    private List<Long> own = List.of();
    private int rounds;
    private long dueMs = Long.MAX_VALUE;

    Matching(Copy copy, NodeId source) {
        super(copy, source);
        slots = copy.slots();
        differing = copy.allSlots();
    }

    @Override
    void begin() {
        rounds++;
        dueMs = Long.MAX_VALUE;
        id = here.nextId();
        ask(new CopyHashRequest(id, epoch(), slots));
    }

    @Override
    void onTick() {
        if (here.nowMs() >= dueMs) {
            begin();
        } else {
            super.onTick();
        }
    }

    void onAnswer(NodeId from, CopyHashAnswer answer) {
        if (answer.hashes().size() == slots.size() && takeAnswer(from)) {
            copy.onHorizon(answer.horizonMs());
            theirs = answer.hashes();
            match();
            here.emit(new ReplicationEffect.ReadHashes(id, slots.split(slots.size())));
        }
    }

    void onOwnHashes(List<Long> hashes) {
        own = hashes;
        match();
        if (differing.isEmpty()) {
            copy.onMerged(source);
        } else if (rounds < MAX_ROUNDS && differing.stream().anyMatch(slot -> isKnown(slot - slots.first()))) {
            dueMs = here.nowMs() + BETWEEN_ROUNDS_MS * rounds;
        } else {
            copy.become(new Paging(copy, source, differing));
        }
    }

    private void match() {
        for (int i = 0; i < own.size(); i++) {
            if (isKnown(i) && own.get(i).equals(theirs.get(i))) {
                differing.clear(slots.first() + i);
            }
        }
    }

    private boolean isKnown(int index) {
        return theirs.get(index) != CopyHashAnswer.UNKNOWN;
    }
}
