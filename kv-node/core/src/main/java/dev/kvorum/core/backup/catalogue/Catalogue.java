package dev.kvorum.core.backup.catalogue;

import dev.kvorum.core.backup.catalogue.BackupFailure.Code;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * All that a listing of a store's prefix has found.
 *
 * @param backups kept by cluster, and oldest first
 * @param unreadable backups whose manifest is damaged or of a newer format
 * @param remains directories without a manifest: of backups that run, have failed or were half deleted
 */
public record Catalogue(List<Summary> backups, List<Unreadable> unreadable, List<BackupRef> remains) {

    public static final String LATEST = "latest";

    /** A backup whose manifest cannot be used, and why. */
    public record Unreadable(BackupRef ref, Code code, String message) {}

    public Catalogue {
        backups = backups.stream()
                .sorted(Comparator.comparing((Summary each) -> each.ref().clusterId())
                        .thenComparingLong(each -> each.heading().sequence())
                        // The late manifest of a failed backup has the sequence of the next one.
                        .thenComparingLong(each -> each.heading().beganMs())
                        .thenComparing(each -> each.ref().id()))
                .toList();
        unreadable = List.copyOf(unreadable);
        remains = List.copyOf(remains);
    }

    /** Whether there is no backup of any kind. Only then may a cluster that should be restored start empty. */
    public boolean isEmpty() {
        return backups.isEmpty() && unreadable.isEmpty();
    }

    /** The part that belongs to one cluster. */
    public Catalogue of(String clusterId) {
        return only(ref -> ref.clusterId().equals(clusterId));
    }

    Catalogue only(Predicate<BackupRef> own) {
        return new Catalogue(
                backups.stream().filter(each -> own.test(each.ref())).toList(),
                unreadable.stream().filter(each -> own.test(each.ref())).toList(),
                remains.stream().filter(own).toList());
    }

    /** The backup with this id. Throws {@link BackupFailure}. */
    public Summary find(String id) {
        refuseUnreadable(id::equals);
        return backups.stream()
                .filter(each -> each.ref().id().equals(id))
                .findFirst()
                .orElseThrow(() -> new BackupFailure(Code.NO_BACKUP, "the store has no backup " + id));
    }

    /** Like {@link #find}, but if several clusters have drawn this id, that of this name counts. */
    public Summary findFor(String clusterName, String id) {
        return backups.stream()
                .filter(each -> each.ref().id().equals(id) && each.clusterName().equals(clusterName))
                .findFirst()
                .orElseGet(() -> find(id));
    }

    /**
     * The latest backup for a new cluster of this name, see {@link Succession}. Throws {@link BackupFailure}.
     *
     * @param beforeMs only backups count that began before this time of day
     */
    public Summary latestFor(String clusterName, OptionalLong beforeMs) {
        return latestFor(clusterName, beforeMs, Collections.emptyMap());
    }

    /** The same with what else the store shows of each cluster, by its id. */
    public Summary latestFor(String clusterName, OptionalLong beforeMs, Map<String, Activity> activities) {
        return new Succession(this, clusterName, activities).latest(beforeMs);
    }

    /** The cluster that has continued this one, as text that begins with the line that chooses it. */
    public Optional<String> successorOf(String clusterId, String clusterName, Map<String, Activity> activities) {
        return new Succession(this, clusterName, activities).successorOf(clusterId);
    }

    /** Tells whether the cluster has a backup of some id, with a manifest that can be read. */
    public Predicate<String> idsOf(String clusterId) {
        return of(clusterId).backups.stream()
                .map(each -> each.ref().id())
                .collect(Collectors.toCollection(TreeSet::new))::contains;
    }

    /** The newest completed backup of each cluster that began before this time. */
    List<Summary> newestOfEach(OptionalLong beforeMs) {
        var newest = new TreeMap<String, Summary>();
        completed()
                .filter(each -> each.heading().beganMs() < beforeMs.orElse(Long.MAX_VALUE))
                .forEach(each -> newest.put(each.ref().clusterId(), each));
        return List.copyOf(newest.values());
    }

