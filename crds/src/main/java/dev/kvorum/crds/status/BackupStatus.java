package dev.kvorum.crds.status;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import org.jspecify.annotations.Nullable;

/** The latest backup and rehearsal of a cluster, and where its schedules stand. Times are in RFC 3339 format. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record BackupStatus(
        @JsonPropertyDescription("When the newest completed backup began.") @Size(max = 40) @Nullable
        String lastCompleted,

        @JsonPropertyDescription("The id of that backup.") @Size(max = 64) @Nullable
        String lastCompletedId,

        @JsonPropertyDescription("From when a newer backup is overdue: the second time of the schedule after it.")
        @Size(max = 40)
        @Nullable
        String overdueAt,

        @JsonPropertyDescription("When the last rehearsal that passed began.") @Size(max = 40) @Nullable
        String lastRehearsed,

        @JsonPropertyDescription("Why the last rehearsal failed; absent once one passes.") @Size(max = 1024) @Nullable
        String rehearsalFailure,

        @JsonPropertyDescription("Times of the schedule up to this one are dealt with.") @Size(max = 40) @Nullable
        String scheduledUntil,

        @JsonPropertyDescription("The same for the times of rehearse.") @Size(max = 40) @Nullable
        String rehearsalsUntil) {}
