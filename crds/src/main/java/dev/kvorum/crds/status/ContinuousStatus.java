package dev.kvorum.crds.status;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import org.jspecify.annotations.Nullable;

/** To which times the change log can restore a cluster. Times are in RFC 3339 format. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ContinuousStatus(
        @JsonPropertyDescription("The newest recovery point. While Archiving is True, it is refreshed once a minute.")
        @Size(max = 40)
        @Nullable
        String newestPoint,

        @JsonPropertyDescription("The start of the unbroken range of recovery points, even if it has expired.")
        @Size(max = 40)
        @Nullable
        String unbrokenSince,

        @JsonPropertyDescription("How many gaps the change log has had.") @Nullable
        Long gaps) {}
