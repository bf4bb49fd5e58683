package dev.kvorum.crds.status;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import org.jspecify.annotations.Nullable;

/**
 * The autoscaler's last decision: how many nodes it wants, and why.
 *
 * @param since when it made this decision, in RFC 3339 format
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record AutoscalerStatus(
        @JsonPropertyDescription("The desired number of nodes.") @Nullable
        Integer targetReplicas,

        @JsonPropertyDescription("The reason, with the load at the time of the decision.") @Size(max = 256) @Nullable
        String reason,

        @JsonPropertyDescription("When it was decided.") @Size(max = 40) @Nullable
        String since) {}
