package dev.kvorum.core.backup.restore;

import dev.kvorum.core.backup.catalogue.Activity;
import dev.kvorum.core.backup.catalogue.BackupFailure;
import dev.kvorum.core.backup.catalogue.BackupFailure.Code;
import dev.kvorum.core.backup.catalogue.BackupRef;
import dev.kvorum.core.backup.catalogue.Catalogue;
import dev.kvorum.core.backup.catalogue.RestoreSource;
import dev.kvorum.core.backup.catalogue.Summary;
import dev.kvorum.core.backup.log.Past;
import dev.kvorum.core.backup.log.PointName;
import dev.kvorum.core.backup.log.Timeline;
import dev.kvorum.core.ring.Checks;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Says from which backup a new cluster is to be founded.
 *
 * @param backup an id, or {@link Catalogue#LATEST}
 * @param beforeMs if present, the latest backup counts that began before this time
 * @param atMs if present, the change log's last point up to this time counts
 * @param clusterId the only cluster whose backups count; null for the predecessor among all
 * @param acceptsLoss whether a partial backup will do, and one that a change log or a successor has overtaken
 */
public record BackupChoice(
        String backup,
        OptionalLong beforeMs,
        IfNone ifNone,
        OptionalLong atMs,
        @Nullable String clusterId,
        boolean acceptsLoss) {

    /** What happens if the store has no backup at all. */
    public enum IfNone {
        FAIL,
        EMPTY
    }

    /**
     * What a search has listed. The maps are by the id of a cluster.
     *
     * @param logs the manifests of each change log, in order
     */
    public record Listing(Catalogue catalogue, Map<String, List<PointName>> logs, Map<String, Activity> activities) {

        /** For a store without change logs. */
        public Listing(Catalogue catalogue) {
            this(catalogue, Collections.emptyMap(), Collections.emptyMap());
        }

        private Timeline timeline(String cluster) {
            return new Timeline(logs.getOrDefault(cluster, List.of()), catalogue.idsOf(cluster));
        }
    }

    public BackupChoice {
        boolean isLatest = backup.equals(Catalogue.LATEST);
        Checks.require(isLatest || BackupRef.isId(backup), "backup", backup, "use latest or the id of a backup");
        Checks.require(isLatest || beforeMs.isEmpty(), "backup", backup, "before goes only with latest");
        Checks.require(
                atMs.isEmpty() || (isLatest && beforeMs.isEmpty()),
                "backup",
                backup,
                "use only one of an id, before and at");
    }

    public BackupChoice(String backup, OptionalLong beforeMs, IfNone ifNone) {
        this(backup, beforeMs, ifNone, OptionalLong.empty(), null, false);
    }

    /**
     * What a new cluster of this name loads; empty if it begins without data. Throws {@link BackupFailure}. Whoever
     * names a backup or a cluster knows that there is one, so an empty store is then the wrong one.
     */
    public Optional<RestoreSource> in(Listing store, String clusterName) {
        boolean isLatest = backup.equals(Catalogue.LATEST);
        if (ifNone == IfNone.EMPTY && store.catalogue.isEmpty() && isLatest && clusterId == null) {
            return Optional.empty();
        }
        Catalogue offered = clusterId == null ? store.catalogue : store.catalogue.of(clusterId);
        if (offered.isEmpty() && clusterId != null) {
            throw new BackupFailure(Code.NO_BACKUP, "the store has no backup with the clusterId " + clusterId);
        }
        Summary found = isLatest
                ? offered.latestFor(clusterName, limit(offered), store.activities)
                : offered.findFor(clusterName, backup);
        if (!acceptsLoss) {
            refuseLoss(found, store, clusterName);
        }
        if (!isLatest || beforeMs.isPresent()) {
            return Optional.of(new RestoreSource(found.ref(), null));
        }
        String own = found.ref().clusterId();
        var past = new Past(new TreeMap<>(Collections.singletonMap(own, store.timeline(own))));
        return Optional.of(atMs.isPresent() ? past.at(atMs.getAsLong()) : past.latest(found));
    }

    /** For an {@code at} before all backups, the latest cluster names its first point. */
    private OptionalLong limit(Catalogue offered) {
        boolean hasEarlier = offered.backups().stream()
                .anyMatch(each -> !each.heading().partial() && each.heading().beganMs() < atMs.orElse(0));
        return hasEarlier ? atMs : beforeMs;
    }

    /** An id or a time that stays in a manifest would take the next recovery back to the first. */
    private void refuseLoss(Summary found, Listing store, String clusterName) {
        String cluster = found.ref().clusterId();
        boolean isId = !backup.equals(Catalogue.LATEST);
        boolean isFixed = isId || clusterId != null || atMs.isPresent() || beforeMs.isPresent();
        Optional<String> successor = store.catalogue.successorOf(cluster, clusterName, store.activities);
        if (isFixed && successor.isPresent()) {
            throw loss("another cluster was restored from " + cluster + ", and has continued it", successor.get());
        }
        if (!isId) {
            return;
        }
        if (found.heading().partial()) {
            throw loss("backup " + backup + " is partial, so it may lack acknowledged writes", "clusterId: " + cluster);
        }
        List<Timeline.Range> ranges = store.timeline(cluster).ranges();
        if (!ranges.isEmpty()
                && ranges.getLast().last().timeMs() > found.heading().beganMs()) {
            throw loss(
                    "backup " + backup + " lacks the later changes up to the recovery point "
                            + Instant.ofEpochMilli(ranges.getLast().last().timeMs()),
                    "clusterId: " + cluster);
        }
    }

    private static BackupFailure loss(String what, String better) {
        return new BackupFailure(
                Code.DATA_LEFT_OUT,
                what + ". For the newest data, replace the choice in spec.restore with " + better
                        + ". To keep your choice, add acceptLoss: true");
    }
}
