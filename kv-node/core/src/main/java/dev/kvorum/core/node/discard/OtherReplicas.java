package dev.kvorum.core.node.discard;

import dev.kvorum.core.authority.command.VolumeId;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.authority.state.NodeEntry;
import dev.kvorum.core.consensus.log.Configuration;
import dev.kvorum.core.consensus.log.ReplicaId;
import dev.kvorum.core.node.AuthorityGroup;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.change.Row;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** What a node's copy of the authority's state says about the other replicas of its shards. */
public record OtherReplicas(AuthorityState state, NodeId self, VolumeId volume) {

    /**
     * Whether every acknowledged write of this node's shards is also on another node. That requires that no bucket ever
     * had a W of 1, and that no other replica has lost data.
     */
    public boolean holdEverything() {
        return knowsVolume() && state.weakestWrite() > 1 && ownRows().allMatch(this::othersAreComplete);
    }

    /**
     * Whether this node can give up its volume without an outage or a loss: the other replicas hold everything, and all
     * are live.
     *
     * @param liveReplicas for each shard, how many of its complete replicas are live, this node included
     */
    public boolean canStandIn(List<Integer> liveReplicas) {
        return holdEverything()
                && ownRows()
                        .allMatch(row ->
                                liveReplicas.get(row.shard()) >= state.charter().factor());
    }

    /** The other nodes that vote in a shard of this node, each with one such shard. */
    SortedMap<NodeId, Row> voters() {
        TreeMap<NodeId, Row> voters = new TreeMap<>();
        ownRows().forEach(row -> row.voters().forEach(voter -> voters.putIfAbsent(voter, row)));
        voters.remove(self);
        return voters;
    }

    /**
     * Whether the authority keeps its majority without this volume, provided that the {@link #fellowVoters} keep
     * theirs. Otherwise nobody could register the next volume.
     */
    boolean keepAuthority(Configuration members) {
        List<ReplicaId> chosen = state.seats(state.voters()).stream()
                .map(AuthorityGroup::replica)
                .toList();
        return members.voters().equals(new TreeSet<>(chosen))
                && state.voters().stream().allMatch(this::holdsShards)
                && (!state.voters().contains(self) || fellowVoters().size() >= members.majority());
    }

    /** A voter without shards is about to be replaced, by a learner that no roll call has asked to keep its volume. */
    private boolean holdsShards(NodeId node) {
        return state.rows().stream().anyMatch(row -> row.replicas().contains(node));
    }

    /** If this node votes in the authority, the others that do, each with a shard in which it can confirm its data. */
    SortedMap<NodeId, Row> fellowVoters() {
        TreeMap<NodeId, Row> fellows = new TreeMap<>();
        if (state.voters().contains(self)) {
            state.rows().forEach(row -> row.voters().forEach(voter -> fellows.putIfAbsent(voter, row)));
            fellows.keySet().retainAll(state.voters());
            fellows.remove(self);
        }
        return fellows;
    }

    boolean hasRegistered(NodeId node) {
        NodeEntry entry = state.node(node);
        return entry != null && entry.registered() != null;
    }

    /** A state from before this volume began may not show that the other replicas have lost theirs. */
    private boolean knowsVolume() {
        NodeEntry entry = state.node(self);
        return entry != null && entry.isOn(volume);
    }

    private boolean othersAreComplete(Row row) {
        return row.incomplete().stream().allMatch(replica -> replica.equals(self) || row.isArrivingAt(replica));
    }

    private Stream<Row> ownRows() {
        return state.rows().stream().filter(row -> row.replicas().contains(self));
    }
}
