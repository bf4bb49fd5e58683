package dev.kvorum.operator.node.jobs;

import dev.kvorum.crds.backup.JobStatus;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A job as the authority has recorded it.
 *
 * @param backup the one that it writes or reads; null until {@code latest} is resolved
 * @param cause what holds it up, or why it has not completed
 * @param note what a completed restore has not brought back
 * @param point the time of the recovery point that it reads, if any
 */
public record JobReport(
        String id,
        String kind,
        @Nullable String name,
        String phase,
        @Nullable String backup,
        long askedAtMs,
        @Nullable Long beganAtMs,
        long keys,
        long bytes,
        @Nullable Long secondsLeft,
        @Nullable Cause cause,
        @Nullable String note,
        @Nullable String point) {

    public static final String BACKUP = "backup";
    public static final String REHEARSAL = "rehearsal";

    /** A phase that this release does not know counts as running. */
    public JobStatus.Phase state() {
        return Stream.of(JobStatus.Phase.values())
                .filter(known -> known.name().equalsIgnoreCase(phase))
                .findAny()
                .orElse(JobStatus.Phase.RUNNING);
    }

    public boolean hasEnded() {
        return state().isFinal();
    }

    /** Whether it has this name, with or without a digest behind it. */
    public boolean isNamed(String wanted) {
        return name != null && (name.equals(wanted) || name.startsWith(wanted + ":"));
    }

    /** The same job, judged differently. */
    public JobReport in(JobStatus.Phase other, @Nullable Cause why, @Nullable String noted) {
        return new JobReport(
                id,
                kind,
                name,
                other.name(),
                backup,
                askedAtMs,
                beganAtMs,
                keys,
                bytes,
                secondsLeft,
                why,
                noted,
                point);
    }

    public Instant began() {
        return Instant.ofEpochMilli(Objects.requireNonNullElse(beganAtMs, askedAtMs))
                .truncatedTo(ChronoUnit.SECONDS);
    }

    /** A code such as {@code store_full}, and a sentence that names node and file. */
    public record Cause(String code, String message) {}
}
