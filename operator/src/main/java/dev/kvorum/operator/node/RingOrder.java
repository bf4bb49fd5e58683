package dev.kvorum.operator.node;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A request about the ring that the authority (the cluster's Raft group) decides. Each is safe to repeat. */
public sealed interface RingOrder {
    /**
     * Divides the shards among these nodes.
     *
     * @param supersedes id of the running change, if there is one
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Change(List<Share> nodes, @Nullable String supersedes) implements RingOrder {}

    /** Takes a node out of the cluster for good. The authority refuses while the node holds shards or votes. */
    record Retire(String id) implements RingOrder {}

    /** Doubles the number of shards to this one. */
    record Split(int shards) implements RingOrder {}

    /** Limits how fast shards move. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record Throttle(int maxConcurrentMovesPerNode, long bytesPerSecondPerNode) implements RingOrder {}

    /** A node and its share of the shards, relative to the others. */
    record Share(String id, int weight) {}
}
