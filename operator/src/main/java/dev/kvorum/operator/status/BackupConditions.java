package dev.kvorum.operator.status;

import dev.kvorum.crds.backup.Restore;
import dev.kvorum.keys.backup.Times;
import dev.kvorum.operator.node.BootstrapDocument;
import dev.kvorum.operator.node.BootstrapDocument.Origin;
import dev.kvorum.operator.node.jobs.JobsReport.OtherCluster;
import dev.kvorum.operator.observe.Observed;
import dev.kvorum.operator.plan.spec.RestoreTimes;
import dev.kvorum.operator.plan.step.ConditionType;
import dev.kvorum.operator.plan.step.Plan;
import dev.kvorum.operator.plan.step.Reason;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/** The conditions that only a cluster with {@code spec.backup} or {@code spec.restore} has. */
record BackupConditions(Observed seen, Conditions conditions) {
    private static final String ONLY_AT_BOOTSTRAP = "spec.restore acts only when a new KVCluster starts on new PVCs."
            + " To write a backup into the running cluster, apply a KVRestore with its id from kvorum backup list";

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
                "the prefix holds backups of other clusters. If this cluster should have their data,"
                        + " restore one by its id."
                        + " Otherwise give each its own spec.backup.store.prefix,"
                        + " and move or delete their directories: "
                        + others.stream()
                                .map(other -> "%s has backup %s in %s"
                                        .formatted(
                                                Objects.requireNonNullElse(other.clusterName(), "a cluster"),
                                                other.id(),
                                                other.clusterId()))
                                .collect(Collectors.joining(", ")));
    }

    /** The spec may have changed since the bootstrap. */
    private static boolean isAsked(Origin origin, Restore asked) {
        try {
            return new RestoreTimes(asked)
                    .at()
                    .map(time -> origin.point() != null
                            && !Instant.parse(origin.point()).isAfter(time))
                    .orElseGet(() -> List.of(Restore.LATEST, origin.backup()).contains(asked.backup()));
        } catch (Times.Invalid reportedAsInvalidSpec) {
            return false;
        }
    }

    private void judgeRestore(Restore asked) {
        Optional<Origin> loaded = seen.document().map(BootstrapDocument::origin);
        if (loaded.filter(origin -> isAsked(origin, asked)).isPresent()) {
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
