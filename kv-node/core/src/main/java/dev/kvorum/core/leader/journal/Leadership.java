package dev.kvorum.core.leader.journal;

import dev.kvorum.core.lane.LeaderMessage;
import dev.kvorum.core.lane.Term;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.ring.change.Row;

/** One term of this node in one shard: what all parts of its leader know, and how they ask to be resumed. */
public final class Leadership {

    public final LeaderLane lane;
    public final LaneState here;
    public final int shard;
    public final Row row;
    public final SlotRange slots;
    public final Term term;
    public final Majority majority;
    public final ShardClock clock;

    private final Runnable schedule;
    private boolean isDue;
    private boolean hasEnded;

    /** Whether the replicas' disks may be holding writes of this leader back. */
    private boolean hasDeferred;

    /** @param schedule gets the leader resumed at the end of the event loop's turn */
    public Leadership(LeaderLane lane, Row row, Term term, Runnable schedule) {
        this.lane = lane;
        this.here = lane.here;
        this.shard = row.shard();
        this.row = row;
        this.slots = SlotRange.of(here.ring(), shard);
        this.term = term;
        this.majority = new Majority(here, row);
        this.clock = new ShardClock(here, shard);
        this.schedule = schedule;
    }

    void send(int replicas, LeaderMessage message) {
        for (NodeId replica : majority.nodes(replicas)) {
            lane.send(replica, message);
        }
    }

    /** The durability of a write to all replicas for which no client waits (rule 31). */
    Durability deferred() {
        hasDeferred = here.table().has(Feature.DEFERRED_SYNCS);
        return hasDeferred ? Durability.DEFERRED : Durability.FSYNC;
    }

    /** That of any other, which takes the deferred writes along. */
    Durability urgent() {
        hasDeferred = false;
        return Durability.FSYNC;
    }

    /** Ends the deferral of the writes that were sent so far. */
    void hurry() {
        if (hasDeferred) {
            hasDeferred = false;
            send(Majority.ALL, new LeaderMessage.SyncDeferred(here.nextId()));
        }
    }

    /** Asks to be resumed at the end of the event loop's turn, so that its requests share their messages. */
    public void becomeDue() {
        if (!isDue && !hasEnded) {
            isDue = true;
            schedule.run();
        }
    }

    public void onResumed() {
        isDue = false;
    }

    public boolean hasEnded() {
        return hasEnded;
    }

    public void end() {
        hasEnded = true;
    }
}
