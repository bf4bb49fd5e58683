package dev.kvorum.core.node.discard;

import dev.kvorum.core.authority.command.VolumeId;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.authority.state.NodeEntry;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.change.Row;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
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
