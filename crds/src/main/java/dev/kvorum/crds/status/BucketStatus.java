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

        @JsonPropertyDescription("Names it in kvorum.dev/delete-buckets. Absent while the nodes are too old.")
        @Size(max = 72)
        @Nullable
        String id,

        @JsonPropertyDescription("False if it has left the spec. It then keeps its data until it is deleted.")
        boolean listed,

        @JsonPropertyDescription("Its mode, which is final.") @Required @Size(max = 16)
        String mode,

        @JsonPropertyDescription("Its conflict rule, which is final.") @Required @Size(max = 16)
        String conflict,

        @JsonPropertyDescription("Whether its keys share one slot, which is final.") @Required
        boolean oneSlot,

        @JsonPropertyDescription("The spec cannot go below this.") @Required
        int maxPairBytes) {

    public static final int MAX_LISTED = 128;
}