    /** Fails if a later manifest is damaged, which would silently bring older data back. Ids tell only the second. */
    Summary requireLatest(Optional<Summary> found, OptionalLong beforeMs, String ifNone) {
        String firstId =
                found.map(each -> BackupRef.idAt(each.heading().beganMs(), 0)).orElse("");
        refuseUnreadable(id -> id.compareTo(firstId) >= 0
                && (beforeMs.isEmpty() || id.compareTo(BackupRef.idAt(beforeMs.getAsLong() - 1, -1)) <= 0));
        String when = beforeMs.isEmpty() ? "" : " from before " + Instant.ofEpochMilli(beforeMs.getAsLong());
        return found.orElseThrow(
                () -> new BackupFailure(Code.NO_BACKUP, "the store has no completed backup" + when + ifNone));
    }

    void refuseUnreadable(Predicate<String> ids) {
        for (Unreadable each : unreadable) {
            if (ids.test(each.ref().id())) {
                throw new BackupFailure(each.code(), each.message());
            }
        }
    }

    private Stream<Summary> completed() {
        return backups.stream().filter(each -> !each.heading().partial());
    }

    /** The {@link Heading#sequence} for this cluster's next manifest. */
    public long nextSequence(String clusterId) {
        List<Summary> own = of(clusterId).backups;
        return own.isEmpty() ? 1 : own.getLast().heading().sequence() + 1;
    }

    /** The backups that build directly on this one, which must therefore stay. */
    public List<Summary> children(BackupRef parent) {
        return backups.stream()
                .filter(each -> each.heading().parentRef().equals(Optional.of(parent)))
                .toList();
    }

    /**
     * What the cluster's next backup may build on; empty if it must be full. A new key begins a new chain, so that the
     * former one can be given up some day.
     */
    public Optional<Summary> parent(String clusterId, long wallMs, long fullEveryMs, String keyId) {
        Catalogue own = of(clusterId);
        return own.completed().reduce((older, newer) -> newer).filter(last -> {
            Heading root = own.roots().apply(last);
            return root.parent() == null
                    && Math.abs(wallMs - root.beganMs()) < fullEveryMs
                    && last.keyIds().equals(List.of(keyId));
        });
    }

    /**
     * What the cluster's leader deletes while no backup runs, children before their parents: remains, and whole chains
     * whose newest backup is older than {@code keepMs}. The newest completed backup stays, and so does the newest one
     * whose chain is unbroken.
     */
    public List<BackupRef> expired(String clusterId, long wallMs, long keepMs) {
        Catalogue own = of(clusterId);
        Function<Summary, Heading> root = own.roots();
        Set<Heading> kept = new LinkedHashSet<>();
        own.backups.stream()
                .filter(each -> wallMs - each.heading().beganMs() <= keepMs)
                .map(root)
                .forEach(kept::add);
        for (Summary each : own.completed().toList().reversed()) {
            kept.add(root.apply(each));
            if (root.apply(each).parent() == null) {
                break;
            }
        }
        own.unreadable.forEach(each -> own.likelyParent(each.ref()).map(root).ifPresent(kept::add));
        Stream<Summary> old = own.backups.reversed().stream().filter(each -> !kept.contains(root.apply(each)));
        return Stream.concat(old.map(Summary::ref), own.remains.stream()).toList();
    }

    private Optional<Summary> likelyParent(BackupRef child) {
        return completed()
                .filter(each -> each.ref().id().compareTo(child.id()) < 0)
                .reduce((older, newer) -> newer);
    }

    /** For each backup of one cluster, the oldest backup to which its parents lead. */
    private Function<Summary, Heading> roots() {
        var roots = new TreeMap<String, Heading>();
        for (Summary each : backups) {
            String parent = each.heading().parent();
            roots.put(each.ref().id(), parent == null ? each.heading() : roots.getOrDefault(parent, each.heading()));
        }
        return each -> roots.getOrDefault(each.ref().id(), each.heading());
    }
}
