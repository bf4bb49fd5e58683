package dev.kvorum.crds.status;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import org.jspecify.annotations.Nullable;

/** A bucket as the nodes hold it, with the fields against which the API server checks a change of the spec. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record BucketStatus(
        @JsonPropertyDescription("The bucket's name.") @Required @Size(max = 63)
        String name,

        @JsonPropertyDescription(
                "The ID for the annotation kvorum.dev/delete-buckets. Unset while the nodes are too old.")
        @Size(max = 72)
        @Nullable
        String id,

        @JsonPropertyDescription(
                "False if neither the spec nor a KVUser asks for it. It keeps its data until it is deleted.")
        boolean listed,

        @JsonPropertyDescription("The bucket's mode.") @Required @Size(max = 16)
        String mode,

        @JsonPropertyDescription("The bucket's conflict rule.") @Required @Size(max = 16)
        String conflict,

        @JsonPropertyDescription("Whether its keys share one slot.") @Required
        boolean oneSlot,

        @JsonPropertyDescription("The current limit, which the spec cannot lower.") @Required
        int maxPairBytes,

        @JsonPropertyDescription("True for a Redis bucket.") @JsonInclude(JsonInclude.Include.NON_DEFAULT)
        boolean redis,

        @JsonPropertyDescription("True if its transactions may span slots.")
        @JsonInclude(JsonInclude.Include.NON_DEFAULT)
        boolean crossSlot) {

    public static final int MAX_LISTED = 128;
}
