package dev.kvorum.core.backup.catalogue;

import dev.kvorum.core.ring.Bootstrap;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The backups that hold the past of a running cluster: its own, and those that its ancestors took before it was
 * bootstrapped. An ancestor that still runs has gone its own way since.
 *
 * @param origin null if the cluster began empty
 */
public record Lineage(String clusterId, Bootstrap.@Nullable Origin origin, Scope scope) {

    /** Among which backups {@link #latest} chooses. */
    public enum Scope {
        CLUSTER,
        /** All in the store, provided that their clusters descend from one another. */
        PREFIX
    }

    public Lineage(String clusterId, Bootstrap.@Nullable Origin origin) {
        this(clusterId, origin, Scope.CLUSTER);
    }

    /** The clusters from whose backups this one descends, oldest first. */
    public List<String> ancestors() {
        return origin == null ? List.of() : origin.lineage();
    }

    /** The ancestors, and last this cluster. */
    public List<String> clusters() {
        return Stream.concat(ancestors().stream(), Stream.of(clusterId)).toList();
    }

    /** Whether this point of one of the {@link #clusters} belongs to the past of this one. */
    public boolean includes(String cluster, PointRef point) {
        if (origin == null || cluster.equals(clusterId)) {
            return true;
        }
        RestoreSource source = RestoreSource.of(origin);
        PointRef loaded = source.backup().clusterId().equals(cluster) ? source.point() : null;
        return point.timeMs() < origin.restoredAtMs() || (loaded != null && point.sequence() <= loaded.sequence());
    }

    public boolean includes(BackupRef ref) {
        if (origin == null || !origin.lineage().contains(ref.clusterId())) {
            return ref.clusterId().equals(clusterId);
        }
        // The ancestor's clock may have been ahead of the time of the restore.
        return ref.id().compareTo(origin.backup()) <= 0
                || ref.id().compareTo(BackupRef.idAt(origin.restoredAtMs(), 0)) < 0;
    }

    /** The backup with this id, of any cluster, or the latest of this lineage. Throws {@link BackupFailure}. */
    public Summary find(Catalogue all, String id) {
        if (id.equals(Catalogue.LATEST)) {
            return latest(all, OptionalLong.empty());
        }
        // Clusters with the same schedule draw the same id now and then.
        Catalogue own = all.only(ref -> includes(ref) && ref.id().equals(id));
        return (own.isEmpty() ? all : own).find(id);
    }

    /**
     * The cluster's newest completed backup, or else that of its nearest ancestor, unless the scope is wider. Throws
     * {@link BackupFailure}.
     */
    public Summary latest(Catalogue all, OptionalLong beforeMs) {
        List<Summary> newest = all.newestOfEach(beforeMs);
        if (scope == Scope.PREFIX
                && newest.stream().allMatch(one -> newest.stream().allMatch(other -> areRelated(one, other)))) {
            return all.requireLatest(
                    newest.stream()
                            .max(Comparator.comparingLong(each -> each.heading().beganMs())),
                    beforeMs,
                    "");
        }
        Catalogue line = all.only(this::includes);
        Optional<Summary> found =
                line.newestOfEach(beforeMs).stream().min(Comparator.comparingInt(this::generationsBack));
        List<String> others = all.only(ref -> !includes(ref)).newestOfEach(beforeMs).stream()
                .map(Summary::description)
                .toList();
        return line.requireLatest(
                found,
                beforeMs,
                others.isEmpty()
                        ? ""
                        : " of this cluster; to use that of another, name its id: " + String.join(", ", others));
    }

    private static boolean areRelated(Summary one, Summary other) {
        return one.equals(other)
                || one.heading().ancestors().contains(other.ref().clusterId())
                || other.heading().ancestors().contains(one.ref().clusterId());
    }

    private int generationsBack(Summary backup) {
        return ancestors().reversed().indexOf(backup.ref().clusterId()) + 1;
    }
}
