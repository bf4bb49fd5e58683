package dev.kvorum.backup;

import dev.kvorum.backup.store.BackupStore;
import dev.kvorum.core.backup.catalogue.Activity;
import dev.kvorum.core.backup.catalogue.BackupFailure;
import dev.kvorum.core.backup.catalogue.BackupFailure.Code;
import dev.kvorum.core.backup.catalogue.BackupRef;
import dev.kvorum.core.backup.catalogue.Catalogue;
import dev.kvorum.core.backup.catalogue.Heading;
import dev.kvorum.core.backup.catalogue.Manifest;
import dev.kvorum.core.backup.catalogue.PointRef;
import dev.kvorum.core.backup.catalogue.RestoreSource;
import dev.kvorum.core.backup.catalogue.StoredRange;
import dev.kvorum.core.backup.catalogue.Summary;
import dev.kvorum.core.backup.log.PointName;
import dev.kvorum.core.backup.restore.BackupChoice;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.keys.backup.EncryptionKey;
import dev.kvorum.keys.backup.StoreSettings;
import dev.kvorum.storage.transfer.Transfers;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The backups below one prefix of a store. For any thread. All methods block, and throw {@link BackupFailure}. */
public final class Archive implements AutoCloseable {

    private static final Duration PATIENCE = Duration.ofSeconds(15);

    /** How many requests for small files are under way at once. */
    private static final int AT_ONCE = 4;

    private final BackupStore store;
    private final Carrier carrier;
    private final Transfers transfers;
    private final String clusterName;

    Archive(BackupStore store, Map<String, EncryptionKey> keys, Transfers transfers, String clusterName) {
        this.store = store;
        this.carrier = new Carrier(store, keys);
        this.transfers = transfers;
        this.clusterName = clusterName;
    }

    /**
     * Does not reach the store yet.
     *
     * @param environment gives a directory that the settings name as {@code $NAME}
     * @param transfers of the storage on whose volume files wait
     */
    public static Archive open(StoreSettings settings, Map<String, String> environment, Transfers transfers) {
        return new Archive(
                BackupStore.open(settings, environment, PATIENCE), settings.keys(), transfers, settings.clusterName());
    }

    /** Names the key that encrypts new files; empty if none does. */
    public static String keyId(StoreSettings settings) {
        return Carrier.keyId(settings.keys());
    }

    /** Reads the manifests of all clusters. What is not named like a backup is ignored. */
    public Catalogue catalogue() {
        List<BackupRef> refs = store.list("").directories().stream()
                .flatMap(directory -> refs(directory).stream())
                .toList();
        List<Catalogue> found = each(refs, this::entry);
        return new Catalogue(
                found.stream().flatMap(one -> one.backups().stream()).toList(),
                found.stream().flatMap(one -> one.unreadable().stream()).toList(),
                found.stream().flatMap(one -> one.remains().stream()).toList());
    }

    /** The newest readable backup of each other cluster. Unlike {@link #catalogue}, it reads few manifests. */
    public List<Summary> newestBeside(String clusterId) {
        return store.list("").directories().stream()
                .filter(directory -> !BackupRef.clusterOf(directory).equals(Optional.of(clusterId)))
                .flatMap(
                        directory -> refs(directory).reversed().stream()
                                .flatMap(ref -> entry(ref).backups().stream())
                                .findFirst()
                                .stream())
                .toList();
    }

    /** All that a new cluster needs to choose its backup. */
    public BackupChoice.Listing listing() {
        Catalogue catalogue = catalogue();
        Map<String, List<PointName>> logs = logs(catalogue.backups().stream()
                .map(each -> each.ref().clusterId())
                .distinct()
                .toList());
        Map<String, Activity> activities = new TreeMap<>();
        logs.forEach((cluster, names) -> activities.put(
                cluster,
                new Activity(
                        names.isEmpty() ? 0 : names.getLast().timeMs(),
                        !names.isEmpty() && log(cluster).hasChanges(),
                        outlived(cluster))));
        return new BackupChoice.Listing(catalogue, logs, activities);
    }

    /**
     * Records that this cluster still runs after those have written to the prefix. Without a change log, nothing else
     * would show it before its next backup, and a restored copy would pass for its successor.
     */
    public void noteOutlived(String clusterId, List<String> others) {
        List<String> noted = others.isEmpty() ? List.of() : outlived(clusterId);
        others.stream()
                .filter(other -> !noted.contains(other))
                .forEach(other -> carrier.put(outlivedOf(clusterId) + BackupRef.escaped(other), new byte[] {'\n'}));
    }

