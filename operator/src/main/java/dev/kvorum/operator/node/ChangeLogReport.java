package dev.kvorum.operator.node;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The state of the cluster's change log, as one node reports it.
 *
 * @param state {@code starting}, {@code archiving}, {@code blocked}, {@code gap} or {@code off}
 * @param newestPoint the newest point that can be restored; null without one
 * @param newestPointAgeMs by the nodes' clock, so that the operator's own does not matter
 * @param unbrokenSince the first point since the last gap or pause, which retention may have deleted
 * @param settled whether one node may stop without risking a gap
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record ChangeLogReport(
        String state,
        long intervalMs,
        @Nullable String newestPoint,
        @Nullable Long newestPointAgeMs,
        @Nullable String unbrokenSince,
        long gaps,
        LoadReport.@Nullable Cause problem,
        boolean settled) {

    public static final String STARTING = "starting";
    public static final String ARCHIVING = "archiving";
    public static final String BLOCKED = "blocked";
    public static final String GAP = "gap";
    public static final String OFF = "off";

    /** The age from which a point is overdue. An idle cluster stores only one a minute. */
    public static Duration maxAge(long intervalMs) {
        return Duration.ofMillis(Math.max(120_000, 3 * intervalMs));
    }

    public boolean is(String wanted) {
        return state.equals(wanted);
    }

    public boolean isOverdue() {
        return newestPointAgeMs == null || newestPointAgeMs > maxAge(intervalMs).toMillis();
    }

    /** Without what changes with each point or failed attempt. */
    ChangeLogReport calm() {
        return new ChangeLogReport(
                state,
                intervalMs,
                null,
                isOverdue() ? null : 0L,
                null,
                gaps,
                problem == null ? null : new LoadReport.Cause(problem.code(), ""),
                settled);
    }
}
