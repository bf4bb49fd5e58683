package dev.kvorum.operator.status;

import dev.kvorum.crds.status.BackupStatus;
import dev.kvorum.operator.node.jobs.JobsReport;
import dev.kvorum.operator.plan.step.Finding;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What a pass has found about the backups of a cluster.
 *
 * @param finding the condition {@code BackedUp}; empty without {@code spec.backup}, like {@code status}
 * @param archiving the condition {@code Archiving}; empty without {@code spec.backup.continuous}
 * @param others the other clusters under the prefix; empty if no node has told
 * @param lookAgain the time until a job or a schedule needs the next pass, if the periodic one would be too late
 */
public record BackupReport(
        Optional<Finding> finding,
        Optional<Finding> archiving,
        @Nullable BackupStatus status,
        Optional<List<JobsReport.OtherCluster>> others,
        Optional<Duration> lookAgain) {

    public static final BackupReport NONE =
            new BackupReport(Optional.empty(), Optional.empty(), null, Optional.empty(), Optional.empty());
}
