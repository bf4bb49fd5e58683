package dev.kvorum.backup;

import dev.kvorum.core.backup.catalogue.BackupFailure;
import dev.kvorum.core.backup.catalogue.BackupRef;
import dev.kvorum.core.backup.catalogue.Manifest;
import dev.kvorum.core.backup.catalogue.PointRef;
import dev.kvorum.core.backup.job.Setback;
import dev.kvorum.core.backup.log.LogPaths;
import dev.kvorum.core.backup.log.Point;
import dev.kvorum.core.ring.BucketSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Gatherers;

/**
 * A point of the change log, whose manifests have been read. For any thread. All methods block, and throw {@link
 * BackupFailure}; if that is about the log, it names the last good point.
 */
public final class LoggedPoint {

    /** How many requests are under way at once. A point may need thousands of small files. */
    static final int AT_ONCE = 8;

    /** A file of the log, with the number of its manifest. */
    record Entry(long sequence, ListedFile file) {}

    private final LogArchive log;
    private final Manifest manifest;
    private final long timeMs;
    private final List<Entry> files = new ArrayList<>();

    /** @param pacing hears of each manifest */
    LoggedPoint(LogArchive log, Manifest base, PointRef point, Pacing pacing) {
        this.log = log;
        this.timeMs = point.timeMs();
        BackupRef ref = base.heading().ref();
        if (base.ranges().stream().anyMatch(range -> range.horizonMs() == 0)) {
            throw BackupFailure.damaged(
                    ref.manifest(), "a range has no horizon, so the change log cannot be replayed on this backup");
        }
        var meter = new Meter(pacing);
        List<BucketSettings> buckets = base.buckets();
        Iterator<Point> points = log.plan(ref.id(), point).manifests().stream()
                .gather(Gatherers.mapConcurrent(AT_ONCE, name -> naming(name.sequence(), () -> log.read(name))))
                .iterator();
        while (points.hasNext()) {
            Point next = points.next();
            log.files(next).forEach(file -> files.add(new Entry(next.name().sequence(), file)));
            buckets = next.buckets().isEmpty() ? buckets : next.buckets();
            meter.count(next.name().toString().length());
            meter.tell();
        }
        manifest = base.withBuckets(buckets);
    }

    /** That of the base, with the buckets of the point. */
    public Manifest manifest() {
        return manifest;
    }

    long timeMs() {
        return timeMs;
    }

    /** In the order of their manifests. */
    List<Entry> files() {
        return files;
    }

    /** Checks that each file is listed with its size, and that its key is at hand. Downloads none. */
    public void check() {
        Map<Long, Map<String, Long>> sizes = new HashMap<>();
        for (Entry each : files) {
            Long size = sizes.computeIfAbsent(each.sequence / LogPaths.GROUP_SIZE, log::fileSizes)
                    .get(each.file.name());
            var _ = naming(each.sequence, () -> {
                log.carrier().requireKey(each.file);
                each.file.requireSize(size);
                return each;
            });
        }
    }

    void download(Entry entry, Path plain) {
        var _ = naming(entry.sequence, () -> {
            try {
                log.carrier().download(entry.file, plain, new Meter(_ -> true));
                return plain;
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
        });
    }

    private <T> T naming(long sequence, Supplier<T> work) {
        try {
            return work.get();
        } catch (BackupFailure failure) {
            throw Setback.of(failure).isDamage() ? withLastGood(sequence, failure) : failure;
        }
    }

    /** One at a time, because each lists the whole log. */
    synchronized BackupFailure withLastGood(long sequence, BackupFailure damage) {
        return new BackupFailure(
                damage.code(), damage.message() + "; " + log.timeline().lastGoodBefore(sequence));
    }
}
