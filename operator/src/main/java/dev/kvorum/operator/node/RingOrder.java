package dev.kvorum.operator.node;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A request to the cluster's Raft group about shards or members, such as to move shards or to remove a node. Each is
 * safe to repeat.
 */
public sealed interface RingOrder {
    /**
     * Redistributes all shards over these nodes.
     *
     * @param supersedes id of the running redistribution that this one replaces; null if none runs
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Change(List<Share> nodes, @Nullable String supersedes) implements RingOrder {}

    /**
     * Removes a node from the cluster for good. The cluster refuses while the node holds shards or is a voter of its
     * Raft group.
     */
    record Retire(String id) implements RingOrder {}

    /**
     * Declares the volume of a node lost, so that no move and no barrier waits for it. It cannot be taken back.
     *
     * @param volumeId null for the volume that the node has registered, if the list of members does not tell it
     */
    record Lose(String id, @Nullable String volumeId) implements RingOrder {}

    /** Splits every shard in two. {@code shards} is the number of shards after the split. */
    record Split(int shards) implements RingOrder {}

    /** Limits how fast shards move. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record Throttle(int maxConcurrentMovesPerNode, long bytesPerSecondPerNode) implements RingOrder {}

    /** A node and its share of the shards, relative to the others. */
    record Share(String id, int weight) {}
}
