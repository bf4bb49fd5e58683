package dev.kvorum.sim.backup;

import dev.kvorum.core.backup.catalogue.BackupFailure;
import dev.kvorum.core.backup.catalogue.BackupRef;
import dev.kvorum.core.backup.catalogue.StoredFile;
import dev.kvorum.core.backup.log.LogFile;
import dev.kvorum.core.backup.log.LogPaths;
import dev.kvorum.core.backup.log.LogReplay;
import dev.kvorum.core.backup.log.Point;
import dev.kvorum.core.backup.log.PointName;
import dev.kvorum.core.backup.log.Timeline;
import dev.kvorum.core.lane.log.LoggedMark;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.sim.engine.Violation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The change log in the simulated backup store. As in the real one, a listing gives only the manifests' names. */
final class LogStore {

    /**
     * What a restore has read, and what it makes of that.
     *
     * @param merged the merge of the base and the log, with the dead keys
     */
    record Restored(Map<Key, KvObject> objects, Map<Key, KvObject> merged, List<BucketSettings> buckets) {}

    private record File(long sequence, Map<Key, KvObject> objects) {}

    private final Archive archive;
    private final LogPaths paths;
    private final TreeMap<String, Point> manifests = new TreeMap<>();
    private final Map<String, File> files = new TreeMap<>();

    LogStore(Archive archive, String clusterId) {
        this.archive = archive;
        this.paths = new LogPaths(clusterId);
    }

    LogFile upload(long sequence, long attempt, Map<Key, KvObject> objects) {
        files.put(paths.file(sequence, attempt), new File(sequence, objects));
        return new LogFile(attempt, new StoredFile(SlotRange.ALL, bytesOf(objects), "0".repeat(64)), "");
    }

    static long bytesOf(Map<Key, KvObject> objects) {
        long bytes = 0;
        for (var each : objects.entrySet()) {
            bytes += (long) each.getKey().bytes().length + each.getValue().aboutBytes();
        }
        return bytes;
    }

    void write(Point point) {
        manifests.put(point.name().toString(), point);
    }

    boolean hasFilesOf(Point point) {
        return point.files().stream()
                .allMatch(file -> files.containsKey(paths.file(point.name().sequence(), file.attempt())));
    }

    List<PointName> list() {
        return manifests.keySet().stream()
                .map(name -> PointName.parse(name).orElseThrow(() -> new Violation("R6: no restore can parse " + name)))
                .toList();
    }

    Set<String> backups() {
        Set<String> ids = new TreeSet<>();
        archive.manifests().forEach(manifest -> ids.add(manifest.heading().ref().id()));
        return ids;
    }

    void delete(PointName name) {
        manifests.remove(name.toString());
    }

    void deleteFilesBefore(long sequence) {
        files.values().removeIf(file -> file.sequence < sequence);
    }

    /** The contents of the files that were uploaded for the manifests between these two. */
    List<Map<Key, KvObject>> filesBetween(long after, long before) {
        return files.values().stream()
                .filter(file -> file.sequence > after && file.sequence < before)
                .map(File::objects)
                .toList();
    }

    /**
     * Throws {@link BackupFailure} if a file is missing.
     *
     * @param late older records, which are replayed as if a node had uploaded them after the base
     */
    Restored restore(Timeline.Plan plan, Map<Key, KvObject> late, long wallMs) {
        var replay = new LogReplay(wallMs);
        Map<Key, KvObject> logged = new TreeMap<>(Key.STORE_ORDER);
        logged.putAll(late);
        logged.keySet().removeIf(LoggedMark::isMark);
        List<BucketSettings> buckets = List.of();
        for (PointName name : plan.manifests()) {
            Point point = Objects.requireNonNull(manifests.get(name.toString()));
            buckets = point.buckets().isEmpty() ? buckets : point.buckets();
            point.files()
                    .forEach(file -> read(name, file).forEach((key, object) -> {
                        if (LoggedMark.isMark(key)) {
                            replay.addMark(key, object);
                        } else {
                            logged.merge(key, object, KvObject::merge);
                        }
                    }));
        }

        var ref = new BackupRef(paths.clusterId(), plan.base().backup());
        Map<Key, KvObject> base = new HashMap<>();
        archive.restore(ref, SlotRange.ALL).forEach(each -> base.put(each.getKey(), each.getValue()));
        Map<Key, KvObject> merged = new TreeMap<>(Key.STORE_ORDER);
        merged.putAll(logged);
        base.forEach((key, object) -> merged.merge(key, object, KvObject::merge));
        TreeMap<Integer, Long> horizons = new TreeMap<>();
        archive.manifest(ref)
                .ranges()
                .forEach(range -> horizons.put(range.slots().first(), range.horizonMs()));

        Map<Key, KvObject> objects = new TreeMap<>(Key.STORE_ORDER);
        for (Key key : merged.keySet()) {
            KvObject object = replay.objectOf(
                    key,
                    base.getOrDefault(key, KvObject.ABSENT),
                    Objects.requireNonNull(horizons.floorEntry(key.slot())).getValue(),
                    logged.getOrDefault(key, KvObject.ABSENT));
            if (!object.isAbsent()) {
                objects.put(key, object);
            }
        }
        return new Restored(objects, merged, buckets);
    }

    private Map<Key, KvObject> read(PointName name, LogFile file) {
        String path = paths.file(name.sequence(), file.attempt());
        return Optional.ofNullable(files.get(path))
                .orElseThrow(() -> BackupFailure.missing(path))
                .objects();
    }
}
