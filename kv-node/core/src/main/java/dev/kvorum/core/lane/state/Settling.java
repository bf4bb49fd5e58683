package dev.kvorum.core.lane.state;

import dev.kvorum.core.lane.ReplicationEffect;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;

/**
 * Finds out when all requests and disk writes that this node began before a ring change have ended. The authority waits
 * for that report ({@link ReplicationEffect.Settled}) to know that no replica still acts on the old ring.
 *
 * <p>Requests and disk operations get rising ids, so those from before the change have lower ones. A write from another
 * replica has no id while it waits behind other writes of its key. So a marker ({@link Milestone}) is queued behind it,
 * which signals when the write has run. This class first waits for all requests, look-ups and scans that could still
 * start a disk write, then for the disk writes started by then. Changes are reported in order, even when several
 * overlap.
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

    /**
     * Tracks the requests and disk writes that were in progress on some shards at a given moment, until all have ended.
     * Only then does this node report a ring change as finished, or go on with a sweep.
     */
    public static final class Round {
        final long epoch;
        private final BitSet shards = new BitSet();

        /**
         * The newest id of any request or disk operation when this wait for work in progress began. Ids only grow, so
         * work with a higher id started later and is not waited for.
         */
        private final long lastId;

        private int milestones;

        /**
         * The id of the last disk write that this wait covers. It is 0 while requests from before the wait began,
         * usually at a ring change, are still running, because they may start further disk writes.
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

    /** The client requests that this node is working on, and the work on shards that it stages. */
    public interface Requests {
        /**
         * Whether a client request that began before a ring change, or before a step of a sweep, is still in progress.
         *
         * @param round says which shards to consider
         * @param lastId requests with a higher id began later, and are ignored
         */
        boolean hasAny(Round round, long lastId);
    }

    private final LaneState here;
    private final Requests requests;
    private final LocalObjects objects;
    private final Replica replica;
    private final Deque<Round> rounds = new ArrayDeque<>();

    public Settling(LaneState here, Requests requests, LocalObjects objects, Replica replica) {
        this.here = here;
        this.requests = requests;
        this.objects = objects;
        this.replica = replica;
    }

    /**
     * Called when a new ring has changed these shards. Starts to wait for the requests and disk writes in progress on
     * them. When those have ended, the node tells the authority that it no longer acts on the old ring.
     */
    public void begin(List<Integer> changed) {
        Round round = new Round(here.ring().epoch(), changed, here.nextId());
        objects.mark(round);
        rounds.add(round);
        look();
    }

    /**
     * Reports each ring change for which the requests and disk writes begun under the previous ring have ended. Called
     * at each timer tick; cheap when there is nothing to wait for.
     */
    public void look() {
        for (Round round = rounds.peek(); round != null && isOver(round); round = rounds.peek()) {
            rounds.remove();
            here.emit(new ReplicationEffect.Settled(here.lane.number(), round.epoch));
        }
    }

    /**
     * Starts a wait for the requests and disk writes now in progress on this shard. A sweep needs it, so that a slow
     * read repair cannot restore a deleted value. The caller polls {@link #isOver} with the result.
     */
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
