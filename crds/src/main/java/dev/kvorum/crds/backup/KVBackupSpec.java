package dev.kvorum.crds.backup;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import dev.kvorum.crds.names.NameOrReference;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.Objects;

/** Asks for one backup. */
@ValidationRule(value = "self == oldSelf", message = "spec cannot change; create another KVBackup")
public record KVBackupSpec(
        @JsonPropertyDescription("The KVCluster in the same namespace, as {name: demo} or just demo.")
        @JsonDeserialize(using = NameOrReference.class)
        @Required
        @Size(min = 1, max = 63)
        @Pattern(BackupRules.NAME)
        String cluster,

        @JsonPropertyDescription("Takes a full backup even if an incremental one would do.") @Default("false")
        Boolean full) {

    public KVBackupSpec {
        full = Objects.requireNonNullElse(full, false);
    }
}
