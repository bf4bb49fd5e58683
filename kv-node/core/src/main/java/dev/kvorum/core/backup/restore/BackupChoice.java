package dev.kvorum.core.backup.restore;

import dev.kvorum.core.backup.catalogue.BackupRef;
import dev.kvorum.core.backup.catalogue.Catalogue;
import dev.kvorum.core.backup.catalogue.RestoreSource;
import dev.kvorum.core.backup.catalogue.Summary;
import dev.kvorum.core.backup.log.Past;
import dev.kvorum.core.backup.log.PointName;
import dev.kvorum.core.backup.log.Timeline;
import dev.kvorum.core.ring.Checks;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Says from which backup a new cluster is to be founded.
 *
 * @param backup an id, or {@link Catalogue#LATEST}
 * @param beforeMs if present, the latest backup counts that began before this time
 * @param atMs if present, the change log's last point up to this time counts
 */
public record BackupChoice(String backup, OptionalLong beforeMs, IfNone ifNone, OptionalLong atMs) {

    /** What happens if the store has no backup at all. */
    public enum IfNone {
        FAIL,
        EMPTY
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
        this(backup, beforeMs, ifNone, OptionalLong.empty());
    }

    /** Whether the choice depends on the change logs. */
    public boolean includesLog() {
        return backup.equals(Catalogue.LATEST) && beforeMs.isEmpty();
    }

    /**
     * Like {@link #in}, for a choice that {@linkplain #includesLog includes the log}.
     *
     * @param logs the manifests of each cluster of the catalogue, in order
     * @param hasChanges whether the log of this cluster has any file
     */
    public Optional<RestoreSource> withLog(
            Catalogue catalogue, String clusterName, Map<String, List<PointName>> logs, Predicate<String> hasChanges) {
        if (ifNone == IfNone.EMPTY && catalogue.isEmpty()) {
            return Optional.empty();
        }
        Map<String, Long> loggedUntilMs = new TreeMap<>();
        logs.forEach((cluster, names) -> {
            if (!names.isEmpty() && hasChanges.test(cluster)) {
                loggedUntilMs.put(cluster, names.getLast().timeMs());
            }
        });
        // For a time before all backups, the latest cluster names its first point.
        boolean hasEarlier = catalogue.backups().stream()
                .anyMatch(each -> !each.heading().partial() && each.heading().beganMs() < atMs.orElse(0));
        Summary newest = catalogue.latestFor(clusterName, hasEarlier ? atMs : OptionalLong.empty(), loggedUntilMs);
        var timelines = new LinkedHashMap<String, Timeline>();
        String own = newest.ref().clusterId();
        timelines.put(own, new Timeline(logs.getOrDefault(own, List.of()), catalogue.idsOf(own)));
        var past = new Past(timelines);
        return Optional.of(atMs.isPresent() ? past.at(atMs.getAsLong()) : past.latest(newest));
    }

    /**
     * The chosen backup; empty if the cluster begins without data. Otherwise throws a {@code BackupFailure}. Whoever
     * names an id knows that there is a backup, so an empty store is then the wrong one.
     */
    public Optional<BackupRef> in(Catalogue catalogue, String clusterName) {
        if (ifNone == IfNone.EMPTY && catalogue.isEmpty() && backup.equals(Catalogue.LATEST)) {
            return Optional.empty();
        }
        Summary found = backup.equals(Catalogue.LATEST)
                ? catalogue.latestFor(clusterName, beforeMs)
                : catalogue.findFor(clusterName, backup);
        return Optional.of(found.ref());
    }
}
