package dev.kvorum.crds.backup;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The backup or the recovery point from which a new cluster is founded. It has no effect on volumes that hold data. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(value = BackupRules.BEFORE_RULE, message = BackupRules.BEFORE_AN_ID)
@ValidationRule(value = BackupRules.AT_RULE, message = BackupRules.AT_AND_MORE)
public record Restore(
        @JsonPropertyDescription(
                "latest for the newest completed backup with the change log that follows it, or the ID of a backup,"
                        + " which is restored without the log.")
        @Default(Restore.LATEST)
        @Size(max = 64)
        @Pattern(BackupRules.ID)
        String backup,

        @JsonPropertyDescription(
                "Restores the last recovery point up to this time, such as 2027-01-05T09:00:00Z or 2027-01-05 10:00"
                        + " Europe/Berlin. Needs the change log of backup.continuous.")
        @Size(max = 128)
        @ValidationRule(value = BackupRules.ZONE_RULE, message = "spec.restore.at" + BackupRules.NO_ZONE)
        @Nullable
        String at,

        @JsonPropertyDescription("With latest, restores the newest backup that started before this time, without the"
                + " change log. Written like at.")
        @Size(max = 128)
        @ValidationRule(value = BackupRules.ZONE_RULE, message = "spec.restore.before" + BackupRules.NO_ZONE)
        @Nullable
        String before,

        @JsonPropertyDescription("If several clusters have written to the prefix, the one to restore: its former"
                + " status.clusterId, as RestoreRefused and BackupPrefixShared show it.")
        @Size(min = 1, max = 253)
        @Nullable
        String clusterId,

        @JsonPropertyDescription("Allows a backup ID that is partial or has later recovery points, and any choice from"
                + " a cluster that a restored one has continued. Remove it after the bootstrap.")
        @Nullable
        Boolean acceptLoss,

        @JsonPropertyDescription("What to do if the store has no backup. Fail does not"
                + " bootstrap the cluster; Empty bootstraps an empty one.")
        @Default("Fail")
        IfNone ifNone,

        @JsonPropertyDescription(
                "Where the backup is stored, with the fields of backup.store. Defaults to backup.store.")
        @Nullable
        Store store) {

    public static final String LATEST = "latest";

    public Restore {
        backup = Objects.requireNonNullElse(backup, LATEST);
        ifNone = Objects.requireNonNullElse(ifNone, IfNone.FAIL);
    }

    /** What happens if the store can be listed, and has no backup. */
    public enum IfNone {
        @JsonProperty("Fail")
        FAIL,
        @JsonProperty("Empty")
        EMPTY
    }
}
