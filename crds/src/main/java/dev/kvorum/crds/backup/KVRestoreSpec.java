package dev.kvorum.crds.backup;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import dev.kvorum.crds.names.NameOrReference;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Asks that keys of a backup be written into a running cluster. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(value = "self == oldSelf", message = "spec cannot change; make another KVRestore")
@ValidationRule(value = BackupRules.BEFORE_RULE, message = BackupRules.BEFORE_AN_ID)
public record KVRestoreSpec(
        @JsonPropertyDescription("The KVCluster, in the same namespace: {name: demo} as in a KVUser, or just demo.")
        @JsonDeserialize(using = NameOrReference.class)
        @Required
        @Size(min = 1, max = 63)
        @Pattern(BackupRules.NAME)
        String cluster,

        @JsonPropertyDescription("The id of a backup, or latest: the newest completed one.")
        @Default(Restore.LATEST)
        @Size(max = 64)
        @Pattern(BackupRules.ID)
        String backup,

        @JsonPropertyDescription(
                "With latest: only a backup that began before this time, such as 2027-01-05T09:00:00Z.")
        @Size(max = 20)
        @Pattern(BackupRules.TIME)
        @Nullable
        String before,

        @JsonPropertyDescription("The bucket in the backup.")
        @Required
        @Size(min = 1, max = 63)
        @Pattern(BackupRules.NAME)
        String bucket,

        @JsonPropertyDescription("Only keys that begin with this text. Absent: all keys.") @Size(max = 256) @Nullable
        String prefix,

        @JsonPropertyDescription("The bucket that gets the keys, which must exist. Absent: the same as bucket.")
        @Size(min = 1, max = 63)
        @Pattern(BackupRules.NAME)
        @Nullable
        String into,

        @JsonPropertyDescription("Keep writes only absent keys. Overwrite writes all.") @Default("Keep")
        Existing existing) {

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
