package dev.kvorum.sim.world;

import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.lane.ReplicationInput;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.Ring;
import dev.kvorum.core.ring.change.Loss;
import dev.kvorum.core.ring.change.Row;
import java.util.List;

/**
 * What the lanes get from the authority: the ring, the buckets and the rows.
 *
 * @param number the index in the authority's log; 0 for the bootstrap document
 * @param rows by shard number
 * @param state all that the authority had decided by then
 */
public record Decided(long number, Ring ring, List<Row> rows, AuthorityState state) {

    static Decided of(long number, Ring ring, AuthorityState state) {
        return new Decided(number, ring, state.rows(), state);
    }

    public List<BucketSettings> buckets() {
        return state.buckets();
    }

    ReplicationInput told(World world) {
        var features = world.healing().featuresAt(number, world.schedule().nowMs());
        // These change no rule of the authority, so a run has them without raising its level that far.
        features.removeIf(feature -> !Healing.OF_LEADERS.contains(feature)
                && !Healing.OF_LEVEL_21.contains(feature)
                && feature != Feature.QUIET_LINKS
                && feature != Feature.LARGE_VALUES
                && feature != Feature.EXTENDED_COMMANDS
                && feature != Feature.LISTING_ACROSS_SLOTS
                && feature != Feature.PAGE_COPIES
                && feature != Feature.COMMON_KEYS
                && feature != Feature.CLEARING
                && feature != Feature.MEDIAN_CLOCK
                && feature != Feature.SHARED_TRACKING
                && !state.features().contains(feature));
        return new ReplicationInput.RingChanged(
                ring,
                buckets(),
                rows,
                state.unsettled(),
                features,
                state.history().target().busiest());
    }

    /** The complete replicas of the shard. */
    public List<NodeId> complete(int shard) {
        return rows.get(shard).complete();
    }

    public boolean isComplete(int shard, NodeId node) {
        return complete(shard).contains(node);
    }

    public Loss loss(int shard) {
        return rows.get(shard).loss();
    }

    public boolean knowsBucket(int bucket) {
        return bucket < buckets().size();
    }

    /** The bucket's R: how many replicas a read waits for. */
    public int read(int bucket) {
        return buckets().get(bucket).read().of(ring.factor());
    }

    /** The bucket's W: how many replicas a write waits for. */
    public int write(int bucket) {
        return buckets().get(bucket).write().of(ring.factor());
    }

    /** The smallest W of all buckets(). An acknowledged write is on at least so many replicas. */
    public int weakestWrite() {
        int weakest = ring.factor();
        for (int bucket = 0; bucket < buckets().size(); bucket++) {
            weakest = Math.min(weakest, write(bucket));
        }
        return weakest;
    }

    /**
     * Whether some bucket has a lower write quorum W than in the former decision, so that new acknowledged writes may
     * be on fewer replicas.
     */
    boolean hasWeakerWrites(Decided former) {
        for (int bucket = 0; bucket < former.buckets().size(); bucket++) {
            if (write(bucket) < former.write(bucket)) {
                return true;
            }
        }
        return false;
    }
}
