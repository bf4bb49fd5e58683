package dev.kvorum.sim.backup;

import dev.kvorum.core.backup.catalogue.BackupFailure;
import dev.kvorum.core.backup.catalogue.BackupRef;
import dev.kvorum.core.backup.catalogue.Catalogue;
import dev.kvorum.core.backup.catalogue.Increment;
import dev.kvorum.core.backup.catalogue.LiveHashes;
import dev.kvorum.core.backup.catalogue.Manifest;
import dev.kvorum.core.backup.catalogue.Merge;
import dev.kvorum.core.backup.catalogue.StoredRange;
import dev.kvorum.core.backup.job.Subject;
import dev.kvorum.core.lane.cut.CutResult;
import dev.kvorum.core.node.backup.JobEffect;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.KvObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The simulated backup store. Each method is one request or a few, takes effect at once, and throws {@link
 * BackupFailure} if a file is missing. What goes into a piece and what comes out is decided by the server's rules.
 */
final class Archive {
    private static final Comparator<BackupRef> BY_ID = Comparator.comparing(BackupRef::id);

    private final Map<BackupRef, Manifest> manifests = new TreeMap<>(BY_ID);
    private final Map<BackupRef, Map<Long, Upload>> files = new TreeMap<>(BY_ID);

    List<Manifest> manifests() {
        return List.copyOf(manifests.values());
    }

    Catalogue catalogue() {
        return new Catalogue(
                manifests.values().stream().map(Manifest::summary).toList(),
                List.of(),
                files.keySet().stream()
                        .filter(ref -> !manifests.containsKey(ref))
                        .toList());
    }

    Manifest manifest(BackupRef ref) {
        return Optional.ofNullable(manifests.get(ref)).orElseThrow(() -> BackupFailure.missing(ref.manifest()));
    }

    private Upload upload(BackupRef ref, long attempt) {
        return Optional.ofNullable(files.get(ref))
                .map(attempts -> attempts.get(attempt))
                .orElseThrow(() -> BackupFailure.missing(ref.file(Long.toHexString(attempt))));
    }

    /** The files that the backup's manifest names. */
    List<Upload> uploads(BackupRef ref) {
        return manifest(ref).ranges().stream()
                .map(range -> upload(ref, range.attempt()))
                .toList();
    }

    /** The files of the backup and of its parents. */
    List<Upload> chain(BackupRef ref) {
        List<Upload> chain = new ArrayList<>(uploads(ref));
        manifest(ref).heading().parentRef().map(this::chain).ifPresent(chain::addAll);
        return chain;
    }

    private static LiveHashes hashes(List<Upload> chain, SlotRange slots) {
        LiveHashes live = new LiveHashes();
        chain.stream()
                .flatMap(upload -> upload.hashes().stream())
                .filter(change -> slots.contains(change.slot()))
                .forEach(change -> live.change(change.slot(), change.hash(), change.by()));
        return live;
    }

    StoredRange write(Subject backup, SlotRange slots, long attempt, CutResult.Taken cut, Map<Key, KvObject> snapshot) {
        List<Upload.Change> list = new ArrayList<>();
        var increment = new Increment(
                hashes(backup.parentRef().map(this::chain).orElse(List.of()), slots),
                cut,
                (slot, hash, by) -> list.add(new Upload.Change(slot, hash, by)));
        Map<Key, KvObject> pieces = new TreeMap<>(Key.STORE_ORDER);
        snapshot.forEach((key, stored) -> {
            KvObject object = cut.marks().shown(key, stored);
            if (increment.offer(key, object)) {
                pieces.put(key, object);
            }
        });
        var range = new StoredRange(slots, attempt, increment.finish(), "", List.of()).withHorizon(cut.horizonMs());
        files.computeIfAbsent(backup.ref(), _ -> new TreeMap<>())
                .put(attempt, new Upload(range, list, pieces, cut, snapshot));
        return range;
    }

    List<Map.Entry<Key, KvObject>> restore(BackupRef ref, SlotRange slots) {
        List<Upload> chain = chain(ref);
        Merge merge = new Merge(hashes(chain, slots));
        var restored = chain.stream()
                .flatMap(upload -> upload.pieces().entrySet().stream())
                .filter(one -> slots.contains(one.getKey().slot()) && merge.offer(one.getKey(), one.getValue()))
                .toList();
        var _ = merge.finish(ref);
        return restored;
    }

    /** Writes the manifest unless there is one, and deletes the attempts that do not count. */
    void complete(JobEffect.WriteManifest order) {
        BackupRef ref = order.heading().ref();
        List<StoredRange> ranges = order.attempts().values().stream()
                .map(attempt -> upload(ref, attempt).range())
                .toList();
        manifests.putIfAbsent(ref, new Manifest(order.heading(), order.buckets(), ranges));
        files.getOrDefault(ref, new TreeMap<>())
                .keySet()
                .retainAll(order.attempts().values());
    }

    void deleteManifest(BackupRef ref) {
        manifests.remove(ref);
    }

    /** Deletes all that a listing of the directory shows. */
    void deleteFiles(BackupRef ref) {
        manifests.remove(ref);
        files.remove(ref);
    }
}
