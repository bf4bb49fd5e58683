package dev.kvorum.core.authority;

import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A mutable working copy of the replicated {@link AuthorityState}, to which one command is applied. If the command is
 * refused, the copy is discarded.
 */
final class Draft {

    final TreeMap<NodeId, NodeEntry> nodes;
    final List<ShardState> shards;
    final List<BucketSettings> buckets;
    final TreeMap<ClusterSetting, Long> settings;
    Charter charter;
    long epoch;
    List<NodeId> voters;
    OperatorSession session;
    int weakestWrite;
    int featureLevel;
    Recents recents;
    RingHistory history;

    private final long formerEpoch;

    Draft(AuthorityState state) {
        charter = state.charter();
        nodes = new TreeMap<>(state.nodes());
        shards = new ArrayList<>(state.shards());
        epoch = state.epoch();
        formerEpoch = state.epoch();
        voters = state.voters();
        session = state.session();
        buckets = new ArrayList<>(state.buckets());
        weakestWrite = state.weakestWrite();
        settings = new TreeMap<>(state.settings());
        featureLevel = state.featureLevel();
        recents = state.recents();
        history = state.history();
    }

    AuthorityState toState() {
        return new AuthorityState(
                charter,
                nodes,
                shards,
                epoch,
                voters,
                session,
                buckets,
                weakestWrite,
                settings,
                featureLevel,
                recents,
                history);
    }

    /**
     * Raises the ring's version by one and returns it. Further calls return the same number, so that all changes of one
     * command share a version.
     */
    long nextEpoch() {
        epoch = epoch == formerEpoch ? epoch + 1 : epoch;
        return epoch;
    }

    Answer done() {
        return new Answer.Done(epoch);
    }

    NodeEntry node(NodeId id) {
        return Objects.requireNonNull(nodes.get(id));
    }

    void put(NodeEntry node) {
        nodes.put(node.id(), node);
    }

    /** The node with this name, ignoring nodes that were removed from the cluster; null when there is none. */
    @Nullable
    NodeEntry named(String name) {
        for (NodeEntry node : nodes.values()) {
            if (node.node().name().equals(name) && node.state() != NodeState.RETIRED) {
                return node;
            }
        }
        return null;
    }

    /** The node that uses this data directory or used it before; null when there is none. */
    @Nullable
    NodeEntry holderOf(VolumeId volume) {
        for (NodeEntry node : nodes.values()) {
            if (node.isOn(volume) || node.former().contains(volume)) {
                return node;
            }
        }
        return null;
    }

    List<ShardState> shardsOf(NodeId node) {
        return shards.stream().filter(shard -> shard.entry().isReplica(node)).toList();
    }

    void put(ShardState shard) {
        shards.set(shard.shard(), shard);
    }

    /** The replicas of a shard that may still answer: all but those declared lost or removed from the cluster. */
    SortedSet<NodeId> members(ShardState shard) {
        TreeSet<NodeId> members = new TreeSet<>(shard.entry().replicas());
        members.removeIf(node -> !node(node).isCurrent());
        return members;
    }

    void removeVoter(NodeId node) {
        voters = voters.stream().filter(voter -> !voter.equals(node)).toList();
    }

    /**
     * Publishes a shard's changed replica list under a new epoch (version number). Every replica that is not lost must
     * then confirm that it has finished its work under the former epoch.
     */
    void announce(Row row) {
        ShardState next = new ShardState(row.at(nextEpoch()), new TreeSet<>());
        put(next.awaiting(members(next)));
    }

    long setting(ClusterSetting setting) {
        return settings.getOrDefault(setting, setting.standard());
    }
}
