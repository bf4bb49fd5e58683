package dev.kvorum.core.authority.state;

import dev.kvorum.core.access.Users;
import dev.kvorum.core.authority.command.ClusterSetting;
import dev.kvorum.core.authority.command.CommandResult;
import dev.kvorum.core.authority.command.NodeState;
import dev.kvorum.core.authority.command.VolumeId;
import dev.kvorum.core.backup.job.Jobs;
import dev.kvorum.core.backup.log.ChangeLog;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.change.Move;
import dev.kvorum.core.ring.change.Row;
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
public final class StateDraft {

    public final TreeMap<NodeId, NodeEntry> nodes;
    public final List<ShardState> shards;
    public final List<BucketSettings> buckets;
    public final TreeMap<ClusterSetting, Long> settings;
    public Charter charter;
    public long epoch;
    public List<NodeId> voters;
    public OperatorSession session;
    public int weakestWrite;
    public int featureLevel;
    public Recents recents;
    public RingHistory history;
    public Users users;
    public Jobs jobs;
    public ChangeLog changeLog;

    private final long formerEpoch;

    public StateDraft(AuthorityState state) {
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
        users = state.users();
        jobs = state.jobs();
        changeLog = state.changeLog();
    }

    public AuthorityState toState() {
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
                history,
                users,
                jobs,
                changeLog);
    }

    /**
     * Raises the ring's epoch by one and returns it. Further calls return the same number, so that all changes of one
     * command share an epoch.
     */
    public long nextEpoch() {
        epoch = epoch == formerEpoch ? epoch + 1 : epoch;
        return epoch;
    }

    public CommandResult done() {
        return new CommandResult.Done(epoch);
    }

    public NodeEntry node(NodeId id) {
        return Objects.requireNonNull(nodes.get(id));
    }

    public void put(NodeEntry node) {
        nodes.put(node.id(), node);
    }

    /** The node with this name, ignoring retired nodes; null when there is none. */
    public @Nullable NodeEntry named(String name) {
        for (NodeEntry node : nodes.values()) {
            if (node.node().name().equals(name) && node.state() != NodeState.RETIRED) {
                return node;
            }
        }
        return null;
    }

    /** The node that uses this volume or used it before; null when there is none. */
    public @Nullable NodeEntry holderOf(VolumeId volume) {
        for (NodeEntry node : nodes.values()) {
            if (node.isOn(volume) || node.former().contains(volume)) {
                return node;
            }
        }
        return null;
    }

    public List<ShardState> shardsOf(NodeId node) {
        return shards.stream().filter(shard -> shard.entry().isReplica(node)).toList();
    }

    public void put(ShardState shard) {
        shards.set(shard.shard(), shard);
    }

    /** The replicas of a shard that may still answer: all but those declared lost or retired. */
    public SortedSet<NodeId> members(ShardState shard) {
        TreeSet<NodeId> members = new TreeSet<>(shard.entry().replicas());
        members.removeIf(node -> !node(node).isCurrent());
        return members;
    }

    public void removeVoter(NodeId node) {
        voters = voters.stream().filter(voter -> !voter.equals(node)).toList();
    }

    /** Publishes a shard's changed row under a new epoch, and begins its barrier. */
    public void announce(Row row) {
        ShardState next = new ShardState(row.at(nextEpoch()), new TreeSet<>());
        put(withBarrier(next, shards.get(row.shard())));
    }

    /**
     * A move awaits only its source and its target. Once they refuse older epochs, a quorum of such an epoch consists
     * of replicas that stay, and so is a quorum of the present row too. That does not hold for a replica that has lost
     * its data, whose acknowledgements any other may still count. So all are awaited while one is being rebuilt, and
     * those that have not passed the barrier of a loss, a recovery or a split stay awaited.
     */
    private ShardState withBarrier(ShardState next, ShardState former) {
        SortedSet<NodeId> members = members(next);
        if (featureLevel < Feature.MOVES_BESIDE_SILENT_NODES.level()
                || !next.lacking().isEmpty()) {
            return next.awaiting(members);
        }
        TreeSet<NodeId> awaited = new TreeSet<>(former.isOfMove() ? List.of() : former.awaited());
        awaited.retainAll(members);
        Move move = next.row().move();
        if (move == null || !next.row().hasTwoSets()) {
            return next.awaiting(awaited);
        }
        boolean isOfMove = awaited.isEmpty();
        members.stream().filter(move::involves).forEach(awaited::add);
        return new ShardState(next.row(), awaited, isOfMove);
    }

    public long setting(ClusterSetting setting) {
        return settings.getOrDefault(setting, setting.standard(featureLevel));
    }
}
