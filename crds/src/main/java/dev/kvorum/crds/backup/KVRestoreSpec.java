package dev.kvorum.crds.backup;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import dev.kvorum.crds.names.NameOrReference;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Asks that keys of a backup be written into a running cluster. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(value = "self == oldSelf", message = "spec cannot change; create another KVRestore")
@ValidationRule(value = BackupRules.BEFORE_RULE, message = BackupRules.BEFORE_AN_ID)
@ValidationRule(value = BackupRules.AT_RULE, message = BackupRules.AT_AND_MORE)
public record KVRestoreSpec(
        @JsonPropertyDescription("The KVCluster in the same namespace, as {name: demo} or just demo.")
        @JsonDeserialize(using = NameOrReference.class)
        @Required
        @Size(min = 1, max = 63)
        @Pattern(BackupRules.NAME)
        String cluster,

        @JsonPropertyDescription("A backup ID, or latest for the newest completed backup.")
        @Default(Restore.LATEST)
        @Size(max = 64)
        @Pattern(BackupRules.ID)
        String backup,

        @JsonPropertyDescription(
                "With latest, considers only backups that started before this time, such as 2027-01-05T09:00:00Z.")
        @Size(max = 128)
        @ValidationRule(value = BackupRules.ZONE_RULE, message = "spec.before" + BackupRules.NO_ZONE)
        @Nullable
        String before,

        @JsonPropertyDescription("Restores the last recovery point up to this time, such as 2027-01-05T09:00:00Z or"
                + " 2027-01-05 10:00 Europe/Berlin, or with latest the newest. Needs the KVCluster's"
                + " backup.continuous.")
        @Size(max = 128)
        @ValidationRule(value = BackupRules.ZONE_RULE, message = "spec.at" + BackupRules.NO_ZONE)
        @Nullable
        String at,

        @JsonPropertyDescription("The bucket to read from the backup.")
        @Required
        @Size(min = 1, max = 63)
        @Pattern(BackupRules.NAME)
        String bucket,

        @JsonPropertyDescription("Restores only this database of a Redis bucket, under the same number.")
        @Min(0)
        @Max(15)
        @Nullable
        Integer database,

        @JsonPropertyDescription("Restores only keys with this prefix.") @Size(max = 256) @Nullable
        String prefix,

        @JsonPropertyDescription("The bucket to restore into. Defaults to bucket. Another bucket is created if it does"
                + " not exist, with the settings that bucket has in the backup, except for its database number.")
        @Size(min = 1, max = 63)
        @Pattern(BackupRules.NAME)
        @Nullable
        String into,

        @JsonPropertyDescription("What happens to keys that already exist.") @Default("Keep")
        Existing existing,

        @JsonPropertyDescription("Completes even if keys are kept whose values differ from the backup's. Otherwise such"
                + " a restore is Partial.")
        @Nullable
        Boolean merge) {

    public KVRestoreSpec {
        backup = Objects.requireNonNullElse(backup, Restore.LATEST);
        existing = Objects.requireNonNullElse(existing, Existing.KEEP);
    }

    /** What becomes of a key that the cluster has. */
    public enum Existing {
        @JsonProperty("Keep")
        KEEP,
        @JsonProperty("Overwrite")
        OVERWRITE
    }
}
