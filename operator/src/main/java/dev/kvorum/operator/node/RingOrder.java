package dev.kvorum.operator.node;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A request to the authority about shards or members, such as to move shards or to retire a node. Each is safe to
 * repeat.
 */
public sealed interface RingOrder {
    /**
     * Begins a ring change to these nodes.
     *
     * @param supersedes id of the running change that this one replaces; null if none runs
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Change(List<Share> nodes, @Nullable String supersedes) implements RingOrder {}

    /** Retires a node. The cluster refuses while the node holds shards or is a voter. */
    record Retire(String id) implements RingOrder {}

    /**
     * Declares the volume of a node lost, so that no move and no barrier waits for it. It cannot be taken back.
     *
     * @param volumeId null for the volume that the node has registered, if the list of members does not tell it
     */
    record Lose(String id, @Nullable String volumeId) implements RingOrder {}

    /** As {@link Lose}, but the authority refuses unless the other replicas are complete and hold every write. */
    record LoseIfSafe(String id, @Nullable String volumeId) implements RingOrder {}

    /** Splits every shard in two. {@code shards} is the number of shards after the split. */
    record Split(int shards) implements RingOrder {}

    /** Makes this replica the shard's home, unless the shard has changed since the ring had this epoch. */
    record MoveHome(int shard, String node, long epoch) implements RingOrder {}

    /** Deletes the bucket with this id, and its keys. */
    record DeleteBucket(String id) implements RingOrder {}

    /** Limits how fast shards move. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record Throttle(int maxConcurrentMovesPerNode, long bytesPerSecondPerNode) implements RingOrder {}

    /** A node and its share of the shards, relative to the others. */
    record Share(String id, int weight) {}
}
