package dev.kvorum.core.authority;

import dev.kvorum.core.ring.Bootstrap;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.Ring;
import dev.kvorum.core.ring.RingNode;
import dev.kvorum.core.ring.Row;
import dev.kvorum.core.ring.Weights;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Everything that the authority (the cluster's Raft group) has decided; immutable. Equal logs give equal states in
 * every process.
 *
 * @param nodes every node there ever was, including retired ones
 * @param shards in order of their numbers; empty before the cluster is founded
 * @param epoch of the ring: grows with each change of a shard's entry, of the set of nodes, or of a node's address
 * @param voters the nodes that should vote in the log; empty only when the last of them was just lost
 * @param buckets by number; a bucket is never removed, since keys on disk carry its number
 * @param weakestWrite the lowest write level that any bucket ever had, as a number of replicas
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
        RingHistory history) {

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
            RingHistory.NONE);

    static final int MOST_NODES = 1_024;
    static final int MOST_BUCKETS = 1_024;

    public AuthorityState {
        nodes = Collections.unmodifiableSortedMap(new TreeMap<>(nodes));
        shards = List.copyOf(shards);
        voters = voters.stream().sorted().toList();
        buckets = List.copyOf(buckets);
        settings = Collections.unmodifiableSortedMap(new TreeMap<>(settings));
    }

    /** The state after the bootstrap document was applied as the first command of the log. */
    public static AuthorityState of(Bootstrap document) {
        Submission founding = new Submission(new CommandId(0, 0), 0, 0, new Command.Found(document));
        return Rules.standard().apply(EMPTY, 1, founding).state();
    }

    public boolean isFounded() {
        return epoch > 0;
    }

    /** The node with this id; null when there never was one. */
    public @Nullable NodeEntry node(NodeId id) {
        return nodes.get(id);
    }

    /**
     * Whether this is the registered volume of the node, and the node is neither lost nor retired. Only then do reports
     * from the volume count.
     */
    public boolean isCurrent(NodeId node, VolumeId volume) {
        NodeEntry entry = nodes.get(node);
        return entry != null && entry.isCurrent() && entry.isOn(volume);
    }

    /** The replicas of the log that run on these nodes. Nodes without such a replica are left out. */
    SortedSet<Seat> seats(Collection<NodeId> of) {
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
        return settings.getOrDefault(setting, setting.standard());
    }

    /** The replicas of each shard and their state, in order of their numbers. */
    public List<Row> rows() {
        return shards.stream().map(ShardState::row).toList();
    }

    /**
     * Whether this node lacks data of its shards and will get them back. While it does, no other node should be
     * stopped, because too few complete replicas would be left.
     */
    public boolean rebuilds(NodeId node) {
        return featureLevel >= FeatureLevels.REBUILDS && shards.stream().anyMatch(shard -> shard.isLackedBy(node));
    }

    /** The nodes among which the shards are divided, or are being divided by the running change. */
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

    /** The data protocols that all nodes know. */
    public EnumSet<Feature> features() {
        return Feature.upTo(featureLevel);
    }

    /** The shards whose barrier has not passed: some replica may still be working under an earlier epoch. */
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
     * Whether the data path of a node behaves the same under both states. They may differ in the remembered answers.
     */
    boolean isEqualForNodes(AuthorityState other) {
        return epoch == other.epoch
                && featureLevel == other.featureLevel
                && charter.equals(other.charter)
                && session.equals(other.session)
                && voters.equals(other.voters)
                && nodes.equals(other.nodes)
                && buckets.equals(other.buckets)
                && settings.equals(other.settings)
                && history.equals(other.history)
                && shards.equals(other.shards);
    }

    /** Makes the ring for the data path. This computes the ring's hash, which is expensive, so do it once per epoch. */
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
