package dev.kvorum.crds.status;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import org.jspecify.annotations.Nullable;

/** The latest backup and rehearsal of a cluster, and where its schedules stand. Times are in RFC 3339 format. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record BackupStatus(
        @JsonPropertyDescription("When the newest completed backup started.") @Size(max = 40) @Nullable
        String lastCompleted,

        @JsonPropertyDescription("The ID of that backup.") @Size(max = 64) @Nullable
        String lastCompletedId,

        @JsonPropertyDescription("When the next backup becomes overdue: the second scheduled time after that backup.")
        @Size(max = 40)
        @Nullable
        String overdueAt,

        @JsonPropertyDescription("When the last successful restore test (rehearsal) started.") @Size(max = 40) @Nullable
        String lastRehearsed,

        @JsonPropertyDescription("Why the last rehearsal failed; cleared when one succeeds.")
        @Size(max = 1024)
        @Nullable
        String rehearsalFailure,

        @JsonPropertyDescription("The time up to which backup.schedule has been processed.") @Size(max = 40) @Nullable
        String scheduledUntil,

        @JsonPropertyDescription("The time up to which backup.rehearse has been processed.") @Size(max = 40) @Nullable
        String rehearsalsUntil,

        @JsonPropertyDescription("The recovery points of backup.continuous.") @Nullable
        ContinuousStatus continuous,

        @JsonPropertyDescription("The last restart, removal or sleep that waited for a recovery point.") @Nullable
        DelayedStop delayedStop) {

    public BackupStatus with(@Nullable DelayedStop stop) {
        return new BackupStatus(
                lastCompleted,
                lastCompletedId,
                overdueAt,
                lastRehearsed,
                rehearsalFailure,
                scheduledUntil,
                rehearsalsUntil,
                continuous,
                stop);
    }
}
