package dev.kvorum.backup;

import dev.kvorum.core.backup.catalogue.BackupFailure;
import dev.kvorum.core.backup.catalogue.PointRef;
import dev.kvorum.core.backup.job.Setback;
import dev.kvorum.core.backup.log.Baseline;
import dev.kvorum.core.backup.log.Events;
import dev.kvorum.core.backup.log.LogFile;
import dev.kvorum.core.backup.log.LogPaths;
import dev.kvorum.core.backup.log.Point;
import dev.kvorum.core.backup.log.PointName;
import dev.kvorum.core.backup.log.Timeline;
import dev.kvorum.core.lane.log.Deletions;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.storage.transfer.Scratch;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** One cluster's change log in a store. For any thread. All methods block, and throw {@link BackupFailure}. */
public final class LogArchive {

    private static final SecureRandom ATTEMPTS = new SecureRandom();
    private static final Pattern GROUP = Pattern.compile("\\d{9,15}");
    private static final Pattern NUMBERED = Pattern.compile("(\\d{12,18})_.*");

    /** Two weeks have 250 groups, each of which takes one request. */
    private static final int LISTINGS_AT_ONCE = 8;

    private final LogPaths paths;
    private final Carrier carrier;
    private final Supplier<Set<String>> backups;

    /** @param backups lists the ids of the cluster's backups */
    LogArchive(String clusterId, Carrier carrier, Supplier<Set<String>> backups) {
        this.paths = new LogPaths(clusterId);
        this.carrier = carrier;
        this.backups = backups;
    }

    /** Writes the manifest. Doing so twice does no harm. */
    public void write(Point point) {
        carrier.put(paths.manifest(point.name()), PointJson.write(paths.clusterId(), point));
    }

    public Point read(PointName name) {
        String file = paths.manifest(name);
        return SealedJson.read(
                file,
                carrier.store.get(file).orElseThrow(() -> BackupFailure.missing(file)),
                in -> PointJson.read(paths.clusterId(), name, in));
    }

    /** Uploads a piece for the manifest of this number, and deletes the local file. */
    LogFile upload(long sequence, Path piece, SlotRange slots, Scratch scratch) throws IOException {
        long attempt = ATTEMPTS.nextLong(1, Long.MAX_VALUE);
        return new LogFile(
                attempt, carrier.upload(paths.file(sequence, attempt), piece, slots, scratch), carrier.keyId);
    }

    /** The manifest's files, as the {@link Carrier} downloads them. */
    List<ListedFile> files(Point point) {
        long sequence = point.name().sequence();
        return point.files().stream()
                .map(file -> new ListedFile(paths.file(sequence, file.attempt()), file.keyId(), file.stored()))
                .toList();
    }

    /** The names of all manifests, in order. What is not named like one is ignored. */
    public List<PointName> names() {
        return groups().stream()
                .gather(Gatherers.mapConcurrent(LISTINGS_AT_ONCE, this::namesIn))
                .flatMap(List::stream)
                .toList();
    }

    /** Lists the cluster's backups too. One whose manifest is unreadable counts as present. */
    public Timeline timeline() {
        return timeline(backups.get()::contains);
    }

    /** For a caller that has listed the backups already. */
    public Timeline timeline(Predicate<String> hasBackup) {
        return new Timeline(names(), hasBackup);
    }

    /** The way from this backup to a point. Only a failure lists the whole log, to name the last good point. */
    Timeline.Plan plan(String backup, PointRef point) {
        List<PointName> names = new ArrayList<>();
        for (long group : groups().reversed()) {
            long first = group * LogPaths.GROUP_SIZE;
            if (first <= point.sequence()) {
                names.addAll(namesIn(group));
                if (names.stream()
                        .map(PointName::base)
                        .anyMatch(base -> base != null && base.backup().equals(backup) && base.from() >= first)) {
                    break;
                }
            }
        }
        try {
            return new Timeline(names, _ -> true).planOf(backup, point);
        } catch (BackupFailure missing) {
            return timeline().planOf(backup, point);
        }
    }

    /** Whether the log has any file besides its manifests. */
    public boolean hasChanges() {
        return groups().stream().anyMatch(group -> !fileSizes(group).isEmpty());
    }

    /** By their names below the store's prefix. */
    Map<String, Long> fileSizes(long group) {
        Map<String, Long> sizes = new HashMap<>();
        String directory = paths.filesOf(group);
        carrier.store.list(directory).fileSizes().forEach((name, size) -> sizes.put(directory + name, size));
        return sizes;
    }

    Carrier carrier() {
        return carrier;
    }