    private List<String> outlived(String clusterId) {
        return store.list(outlivedOf(clusterId)).fileSizes().keySet().stream()
                .flatMap(name -> BackupRef.clusterOf(name).stream())
                .toList();
    }

    private static String outlivedOf(String clusterId) {
        return new BackupRef(clusterId, "outlived").file("");
    }

    public RestoreClaims claims() {
        return new RestoreClaims(carrier);
    }

    /** The change log of one cluster. It needs no closing, and is of no use once this archive is closed. */
    public LogArchive log(String clusterId) {
        return new LogArchive(clusterId, carrier, () -> backupIds(clusterId));
    }

    /** Those that have a manifest, also an unreadable one. */
    private Set<String> backupIds(String clusterId) {
        List<BackupRef> refs = store.list("").directories().stream()
                .filter(directory -> BackupRef.clusterOf(directory).equals(Optional.of(clusterId)))
                .flatMap(directory -> refs(directory).stream())
                .toList();
        return each(refs, ref -> entry(ref).isEmpty() ? Stream.<String>empty() : Stream.of(ref.id())).stream()
                .flatMap(Function.identity())
                .collect(Collectors.toSet());
    }

    private List<BackupRef> refs(String directory) {
        return BackupRef.clusterOf(directory).stream()
                .flatMap(cluster -> store.list(directory + "/").directories().stream()
                        .filter(BackupRef::isId)
                        .map(id -> new BackupRef(cluster, id)))
                .toList();
    }

    /** The name of the cluster that has opened the store; may be empty. */
    public String clusterName() {
        return clusterName;
    }

    private Catalogue entry(BackupRef ref) {
        try {
            List<Summary> found = find(ref).map(Manifest::summary).stream().toList();
            return new Catalogue(found, List.of(), found.isEmpty() ? List.of(ref) : List.of());
        } catch (BackupFailure failure) {
            if (failure.code() != Code.FILE_DAMAGED && failure.code() != Code.NEWER_FORMAT) {
                throw failure;
            }
            return new Catalogue(
                    List.of(), List.of(new Catalogue.Unreadable(ref, failure.code(), failure.message())), List.of());
        }
    }

    public Manifest manifest(BackupRef ref) {
        return find(ref).orElseThrow(() -> BackupFailure.missing(ref.manifest()));
    }

    private Optional<Manifest> find(BackupRef ref) {
        Optional<Manifest> found =
                store.get(ref.manifest()).map(file -> SealedJson.read(ref.manifest(), file, ManifestJson::read));
        if (found.isPresent() && !found.get().heading().ref().equals(ref)) {
            throw BackupFailure.damaged(
                    ref.manifest(), "it belongs into " + found.get().heading().ref());
        }
        return found;
    }

    /**
     * Checks that each file of the backup's chain is listed with its size, and that its key is at hand. Downloads only
     * the manifests. Returns the size of all those files.
     */
    public long check(BackupRef ref) {
        long bytes = 0;
        for (Iterator<Manifest> chain = manifests(ref); chain.hasNext(); ) {
            Manifest manifest = chain.next();
            files(manifest).forEach(carrier::requireKey);
            var _ = straysAfterCheck(manifest);
            bytes += manifest.summary().storedBytes();
        }
        return bytes;
    }

    /** Opens the chain that ends with this backup. Null gives the empty one, on which a full backup is written. */
    public Chain chain(@Nullable BackupRef ref) {
        return new Chain(carrier, transfers, ref == null ? Collections.emptyIterator() : manifests(ref));
    }

    /** Reads the manifests of the change log from this base up to the point. */
    public LoggedPoint point(BackupRef base, PointRef point, Pacing pacing) {
        return new LoggedPoint(log(base.clusterId()), manifest(base), point, pacing);
    }

    /** Prepares the local copy of these keys of a point's log, for {@link Chain#upTo}. The caller closes it. */
    public MergedLog merged(LoggedPoint point, List<SlotRange> slots, Predicate<Key> keys) {
        return new MergedLog(point, transfers.scratch(), slots, keys);
    }

