package dev.kvorum.server.volume;

import dev.kvorum.core.authority.state.NodeEntry;
import dev.kvorum.core.authority.state.ShardState;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.door.NodeView;
import java.util.stream.Stream;

/**
 * Tells whether this node could discard its data now and copy everything back from other replicas. May be used from any
 * thread.
 */
public record OtherReplicas(NodeView node, NodeId self, String volumeId) {

    /**
     * Whether every acknowledged write of this node's shards is also on another node. That requires that no bucket ever
     * had a write quorum of 1, and that no other replica has lost data.
     */
    public boolean holdEverything() {
        CurrentRing founded = node.founded();
        return founded != null
                && knowsVolume(founded)
                && founded.state().weakestWrite() > 1
                && ownShards(founded)
                        .flatMap(shard -> shard.incomplete().stream()
                                .filter(replica -> !shard.row().isArrivingAt(replica)))
                        .allMatch(self::equals);
    }

    /**
     * Whether this node can discard its damaged data now without an outage or a loss. All other replicas of its shards
     * must be alive, and must hold every acknowledged write between them.
     */
    public boolean canStandIn() {
        CurrentRing founded = node.founded();
        return founded != null
                && holdEverything()
                && ownShards(founded)
                        .allMatch(shard -> node.liveReplicas(shard.shard())
                                >= founded.ring().factor());
    }

    /**
     * Whether this node's copy of the cluster state is recent enough to list its present data directory. Only then may
     * the node rely on that copy when it decides to discard its data. An older one may not show that the other replicas
     * have lost theirs.
     */
    private boolean knowsVolume(CurrentRing founded) {
        NodeEntry entry = founded.state().node(self);
        return entry != null
                && entry.registered() != null
                && entry.registered().volume().toString().equals(volumeId);
    }

    private Stream<ShardState> ownShards(CurrentRing founded) {
        return founded.state().shards().stream()
                .filter(shard -> shard.entry().replicas().contains(self));
    }
}
