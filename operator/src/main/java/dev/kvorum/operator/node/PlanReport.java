package dev.kvorum.operator.node;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.util.List;

/**
 * The cost of a proposed ring change, as the cluster computes it ({@code POST /admin/v1/ring/plans}). Bytes and seconds
 * are estimates.
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record PlanReport(
        int moves,
        int lowerBound,
        long bytes,
        long seconds,
        int shardsAtRisk,
        List<String> warnings,
        List<Intake> nodes) {
    /** How many bytes one node would receive if the planned moves of shards were carried out. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Intake(String name, long bytesIn) {}
}
