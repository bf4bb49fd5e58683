package dev.kvorum.crds.status;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;

/** A stop of nodes that waits for a recovery point. It is stored so that a new operator does not wait again. */
public record DelayedStop(
        @JsonPropertyDescription("The UID of the pod that is to stop, or sleep for all pods.") @Size(max = 128)
        String target,

        @JsonPropertyDescription("When the wait began. It ends after 30 s at the latest.") @Size(max = 40)
        String since) {}
