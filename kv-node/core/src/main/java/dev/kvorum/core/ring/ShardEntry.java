package dev.kvorum.core.ring;

import java.util.List;

/**
 * One entry of the ring's table: the nodes that hold a shard. Usually the first available one is the home.
 *
 * @param epoch the epoch of the ring in which this entry last changed. Replicas refuse requests that were sent under an
 *     older epoch of the entry. Since each shard has its own epoch, a change of one shard does not disturb requests for
 *     others
 * @param replicas distinct nodes, in order of preference as the home
 */
public record ShardEntry(int shard, long epoch, List<NodeId> replicas) {

    public ShardEntry {
        replicas = List.copyOf(replicas);
        if (replicas.isEmpty() || replicas.stream().distinct().count() != replicas.size()) {
            throw new IllegalArgumentException("shard " + shard + " needs distinct replicas, not " + replicas);
        }
    }

    public boolean isReplica(NodeId node) {
        return replicas.contains(node);
    }
}
