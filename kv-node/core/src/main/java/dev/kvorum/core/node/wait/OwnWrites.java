package dev.kvorum.core.node.wait;

import dev.kvorum.core.request.Achieved;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.Outcome;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.SlotRange;

/** What one connection knows of its writes that not all replicas have confirmed. Its size does not grow. */
public final class OwnWrites {

    private final Unconfirmed held = new Unconfirmed();
    private final Unconfirmed synced = new Unconfirmed();

    /**
     * Takes the reply to a request that may write.
     *
     * @param sentMs not after the request was submitted
     */
    public void onReply(int slot, ClientReply reply, int factor, long sentMs) {
        switch (reply) {
            case ClientReply.Written written -> onWritten(slot, slot, written.achieved(), factor, sentMs);
            case ClientReply.Answered answered -> onWritten(slot, slot, answered.achieved(), factor, sentMs);
            case ClientReply.Ran ran
            when ran.end() == ClientReply.Ran.End.DONE -> onWritten(slot, slot, ran.achieved(), factor, sentMs);
            case ClientReply.Failed failed when failed.outcome() == Outcome.UNKNOWN -> onUnknown();
            case ClientReply.Value _,
                    ClientReply.ConditionFailed _,
                    ClientReply.Ran _,
                    ClientReply.Failed _,
                    ClientReply.Participated _ -> {}
        }
    }

    /** For writes to the slots {@code first} to {@code last}. */
    public void onWritten(int first, int last, Achieved achieved, int factor, long sentMs) {
        // Of a sloppy write's holders, only one must be a replica.
        int replicas = achieved.repair() == Achieved.Repair.HINTED ? 1 : achieved.replicas();
        int syncedReplicas = achieved.durability() == Durability.FSYNC ? replicas : 0;
        long weakSinceMs = syncedReplicas > factor / 2 ? Unconfirmed.NEVER : sentMs;
        held.add(first, last, replicas, weakSinceMs);
        synced.add(first, last, syncedReplicas, weakSinceMs);
    }

    /** For a write that may have crossed slots. Its reply counts the replicas of the coordinator's shard only. */
    public void onDecided(SlotRange slots, int factor) {
        held.add(slots.first(), slots.end() - 1, factor / 2 + 1, Unconfirmed.NEVER);
        synced.add(slots.first(), slots.end() - 1, factor / 2 + 1, Unconfirmed.NEVER);
    }

    /** For a write that may or may not have taken effect. */
    public void onUnknown() {
        held.limitTo(0);
        synced.limitTo(0);
    }

    Unconfirmed at(Durability durability) {
        return durability == Durability.FSYNC ? synced : held;
    }
}
