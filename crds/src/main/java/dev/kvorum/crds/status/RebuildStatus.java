package dev.kvorum.crds.status;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import org.jspecify.annotations.Nullable;

/**
 * The progress of one node that copies its shards from other replicas, for example after it lost its volume. The
 * figures count from the start of the node's process.
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record RebuildStatus(
        @JsonPropertyDescription("The node being rebuilt.") @Required @Size(max = 63)
        String node,

        @JsonPropertyDescription("Shards copied so far.") int shardsDone,

        @JsonPropertyDescription("Shards still to copy.") int shardsLeft,

        @JsonPropertyDescription("Keys received; one that comes from two replicas counts twice.")
        long keys,

        @JsonPropertyDescription("Bytes of the keys and values received.")
        long bytes,

        @JsonPropertyDescription("Average throughput so far.")
        long bytesPerSecond,

        @JsonPropertyDescription("Estimated seconds remaining, once the first shard is done.") @Nullable
        Long secondsLeft) {

    /** The most nodes whose copy progress is listed in {@code status.rebuilds} of a KVCluster. */
    public static final int MAX_LISTED = 32;
}
