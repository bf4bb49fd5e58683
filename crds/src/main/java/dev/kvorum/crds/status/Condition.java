package dev.kvorum.crds.status;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import org.jspecify.annotations.Nullable;

/**
 * One status condition of a cluster or a user, in the usual form of Kubernetes.
 *
 * @param status {@code True}, {@code False} or {@code Unknown}
 * @param reason a CamelCase word from a fixed list in {@code docs/reference}
 * @param lastTransitionTime when {@code status} last changed, in RFC 3339 format
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Condition(
        @JsonPropertyDescription("The name of the condition.") @Required @Size(min = 1, max = 64)
        String type,

        @JsonPropertyDescription("True, False or Unknown.") @Required @Size(max = 8)
        String status,

        @JsonPropertyDescription("The generation of the spec that was evaluated.") @Nullable
        Long observedGeneration,

        @JsonPropertyDescription("When the status last changed.") @Required @Size(max = 40)
        String lastTransitionTime,

        @JsonPropertyDescription("The cause, as one word for programs.") @Required @Size(min = 1, max = 64)
        String reason,

        @JsonPropertyDescription("The details, and what to do next.") @Required @Size(max = 1024)
        String message) {}
