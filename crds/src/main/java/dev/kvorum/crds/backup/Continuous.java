package dev.kvorum.crds.backup;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The change log, with which a cluster can be restored to a time between its backups. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Continuous(
        @JsonPropertyDescription("Time between two recovery points, from 1s to 10m.")
        @Default(INTERVAL)
        @Size(max = 8)
        @ValidationRule(value = BackupRules.INTERVAL_RULE, message = BackupRules.NO_INTERVAL)
        String interval,

        @JsonPropertyDescription("How long the change log is kept. By default and at most, as long as its backups.")
        @Size(max = 8)
        @ValidationRule(value = BackupRules.SPAN_RULE, message = "spec.backup.continuous.keep" + BackupRules.NO_SPAN)
        @Nullable
        String keep) {

    private static final String INTERVAL = "5s";

    public Continuous {
        interval = Objects.requireNonNullElse(interval, INTERVAL);
    }
}
