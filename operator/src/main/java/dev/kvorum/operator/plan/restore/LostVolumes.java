package dev.kvorum.operator.plan.restore;

import dev.kvorum.crds.status.BackupStatus;
import dev.kvorum.crds.status.ContinuousStatus;
import dev.kvorum.crds.status.KVClusterStatus;
import dev.kvorum.operator.node.NodeReport;
import dev.kvorum.operator.observe.Observed;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Tells the way from the loss of all volumes to the backup. The operator does not take it by itself, because a volume
 * that is only detached holds later writes than any backup.
 *
 * @param pods all that are to run
 */
public record LostVolumes(Observed seen, List<String> pods) {
    /** For a cluster that has had data, and of which no node with data answers. Empty while nodes may be starting. */
    public Optional<String> advice() {
        if (pods.stream().allMatch(this::isEmpty)) {
            return Optional.of("all volumes are empty. Unless the former ones can come back, " + steps());
        }
        return pods.stream()
                        .allMatch(pod -> isEmpty(pod)
                                || seen.pod(pod)
                                        .filter(there -> there.unscheduled() != null)
                                        .isPresent())
                ? Optional.of(
                        "no node with data has a host; bring the hosts back. Only if all volumes are permanently lost, "
                                + steps())
                : Optional.empty();
    }

    private boolean isEmpty(String pod) {
        return seen.pod(pod)
                .flatMap(there -> there.answer().heard())
                .filter(NodeReport::isEmpty)
                .isPresent();
    }

    private String steps() {
        return "delete the KVCluster and its nodes' PVCs, and apply it again"
                + Optional.ofNullable(seen.status())
                        .map(KVClusterStatus::backup)
                        .flatMap(status -> newestPoint(status).or(() -> lastBackup(status)))
                        // The status lags behind the store, so its time or id would lose writes.
                        .map(newest -> " with spec.restore.backup: latest, which restores " + newest + " or later")
                        .orElse(". No backup of it is known, so it starts empty unless spec.restore finds one");
    }

    private static Optional<String> newestPoint(BackupStatus status) {
        String backup = status.lastCompleted();
        return Optional.ofNullable(status.continuous())
                .map(ContinuousStatus::newestPoint)
                .filter(point -> backup == null || Instant.parse(point).isAfter(Instant.parse(backup)))
                .map(point -> "its newest recovery point, " + point);
    }

    private static Optional<String> lastBackup(BackupStatus status) {
        return Optional.ofNullable(status.lastCompletedId()).map(id -> "its last completed backup, " + id);
    }
}
