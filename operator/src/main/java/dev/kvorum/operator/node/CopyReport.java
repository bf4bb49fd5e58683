package dev.kvorum.operator.node;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import org.jspecify.annotations.Nullable;

/**
 * How far a node is with copying shards from other replicas ({@code GET /admin/v1/transitions}).
 *
 * @param secondsLeft null until the first shard is done
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record CopyReport(
        int shardsDone,
        int shardsLeft,
        long keys,
        long bytes,
        long bytesPerSecond,
        @Nullable Long secondsLeft) {}
