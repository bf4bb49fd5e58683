package dev.kvorum.crds.backup;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.IntOrString;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Where and when a cluster is backed up, and for how long its backups are kept. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Backup(
        @JsonPropertyDescription("Where backups are stored. Set either s3 or claimName.") @Required
        Store store,

        @JsonPropertyDescription(
                "When to back up, as a five-field cron expression in UTC. If unset, backups run only on request.")
        @Size(max = 128)
        @ValidationRule(value = BackupRules.CRON_RULE, message = "spec.backup.schedule" + BackupRules.NO_CRON)
        @Nullable
        String schedule,

        @JsonPropertyDescription("A backup is full if the last full one is older than this, and otherwise incremental.")
        @Default(FULL_EVERY)
        @Size(max = 8)
        @ValidationRule(value = BackupRules.SPAN_RULE, message = "spec.backup.fullEvery" + BackupRules.NO_SPAN)
        String fullEvery,

        @JsonPropertyDescription("How long backups are kept. The newest completed one is never deleted.")
        @Default(KEEP)
        @Size(max = 8)
        @ValidationRule(value = BackupRules.SPAN_RULE, message = "spec.backup.keep" + BackupRules.NO_SPAN)
        String keep,

        @JsonPropertyDescription("Also writes a change log to the store, for point-in-time recovery. {} switches it on"
                + " with the defaults. No node restarts.")
        @Nullable
        Continuous continuous,

        @JsonPropertyDescription(
                "When to test that the latest backup can be restored, as a cron expression. If unset, never.")
        @Size(max = 128)
        @ValidationRule(value = BackupRules.CRON_RULE, message = "spec.backup.rehearse" + BackupRules.NO_CRON)
        @Nullable
        String rehearse,

        @JsonPropertyDescription("Throughput limit of each node, in bytes per second.")
        @Default(RATE)
        @ValidationRule(
                value = "type(self) == int ? self >= 1 && self <= 2147483647 : self.matches('" + BackupRules.RATE
                        + "')",
                message = BackupRules.NO_RATE)
        IntOrString bytesPerSecondPerNode) {

    private static final String FULL_EVERY = "24h";
    private static final String KEEP = "14d";
    private static final String RATE = "50Mi";

    public Backup {
        fullEvery = Objects.requireNonNullElse(fullEvery, FULL_EVERY);
        keep = Objects.requireNonNullElse(keep, KEEP);
        bytesPerSecondPerNode = Objects.requireNonNullElse(bytesPerSecondPerNode, new IntOrString(RATE));
    }
}
