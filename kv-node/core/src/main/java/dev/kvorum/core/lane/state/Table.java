package dev.kvorum.core.lane.state;

import dev.kvorum.core.lane.Lane;
import dev.kvorum.core.lane.ReplicationInput.RingChanged;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.BucketTraits;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.Ring;
import dev.kvorum.core.ring.RingNode;
import dev.kvorum.core.ring.change.Row;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/**
 * The ring, the rows and the bucket settings, indexed for look-ups by shard and key. Tells, for example, whether this
 * node may coordinate a shard, and how many replicas must be read. Each lane builds one whenever any of these inputs
 * changes, and indexes only its own shards: for the others, this node counts as no replica.
 */
public final class Table {

    private final Lane lane;
    private final Ring ring;
    private final List<BucketSettings> buckets;
    private final List<Row> rows;
    private final SortedSet<Integer> unsettled;
    private final List<Integer> busiest;
    private final boolean[] own;
    private final BitSet read = new BitSet();
    private final BitSet deleted = new BitSet();
    private final List<Integer> held = new ArrayList<>();
    private final List<Integer> lacking = new ArrayList<>(0);
    private final Set<NodeId> neighbours = new HashSet<>();
    private final int weakestWrite;
    private final boolean hasLeaderBucket;
    private final EnumSet<Feature> features;
    private final Map<Place, List<NodeId>> fallbacks = new HashMap<>();
    private final Map<NodeId, List<Integer>> shardsByNode = new HashMap<>();
    private @Nullable Boolean hasMoves;

    private record Place(int shard, NodeId replica) {}

    public Table(NodeId self, Lane lane, RingChanged told) {
        this.lane = lane;
        this.ring = told.ring();
        this.buckets = told.buckets();
        this.rows = told.rows();
        this.features = told.features();
        this.unsettled = told.unsettled();
        this.busiest = told.busiest();
        this.own = new boolean[ring.shards()];
        for (int shard = lane.number(); shard < own.length; shard += lane.lanes()) {
            Row row = row(shard);
            own[shard] = row.isComplete(self);
            if (row.entry().isReplica(self)) {
                read.set(shard, row.voters().contains(self));
                held.add(shard);
                neighbours.addAll(row.replicas());
                if (!own[shard]) {
                    lacking.add(shard);
                }
            }
        }
        this.weakestWrite = weakest(buckets, ring.factor());
        this.hasLeaderBucket = buckets.stream().anyMatch(BucketSettings::isLed);
        for (int number = 0; number < buckets.size(); number++) {
            deleted.set(number, buckets.get(number).isDeleted());
        }
    }

    private static int weakest(List<BucketSettings> buckets, int factor) {
        int weakest = factor;
        for (BucketSettings bucket : buckets) {
            weakest = Math.min(weakest, bucket.write().of(factor));
        }
        return weakest;
    }

    public Ring ring() {
        return ring;
    }

    public Row row(int shard) {
        return rows.get(shard);
    }

    /** The lane's shards of which that node is a replica. */
    List<Integer> shardsOf(NodeId node) {
        if (shardsByNode.isEmpty()) {
            for (int shard = lane.number(); shard < rows.size(); shard += lane.lanes()) {
                for (NodeId replica : row(shard).replicas()) {
                    shardsByNode
                            .computeIfAbsent(replica, _ -> new ArrayList<>())
                            .add(shard);
                }
            }
        }
        return shardsByNode.getOrDefault(node, List.of());
    }

    /** Whether this node and that one are replicas of one of the lane's shards. */
    boolean isNeighbour(NodeId node) {
        return neighbours.contains(node);
    }

    /** Whether a replica of any shard is being moved. */
    public boolean hasMoves() {
        if (hasMoves == null) {
            hasMoves = rows.stream().anyMatch(row -> row.move() != null);
        }
        return hasMoves;
    }

    /** Whether every node of the cluster understands the messages of this feature, so that it may be used. */
    public boolean has(Feature feature) {
        return features.contains(feature);
    }

    /** A view that never changes, so other threads may read it. */
    public Set<Feature> features() {
        return Collections.unmodifiableSet(features);
    }

    /** The fallbacks that may keep hints for the given replica, best first. */
    public List<NodeId> fallbacks(int shard, NodeId replica) {
        return has(Feature.FALLBACKS)
                ? fallbacks.computeIfAbsent(new Place(shard, replica), first -> ring.fallbacksFor(shard, replica))
                : List.of();
    }

    /** All buckets by their numbers, deleted ones included. */
    public List<BucketSettings> buckets() {
        return buckets;
    }

    /** Whether the cluster has a leader bucket. Without one, it holds no elections. */
    public boolean hasLeaderBucket() {
        return hasLeaderBucket;
    }

    /** Whether the key is in a leader bucket. */
    public boolean isLed(Key key) {
        return hasLeaderBucket
                && knowsBucket(key)
                && buckets.get(key.baseBucket()).isLed();
    }

