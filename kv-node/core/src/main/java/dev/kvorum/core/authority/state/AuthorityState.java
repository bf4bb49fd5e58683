package dev.kvorum.core.authority.state;

import dev.kvorum.core.access.Account;
import dev.kvorum.core.access.Users;
import dev.kvorum.core.authority.command.ClusterSetting;
import dev.kvorum.core.authority.command.NodeState;
import dev.kvorum.core.authority.command.VolumeId;
import dev.kvorum.core.authority.command.VolumeStart;
import dev.kvorum.core.backup.job.Jobs;
import dev.kvorum.core.backup.log.ChangeLog;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.Ring;
import dev.kvorum.core.ring.RingNode;
import dev.kvorum.core.ring.change.Row;
import dev.kvorum.core.ring.change.Weights;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The authority's state: nodes, shards, buckets, users and settings. Immutable. Equal logs give equal states in every
 * process.
 *
 * @param nodes all nodes, including those that have left the cluster. One that has left is forgotten only to make room
 *     for a new node, at the limit of 1,024
 * @param shards in order of their numbers; empty before the cluster is founded
 * @param epoch of the ring: grows with each change of a shard's replicas, of the set of nodes, or of a node's address
 * @param voters the nodes that should be Raft voters. A voter that loses its volume is removed, so the list can be
 *     empty for a moment
 * @param buckets by number; a deleted bucket keeps its entry, so that no later one inherits keys with its number
 * @param weakestWrite the smallest write quorum W that any bucket ever had. An acknowledged write may lie on only so
 *     many replicas, so losing that many volumes of a shard can lose data
 */
