package dev.kvorum.crds.spec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import java.util.Objects;

/** Settings for rolling restarts after a change of the spec. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Rolling(
        @JsonPropertyDescription("How many nodes of one zone may restart together, if every shard keeps its quorum.")
        @Default("1")
        @Min(1)
        @Max(64)
        Integer maxUnavailable) {

    static final Rolling DEFAULT = new Rolling(1);

    public Rolling {
        maxUnavailable = Objects.requireNonNullElse(maxUnavailable, 1);
    }
}
