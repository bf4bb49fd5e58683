package dev.kvorum.core.shard;

import dev.kvorum.core.lane.ReplicationEffect;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;

/**
 * Finds out when all work that began before a ring change has ended, so that this node can report it to the authority
 * ({@link ReplicationEffect.Settled}). Each piece of work gets a higher id than the one before, so what began before
 * the change has a smaller id. A merge that is queued for a key has no id yet: a {@link Milestone} goes to the end of
 * that queue, and the merge is done when the milestone is reached. The authority is the Raft group that decides nodes,
 * shards and buckets.
 *
 * <p>First waits for all requests, look-ups and scans that could still submit a store, then for the stores submitted by
 * then. Changes are reported in order, even when several overlap.
 */
public final class Settling {

    /** A marker in the queue of modifications of a key. When it is reached, everything queued before it has run. */
    static final class Milestone {
        private final Round round;

        private Milestone(Round round) {
            this.round = round;
        }

        void reach() {
            round.milestones--;
        }
    }

    /** A ring change, and the earlier work that must end before the change is reported. */
    public static final class Round {
        final long epoch;
        private final BitSet shards = new BitSet();

        /** Work with a higher id began after the change and is not waited for. */
        private final long lastId;

        private int milestones;

        /**
         * The id of the last disk write to wait for; 0 while operations from before the change may still begin further
         * disk writes.
         */
        private long lastStoreId;

        private Round(long epoch, List<Integer> changed, long lastId) {
            this.epoch = epoch;
            this.lastId = lastId;
            changed.forEach(shards::set);
        }

        public boolean concerns(int shard) {
            return shards.get(shard);
        }

        Milestone milestone() {
            milestones++;
            return new Milestone(this);
        }
    }

    /** The client requests that this node is working on. */
    public interface Requests {
        /** Whether a request with an id up to {@code lastId} concerns a shard that has changed. */
        boolean hasAny(Round round, long lastId);
    }

    private final MachineContext here;
    private final Requests requests;
    private final LocalObjects objects;
    private final Replica replica;
    private final Deque<Round> rounds = new ArrayDeque<>();

    public Settling(MachineContext here, Requests requests, LocalObjects objects, Replica replica) {
        this.here = here;
        this.requests = requests;
        this.objects = objects;
        this.replica = replica;
    }

    /** Called when a new ring has changed the entries of these shards. */
    public void begin(List<Integer> changed) {
        Round round = new Round(here.ring().epoch(), changed, here.nextId());
        objects.mark(round);
        rounds.add(round);
        look();
    }

    /**
     * Reports the ring changes whose earlier work has ended. Called at each tick; cheap when there is nothing to wait
     * for.
     */
    public void look() {
        for (Round round = rounds.peek(); round != null && isOver(round); round = rounds.peek()) {
            rounds.remove();
            here.emit(new ReplicationEffect.Settled(here.lane(), round.epoch));
        }
    }

    /** Marks the work that is in progress on this shard. The caller asks {@link #isOver} until it has ended. */
    public Round watch(int shard) {
        Round round = new Round(here.ring().epoch(), List.of(shard), here.nextId());
        objects.mark(round);
        return round;
    }

    public boolean isOver(Round round) {
        if (round.lastStoreId == 0) {
            if (mayStillStore(round)) {
                return false;
            }
            round.lastStoreId = here.nextId();
        }
        return !objects.hasStores(round, round.lastStoreId);
    }

    private boolean mayStillStore(Round round) {
        return round.milestones > 0
                || requests.hasAny(round, round.lastId)
                || objects.hasLooks(round, round.lastId)
                || replica.hasScans(round, round.lastId);
    }
}