public record AuthorityState(
        Charter charter,
        SortedMap<NodeId, NodeEntry> nodes,
        List<ShardState> shards,
        long epoch,
        List<NodeId> voters,
        OperatorSession session,
        List<BucketSettings> buckets,
        int weakestWrite,
        SortedMap<ClusterSetting, Long> settings,
        int featureLevel,
        Recents recents,
        RingHistory history,
        Users users,
        Jobs jobs,
        ChangeLog changeLog) {

    /** The state before the first log entry. */
    public static final AuthorityState EMPTY = new AuthorityState(
            Charter.NONE,
            new TreeMap<>(),
            List.of(),
            0,
            List.of(),
            OperatorSession.NONE,
            List.of(),
            0,
            new TreeMap<>(),
            0,
            Recents.NONE,
            RingHistory.NONE,
            Users.NONE,
            Jobs.NONE,
            ChangeLog.NONE);

    public static final int MAX_NODES = 1_024;

    /** Not counting the {@linkplain BucketSettings#MAX_REDIS_BUCKETS Redis buckets}. */
    public static final int MAX_BUCKETS = 1_024;

    /** How many buckets a cluster can declare in its life, including the deleted ones. */
    public static final int MAX_BUCKET_NUMBERS = Key.BUCKETS;

    public AuthorityState {
        nodes = Collections.unmodifiableSortedMap(new TreeMap<>(nodes));
        shards = List.copyOf(shards);
        voters = voters.stream().sorted().toList();
        buckets = List.copyOf(buckets);
        settings = Collections.unmodifiableSortedMap(new TreeMap<>(settings));
    }

    public boolean isFounded() {
        return epoch > 0;
    }

    /** The node with this id; null when there never was one. */
    public @Nullable NodeEntry node(NodeId id) {
        return nodes.get(id);
    }

    /**
     * Whether {@code volume} is the one that this node has registered, and the node was neither declared lost nor
     * retired. Progress reports from any other process must be ignored.
     */
    public boolean isCurrent(NodeId node, VolumeId volume) {
        NodeEntry entry = nodes.get(node);
        return entry != null && entry.isCurrent() && entry.isOn(volume);
    }

    public boolean isRetired(NodeId node) {
        NodeEntry entry = nodes.get(node);
        return entry != null && entry.state() == NodeState.RETIRED;
    }

    /** The seats of these nodes. Nodes that have none are left out. */
    public SortedSet<Seat> seats(Collection<NodeId> of) {
        TreeSet<Seat> seats = new TreeSet<>();
        for (NodeId id : of) {
            NodeEntry entry = nodes.get(id);
            if (entry != null && entry.seat() != null) {
                seats.add(new Seat(id, entry.seat()));
            }
        }
        return seats;
    }

    /** The value of a setting, or its default if no command has set it. */
    public long setting(ClusterSetting setting) {
        return settings.getOrDefault(setting, setting.standard(featureLevel));
    }

    /**
     * The id by which a bucket is deleted, such as {@code shop.3f9a12bc}. A later bucket of that name has another id,
     * also in a restored cluster or after a recovery by force.
     */
    public String bucketId(int number) {
        int serial = (int) charter.generation() * MAX_BUCKET_NUMBERS + number;
        // An odd factor keeps different serials apart, and spreads them so that a typo hits no other id.
        int suffix = Long.hashCode(charter.documentHash()) + serial * 0x9e3779b1;
        return buckets.get(number).declaredName() + "." + HexFormat.of().toHexDigits(suffix);
    }

    /**
     * Whether anonymous clients are kept out of the bucket of this number. Before buckets can be marked, the command
     * {@code user create --redis} leaves only one sign: a Redis bucket without a number that has its user's name.
     */
    public boolean isPrivate(int number) {
        BucketSettings bucket = buckets.get(number);
        Account namesake = featureLevel < Feature.PRIVATE_BUCKETS.level() ? users.account(bucket.name()) : null;
        return bucket.isPrivate()
                || (namesake != null
                        && bucket.isRedis()
                        && !bucket.hasDatabase()
                        && namesake.user().owner().isEmpty()
                        && namesake.user().rights().hasAnyOn(bucket.name()));
    }

    /** Whether the latest bucket of this name is private, or was so until its deletion. */
    public boolean isPrivate(String name) {
        int number = buckets.stream().map(BucketSettings::declaredName).toList().lastIndexOf(name);
        return number >= 0 && isPrivate(number);
    }

    /** The row of each shard, in order of shard numbers. */
    public List<Row> rows() {
        return shards.stream().map(ShardState::row).toList();
    }

    /**
     * Whether this node has lost data of its shards and is copying it back from other replicas. Meanwhile no other node
     * should be stopped, because too few replicas with all the data would be left.
     *
     * <p>False while a node runs the first release, beside which nothing can be copied back. Only the rest of the
     * update helps then, and that must not wait for this node.
     */
    public boolean rebuilds(NodeId node) {
        boolean awaitsUpdate = nodes.values().stream()
                .anyMatch(other -> other.isCurrent()
                        && other.registered() != null
                        && other.featureLevel() < Feature.REBUILDS_LEVEL);
        return !awaitsUpdate && shards.stream().anyMatch(shard -> shard.isLackedBy(node));
    }

    /**
     * The nodes that hold the shards, with their weights. During a ring change, these are the nodes that will hold them
     * afterwards.
     */
    public Weights owners() {
        if (!history.changes().isEmpty()) {
            TreeMap<NodeId, Integer> named =
                    new TreeMap<>(history.changes().getLast().to().byNode());
            named.keySet()
                    .removeIf(id -> !nodes.containsKey(id) || nodes.get(id).state() == NodeState.RETIRED);
            return new Weights(named);
        }
        TreeSet<NodeId> holders = new TreeSet<>();
        shards.forEach(shard -> holders.addAll(shard.entry().replicas()));
        return Weights.of(nodes.values().stream()
                .map(NodeEntry::node)
                .filter(node -> holders.contains(node.id()))
                .toList());
    }

    /** The protocol features that are enabled, because the builds of all nodes support them. */
    public EnumSet<Feature> features() {
        return Feature.upTo(featureLevel);
    }

    /** Whether this feature is off, although the builds of all nodes support it. */
    public boolean canEnable(Feature feature) {
        return isFounded()
                && featureLevel < feature.level()
                && nodes.values().stream()
                        .allMatch(node -> !node.isCurrent() || node.featureLevel() >= feature.level());
    }

    /**
     * The users by which this process of a node judges logins. Null if there are none here, but the first may have been
     * added while the node was down: ignoring credentials would then send a user's writes to the wrong bucket.
     * The cluster's feature level may have risen meanwhile too, unless this node's former build held it back.
     */
    public @Nullable Users usersKnownTo(NodeId node, VolumeStart process) {
        NodeEntry own = users.isEmpty() ? nodes.get(node) : null;
        boolean mayHaveMissed = own != null
                && own.featureLevel() >= Feature.SECURITY.level()
                && own.registered() != null
                && !own.registered().isSameProcess(process);
        return mayHaveMissed ? null : users;
    }

    /**
     * The shards whose barrier some replica has not passed yet. Such a replica may still be working under the former
     * epoch.
     */
    public SortedSet<Integer> unsettled() {
        TreeSet<Integer> unsettled = new TreeSet<>();
        for (ShardState shard : shards) {
            if (!shard.isSettled()) {
                unsettled.add(shard.shard());
            }
        }
        return unsettled;
    }

    /**
     * Whether both states are equal in everything that a node needs to serve requests. Only the stored results of
     * recent commands, which serve to detect retries, the jobs and the change log may differ.
     */
    public boolean isEqualForNodes(AuthorityState other) {
        return epoch == other.epoch
                && featureLevel == other.featureLevel
                && charter.equals(other.charter)
                && session.equals(other.session)
                && voters.equals(other.voters)
                && nodes.equals(other.nodes)
                && buckets.equals(other.buckets)
                && settings.equals(other.settings)
                && history.equals(other.history)
                && users.equals(other.users)
                && shards.equals(other.shards);
    }

    /**
     * Builds the {@link Ring}. Call this only once for each epoch: the constructor hashes the whole table with SHA-256,
     * so that nodes can compare their rings.
     */
    public Ring ring() {
        List<RingNode> places = nodes.values().stream()
                .filter(node -> node.state() != NodeState.RETIRED)
                .map(NodeEntry::node)
                .toList();
        return Ring.at(
                charter.clusterId(),
                epoch,
                charter.factor(),
                places,
                new Ring.Shards(shards.stream().map(ShardState::entry).toList(), history.splits()));
    }
}
