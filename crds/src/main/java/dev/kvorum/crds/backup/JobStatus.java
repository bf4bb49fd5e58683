package dev.kvorum.crds.backup;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.kvorum.crds.status.Condition;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** How far a KVBackup or a KVRestore has come. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record JobStatus(
        @JsonPropertyDescription("The generation of the spec that this status describes.") @Nullable
        Long observedGeneration,

        @JsonPropertyDescription("Waiting, Running, or one of the final Completed, Partial and Failed.") @Required
        Phase phase,

        @JsonPropertyDescription("The ID of the job in the cluster.") @Size(max = 64) @Nullable
        String id,

        @JsonPropertyDescription("The ID of the backup that is written or read.") @Size(max = 64) @Nullable
        String backup,

        @JsonPropertyDescription("For a KVRestore with at, the time of the recovery point that was chosen.")
        @Size(max = 64)
        @Nullable
        String point,

        @JsonPropertyDescription("For a KVRestore with database, the one that its job restores.") @Nullable
        Integer database,

        @JsonPropertyDescription("Keys processed so far.") @Nullable
        Long keys,

        @JsonPropertyDescription("Bytes processed so far.") @Nullable
        Long bytes,

        @JsonPropertyDescription("Estimated seconds remaining, while the job runs.") @Nullable
        Long secondsLeft,

        @JsonPropertyDescription(
                "Complete; Reconciling until the job ends; then Finished, and Stalled unless it is Complete.")
        @Size(max = 4)
        List<Condition> conditions) {

    public JobStatus {
        conditions = List.copyOf(Objects.requireNonNullElse(conditions, List.of()));
    }

    public JobStatus withConditions(List<Condition> others) {
        return new JobStatus(observedGeneration, phase, id, backup, point, database, keys, bytes, secondsLeft, others);
    }

    /** The steps in the life of a job. */
    public enum Phase {
        @JsonProperty("Waiting")
        WAITING,
        @JsonProperty("Running")
        RUNNING,
        @JsonProperty("Completed")
        COMPLETED,
        @JsonProperty("Partial")
        PARTIAL,
        @JsonProperty("Failed")
        FAILED;

        public boolean isFinal() {
            return this != WAITING && this != RUNNING;
        }
    }
}
