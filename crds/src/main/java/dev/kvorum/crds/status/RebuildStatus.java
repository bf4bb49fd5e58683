package dev.kvorum.crds.status;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import org.jspecify.annotations.Nullable;

/** How far one node is with copying its shards from other replicas. The figures count from the start of its process. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record RebuildStatus(
        @JsonPropertyDescription("The node that copies.") @Required @Size(max = 63)
        String node,

        @JsonPropertyDescription("Shards that it has copied.")
        int shardsDone,

        @JsonPropertyDescription("Shards that it has yet to copy.")
        int shardsLeft,

        @JsonPropertyDescription("Keys received; one that comes from two replicas counts twice.")
        long keys,

        @JsonPropertyDescription("Bytes of those keys and their values.")
        long bytes,

        @JsonPropertyDescription("Average rate so far.") long bytesPerSecond,

        @JsonPropertyDescription("Estimated time left; absent until the first shard is done.") @Nullable
        Long secondsLeft) {

    /** How many nodes a status lists at most. */
    public static final int MOST_LISTED = 32;
}
