package dev.kvorum.operator.node;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.util.List;

/** What a ring change would cost ({@code POST /admin/v1/ring/plans}). Bytes and seconds are estimates. */
@JsonIgnoreProperties(ignoreUnknown = true)
public record PlanReport(
        int moves,
        int lowerBound,
        long bytes,
        long seconds,
        int shardsAtRisk,
        List<String> warnings,
        List<Intake> nodes) {
    /** How much one node would receive. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Intake(String name, long bytesIn) {}
}