    /**
     * Like {@link #check(BackupRef)}, and also for the log, if there is a point. Returns the backup's manifest with the
     * buckets that are restored.
     */
    public Manifest checked(RestoreSource source, Pacing pacing) {
        check(source.backup());
        if (source.point() == null) {
            return manifest(source.backup());
        }
        LoggedPoint point = point(source.backup(), source.point(), pacing);
        point.check();
        return point.manifest();
    }

    /** The names of the manifests in the change logs of these clusters, in order. */
    public Map<String, List<PointName>> logs(Collection<String> clusters) {
        Map<String, List<PointName>> logs = new TreeMap<>();
        clusters.forEach(cluster -> logs.put(cluster, log(cluster).names()));
        return logs;
    }

    /** Lists the attempts that a running backup has finished so far. */
    public FinishedAttempts finishedAttempts(BackupRef ref) {
        return new FinishedAttempts(carrier, ref, sizes(ref).keySet());
    }

    /** Newest first, each read when it is needed. */
    private Iterator<Manifest> manifests(BackupRef newest) {
        Set<BackupRef> seen = new HashSet<>();
        return Stream.iterate(Optional.of(manifest(newest)), Optional::isPresent, child -> {
                    Heading heading = child.orElseThrow().heading();
                    if (!seen.add(heading.ref())) {
                        throw BackupFailure.damaged(heading.ref().manifest(), "it builds on itself");
                    }
                    return heading.parentRef().map(this::manifest);
                })
                .map(Optional::orElseThrow)
                .iterator();
    }

    /**
     * Writes the manifest from the notes of the attempts that count, if all their files are listed. Then deletes the
     * files that it does not name. If there is a manifest already, it stays, so a later leader may repeat the call.
     */
    public Manifest complete(Heading heading, List<BucketSettings> buckets, Map<SlotRange, Long> attempts) {
        BackupRef ref = heading.ref();
        Manifest manifest;
        try {
            manifest = find(ref)
                    .orElseGet(() -> new Manifest(
                            heading, buckets, each(attempts.entrySet(), each -> note(ref, each)), clusterName));
        } catch (BackupFailure failure) {
            // A former leader may have finished meanwhile, and deleted the notes.
            manifest = find(ref).orElseThrow(() -> failure);
        }
        Set<String> strays = straysAfterCheck(manifest);
        if (!strays.remove(ref.manifest())) {
            carrier.put(ref.manifest(), ManifestJson.write(manifest));
        }
        try {
            deleteFiles(strays);
        } catch (BackupFailure notDeleted) {
            // The backup is whole, also in a store that forbids deleting. These files go when it does.
        }
        return manifest;
    }

    private StoredRange note(BackupRef ref, Map.Entry<SlotRange, Long> attempt) {
        String name = RangeWriting.note(ref, attempt.getKey(), attempt.getValue());
        return SealedJson.read(
                name, store.get(name).orElseThrow(() -> BackupFailure.missing(name)), ManifestJson::readRange);
    }

    /** Requires the manifest's files in the listing of its directory, and returns the names of all others. */
    private Set<String> straysAfterCheck(Manifest manifest) {
        Map<String, Long> sizes = sizes(manifest.heading().ref());
        files(manifest).forEach(file -> file.requireSize(sizes.remove(file.name())));
        return sizes.keySet();
    }

    private Map<String, Long> sizes(BackupRef ref) {
        Map<String, Long> sizes = new TreeMap<>();
        store.list(ref.file("")).fileSizes().forEach((name, size) -> sizes.put(ref.file(name), size));
        return sizes;
    }

    private static Stream<ListedFile> files(Manifest manifest) {
        return new ChainIndex.Part(manifest.heading().ref(), manifest.ranges()).files();
    }

    /** Deletes all manifests in this order, and then the other files. So a crash leaves no backup that lacks any. */
    public void delete(List<BackupRef> refs) {
        refs.forEach(ref -> store.delete(ref.manifest()));
        refs.forEach(ref -> deleteFiles(sizes(ref).keySet()));
    }

    private void deleteFiles(Set<String> names) {
        var _ = each(names, name -> {
            store.delete(name);
            return name;
        });
    }

    static <T, R> List<R> each(Collection<T> inputs, Function<T, R> request) {
        return inputs.stream().gather(Gatherers.mapConcurrent(AT_ONCE, request)).toList();
    }

    @Override
    public void close() {
        store.close();
    }
}
