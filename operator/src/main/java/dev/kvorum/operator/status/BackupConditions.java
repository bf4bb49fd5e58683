package dev.kvorum.operator.status;

import dev.kvorum.crds.backup.Restore;
import dev.kvorum.operator.node.BootstrapDocument.Origin;
import dev.kvorum.operator.node.jobs.JobsReport.OtherCluster;
import dev.kvorum.operator.observe.Observed;
import dev.kvorum.operator.plan.restore.RestoreCheck;
import dev.kvorum.operator.plan.step.ConditionType;
import dev.kvorum.operator.plan.step.Plan;
import dev.kvorum.operator.plan.step.Reason;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/** The conditions that only a cluster with {@code spec.backup} or {@code spec.restore} has. */
record BackupConditions(Observed seen, Conditions conditions) {
    private static final String ONLY_AT_BOOTSTRAP = "spec.restore acts only when a new KVCluster starts on new PVCs."
            + " To write a backup into the running cluster, apply a KVRestore";

    void add(BackupReport backups, Plan plan) {
        backups.finding().ifPresent(found -> {
            String status = found.reason() == Reason.BACKUP_COMPLETED ? "True" : "False";
            conditions.add(ConditionType.BACKED_UP, status, found.reason(), found.message());
            backups.others()
                    .ifPresentOrElse(this::judgePrefix, () -> conditions.keep(ConditionType.BACKUP_PREFIX_SHARED));
        });
        backups.archiving()
                .ifPresent(found -> conditions.add(
                        found.type(),
                        found.reason().isArchiving() ? "True" : "False",
                        found.reason(),
                        found.message()));
        if (seen.spec().restore() != null && plan.clusterId().isPresent()) {
            judgeRestore(seen.spec().restore());
        }
    }

    private void judgePrefix(List<OtherCluster> others) {
        if (others.isEmpty()) {
            conditions.add(
                    ConditionType.BACKUP_PREFIX_SHARED,
                    "False",
                    Reason.OWN_BACKUPS_ONLY,
                    "no other cluster writes to the prefix");
            return;
        }
        conditions.add(
                ConditionType.BACKUP_PREFIX_SHARED,
                "True",
                Reason.FOREIGN_BACKUPS,
                "the prefix holds backups of other clusters. If this cluster should have the data of one, delete this"
                        + " KVCluster and its nodes' PVCs, and apply it with that clusterId in spec.restore, which"
                        + " restores its newest backup and its change log. Otherwise give each its own"
                        + " spec.backup.store.prefix, and move or delete the directories of these names. They are "
                        + others.stream()
                                .map(other -> "clusterId: %s (%s, last backup %s)"
                                        .formatted(
                                                other.clusterId(),
                                                Objects.requireNonNullElse(other.clusterName(), "a cluster"),
                                                other.id()))
                                .collect(Collectors.joining(", ")));
    }

    private void judgeRestore(Restore asked) {
        var check = new RestoreCheck(seen);
        Optional<String> obstacle = check.obstacle();
        Optional<Origin> loaded = check.loaded();
        if (obstacle.isPresent()) {
            conditions.add(ConditionType.RESTORED, "False", Reason.RESTORE_BLOCKED, obstacle.get());
        } else if (loaded.isPresent()) {
            conditions.add(
                    ConditionType.RESTORED,
                    "True",
                    Reason.BACKUP_LOADED,
                    "the cluster was bootstrapped from " + loaded.get().description() + ". " + ONLY_AT_BOOTSTRAP);
        } else {
            String why = asked.ifNone() == Restore.IfNone.EMPTY ? "the store had no backup, or " : "";
            conditions.add(
                    ConditionType.RESTORED,
                    "False",
                    Reason.RESTORE_SKIPPED,
                    why + "the cluster existed already. " + ONLY_AT_BOOTSTRAP);
        }
    }
}
