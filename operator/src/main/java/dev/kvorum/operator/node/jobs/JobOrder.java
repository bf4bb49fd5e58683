package dev.kvorum.operator.node.jobs;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/** A request about a job. Each is safe to repeat, because the same name gives the same job. */
public sealed interface JobOrder {

    /** Takes a backup. */
    record Take(String name, boolean full) implements JobOrder {}

    /** Rehearses the latest backup. */
    record Rehearse(String name) implements JobOrder {}

    /** Writes keys into the running cluster. It has one of {@code backup}, {@code before} and {@code at}. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Restore(
            String name,
            @Nullable String backup,
            @Nullable String before,
            @Nullable String at,
            String bucket,
            @Nullable Integer database,
            @Nullable String prefix,
            @Nullable String into,
            String existing)
            implements JobOrder {}

    /** Ends a job. */
    record Cancel(String id) implements JobOrder {}
}