    /** The flushes and bursts of deletions. An event whose manifest cannot be read is shown without its bucket. */
    public List<Events.Event> events(Timeline timeline, List<BucketSettings> buckets) {
        var events = new Events(timeline);
        Map<PointName, List<Deletions>> deletions = new HashMap<>();
        List<BucketSettings> known = buckets;
        List<PointName> needed = events.needed().stream()
                .sorted(Comparator.comparingLong(PointName::sequence).reversed())
                .toList();
        for (Iterator<Point> points = readable(needed).iterator(); points.hasNext(); ) {
            Point point = points.next();
            deletions.put(point.name(), point.deletions());
            int count = known.size();
            if (point.deletions().stream().anyMatch(each -> Key.baseOf(each.bucket()) >= count)) {
                known = point.buckets().isEmpty() ? bucketsBefore(point.name(), timeline, known) : point.buckets();
            }
        }
        return events.list(name -> deletions.getOrDefault(name, List.of()), known);
    }

    /** The last backup of a former cluster lacks the buckets that were created after it. */
    private List<BucketSettings> bucketsBefore(PointName name, Timeline timeline, List<BucketSettings> otherwise) {
        List<PointName> earlier = timeline.names().reversed().stream()
                .filter(each -> each.sequence() < name.sequence())
                .toList();
        return readable(earlier)
                .map(Point::buckets)
                .filter(listed -> !listed.isEmpty())
                .findFirst()
                .filter(listed -> listed.size() > otherwise.size())
                .orElse(otherwise);
    }

    /** In order, and without the damaged ones. It reads only a few more than are taken. */
    private Stream<Point> readable(List<PointName> names) {
        return names.stream()
                .gather(Gatherers.mapConcurrent(LISTINGS_AT_ONCE, this::unlessDamaged))
                .flatMap(Optional::stream);
    }

    private Optional<Point> unlessDamaged(PointName name) {
        try {
            return Optional.of(read(name));
        } catch (BackupFailure failure) {
            if (!Setback.of(failure).isDamage()) {
                throw failure;
            }
            return Optional.empty();
        }
    }

    private List<Long> groups() {
        return carrier.store.list(paths.root()).directories().stream()
                .filter(GROUP.asMatchPredicate())
                .map(Long::parseLong)
                .sorted()
                .toList();
    }

    /** The names share their bases, which would otherwise take two thirds of their memory. */
    private List<PointName> namesIn(long group) {
        Map<Baseline, Baseline> bases = new HashMap<>();
        return carrier.store.list(paths.pointsOf(group)).fileSizes().keySet().stream()
                .flatMap(name -> PointName.parse(name).stream())
                .filter(name -> name.sequence() / LogPaths.GROUP_SIZE == group)
                .map(name -> name.base() == null ? name : name.on(bases.computeIfAbsent(name.base(), own -> own)))
                .toList();
    }

    /**
     * Deletes the manifests and files that lie before {@code keepFrom}, and that no point since {@code sinceMs} needs.
     * A group's manifests go before its files, so a crash leaves no manifest that lacks any.
     *
     * @return how many manifests it has deleted
     */
    public long prune(long keepFrom, long sinceMs, Pacing pacing) {
        var meter = new Meter(pacing);
        Set<String> present = backups.get();
        List<Long> groups = groups();
        long end = Math.min(keepFrom, firstNeeded(groups, present, sinceMs, meter));
        long deleted = 0;
        for (long group : groups) {
            if (group * LogPaths.GROUP_SIZE < end) {
                deleted += deleteBefore(end, paths.pointsOf(group), pacing);
                deleteBefore(end, paths.filesOf(group), pacing);
            }
        }
        return deleted;
    }

    /** A later point never has an earlier base, so the first that is wanted decides, and later groups stay unlisted. */
    private long firstNeeded(List<Long> groups, Set<String> present, long sinceMs, Meter meter) {
        List<PointName> names = new ArrayList<>();
        for (long group : groups) {
            meter.tell();
            List<PointName> more = namesIn(group);
            names.addAll(more);
            if (more.stream().anyMatch(name -> name.timeMs() >= sinceMs)) {
                long first = new Timeline(names, present::contains).firstNeeded(sinceMs);
                if (first != Long.MAX_VALUE) {
                    return first;
                }
            }
        }
        return Long.MAX_VALUE;
    }

    private int deleteBefore(long end, String directory, Pacing pacing) {
        List<String> names = carrier.store.list(directory).fileSizes().keySet().stream()
                .map(NUMBERED::matcher)
                .filter(name -> name.matches() && Long.parseLong(name.group(1)) < end)
                .map(Matcher::group)
                .toList();
        return Archive.each(names, name -> {
                    new Meter(pacing).tell();
                    carrier.store.delete(directory + name);
                    return name;
                })
                .size();
    }
}
