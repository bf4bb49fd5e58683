package dev.kvorum.core.node.backup;

import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.backup.catalogue.BackupRef;
import dev.kvorum.core.backup.catalogue.Heading;
import dev.kvorum.core.backup.catalogue.RestoreSource;
import dev.kvorum.core.backup.job.JobOrder;
import dev.kvorum.core.backup.job.RestoreClaim;
import dev.kvorum.core.backup.job.Subject;
import dev.kvorum.core.lane.cut.CutOrder;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.SlotRange;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What a {@link JobRunner} asks of its shell. No answer may come within the step that asked. */
public sealed interface JobEffect {
    /** Work that ends with the named input, or with  {@code Failed}. */
    sealed interface Task extends JobEffect {
        long task();
    }

    /** Submits the command to the authority: {@code Done} or {@code Unanswered}. */
    record Submit(long task, Command command) implements Task {}

    /** Lists the store: {@code Listed}. */
    record ListStore(long task) implements Task {}

    /** Reads the manifests of a backup and its parents, and lists their files: {@code Checked}. */
    record CheckChain(long task, BackupRef backup) implements Task {}

    /** Lists the manifests of the change logs of these clusters: {@code LogsListed}. */
    record ListLogs(long task, List<String> clusters) implements Task {}

    /** Like {@link CheckChain}, also for the log up to the point: {@code Checked}, with the buckets of the point. */
    record CheckPoint(long task, RestoreSource source) implements Task {}

    /**
     * Records the claim under the last of these clusters, unless one of them has another uid's: {@code Done}.
     *
     * @param doubt if there is one, it also fails without a record of its own
     */
    record Claim(long task, RestoreClaim claim, List<String> clusters, RestoreClaim.Doubt doubt) implements Task {}

    /** Writes the missing records of the restores, and the manifest if all its files are there: {@code Done}. */
    record WriteManifest(
            long task,
            Heading heading,
            List<BucketSettings> buckets,
            Map<SlotRange, Long> attempts,
            List<RestoreClaim> restores)
            implements Task {}

    /** Deletes the manifests of these backups in order, then their other files: {@code Done}. */
    record Delete(long task, List<BackupRef> backups) implements Task {}

    /**
     * Asks the lane for a cut of the shard, and uploads it under a new attempt id: {@code Taken} or {@code NotCut}. */
    record TakeRange(long task, Subject backup, CutOrder cut) implements Task {}

    /**
     * Asks the lane for a part of a joint cut, and keeps its snapshot until {@link ReleaseCut}: {@code Done} or {@code
     * NotCut}.
     */
    record HoldCut(long task, CutOrder order) implements Task {}

    /** Answers {@link JobInput.CutWaits}. A cut is named by the task of its {@link HoldCut}. */
    record ResumeCut(long cut) implements JobEffect {}

    /**
     * Uploads what earlier attempts lack of the snapshot, under a new attempt id: {@code Taken}. It can be repeated
     * after a failure.
     */
    record UploadCut(long task, Subject backup, long cut) implements Task {}

    /** Ends the cut, or releases its snapshot. Follows each {@link HoldCut} once. */
    record ReleaseCut(long cut) implements JobEffect {}

    /**
     * Reads and checks a range, and writes the selected keys, if any, into the cluster: {@code RangeRead}.
     *
     * @param beganMs when the job began, by the cluster's clock
     */
    record ReadRange(
            long task, RestoreSource source, SlotRange slots, JobOrder.@Nullable Selection selection, long beganMs)
            implements Task {
        public BackupRef backup() {
            return source.backup();
        }
    }

    /** The task is needless, and may end early. */
    record Abandon(long task) implements JobEffect {}
}