    /** Whether the key's bucket allows values of megabytes. */
    public boolean mayBeLarge(Key key) {
        return isLed(key) && settings(key).maxPairBytes() > BucketTraits.MAX_PAIR_BYTES;
    }

    /** The settings of the key's bucket, which must be {@linkplain #knowsBucket known}. */
    public BucketSettings settings(Key key) {
        return buckets.get(key.baseBucket());
    }

    public boolean isSloppy(Key key) {
        return knowsBucket(key) && buckets.get(key.baseBucket()).sloppy();
    }

    /** Whether a shard with this number exists. Used to validate shard numbers in messages from other nodes. */
    public boolean hasShard(int shard) {
        return shard >= 0 && shard < rows.size();
    }

    /** Whether this node is a complete replica of the shard. */
    boolean isOwn(int shard) {
        return own[shard];
    }

    boolean isRead(int shard) {
        return read.get(shard);
    }

    /** The lane's shards of which this node is a replica, in order. In a large cluster they are a small part. */
    public List<Integer> held() {
        return held;
    }

    /** The lane's shards that are assigned to this node, but whose data it has yet to copy from other replicas. */
    public List<Integer> lacking() {
        return lacking;
    }

    /**
     * Whether all replicas have finished the requests and disk writes that they began before the shard's last change in
     * the ring. A new replica must not copy the shard before then, or it could miss one of those writes.
     */
    public boolean isSettled(int shard) {
        return !unsettled.contains(shard);
    }

    /** The shards of all lanes that the running ring change shall copy first, in this order. */
    public List<Integer> busiest() {
        return busiest;
    }

    public boolean knowsBucket(Key key) {
        return key.baseBucket() >= 0 && key.baseBucket() < buckets.size();
    }

    /** Whether the key's bucket is deleted. */
    public boolean isDeleted(Key key) {
        return !deleted.isEmpty() && knowsBucket(key) && deleted.get(key.baseBucket());
    }

    /** The numbers of the deleted buckets. Must not be modified. */
    public BitSet deletedBuckets() {
        return deleted;
    }

    /** Whether the key's bucket keeps only the last of concurrent writes. */
    public boolean keepsLastWrite(Key key) {
        return knowsBucket(key) && buckets.get(key.baseBucket()).conflict() == BucketSettings.Conflict.LWW;
    }

    /**
     * How many replicas a shard's new home must read, itself included, to see all acknowledged writes of the key:
     * N−W+1.
     */
    public int takeOverReads(Key key, int shard) {
        return row(shard)
                .toSeeAll(
                        knowsBucket(key) ? buckets.get(key.baseBucket()).write().of(ring.factor()) : 1);
    }

    /**
     * From how many other replicas this node must copy the shard to have every acknowledged write of any bucket. Its
     * own replica does not count, because it may lack some.
     */
    public int copySources(int shard) {
        Row row = row(shard);
        int others = own[shard] ? row.mostOthersToRead() : row.voters().size();
        return Math.min(others, row.toSeeAll(weakestWrite));
    }

    /** The error message for clients of a shard that refuses requests because it may have lost acknowledged writes. */
    public String possibleLoss(int shard) {
        Row row = row(shard);
        return "shard " + shard + " has " + row.complete().size() + " complete replicas of "
                + row.replicas().size() + ", too few to hold all acknowledged writes; bring nodes back, or"
                + " accept the loss at epoch " + row.epoch();
    }

    public String zone(NodeId node) {
        RingNode found = ring.node(node);
        return found == null ? "" : found.zone();
    }

    /** In how many zones these nodes are. */
    public int zones(List<NodeId> nodes) {
        List<String> zones = new ArrayList<>(4);
        for (NodeId node : nodes) {
            String zone = zone(node);
            if (!zones.contains(zone)) {
                zones.add(zone);
            }
        }
        return zones.size();
    }

    // ---- what changed

    /** The lane's shards that are new since the former table, or whose row differs from it. */
    public List<Integer> changedSince(Table former) {
        List<Integer> changed = new ArrayList<>();
        for (int shard = lane.number(); shard < ring.shards(); shard += lane.lanes()) {
            if (!former.hasShard(shard) || !Objects.equals(row(shard), former.row(shard))) {
                changed.add(shard);
            }
        }
        return changed;
    }

    /**
     * Whether some bucket's write quorum W is lower than in the former table. New writes may then be on fewer replicas
     * than earlier reads and copies assumed.
     */
    public boolean hasWeakerWrites(Table former) {
        for (int number = 0; number < Math.min(buckets.size(), former.buckets.size()); number++) {
            if (buckets.get(number).write().of(ring.factor())
                    < former.buckets.get(number).write().of(former.ring.factor())) {
                return true;
            }
        }
        return false;
    }
}
