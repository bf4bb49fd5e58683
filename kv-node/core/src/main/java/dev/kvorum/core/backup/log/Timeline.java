package dev.kvorum.core.backup.log;

import dev.kvorum.core.backup.catalogue.BackupFailure;
import dev.kvorum.core.backup.catalogue.BackupRef;
import dev.kvorum.core.backup.catalogue.Heading;
import dev.kvorum.core.backup.catalogue.PointRef;
import dev.kvorum.core.backup.catalogue.RestoreSource;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The points of one cluster that can be restored, judged by the names of its manifests and by its backups. */
public final class Timeline {

    /**
     * A point, and how to reach it.
     *
     * @param manifests from the base's first up to the point's own, in order
     */
    public record Plan(Baseline base, List<PointName> manifests) {
        public PointName point() {
            return manifests.getLast();
        }

        public RestoreSource sourceIn(String clusterId) {
            return new RestoreSource(new BackupRef(clusterId, base.backup()), point().ref());
        }
    }

    /** Any time from the first to the last point of a range can be restored, as the last point up to that time. */
    public record Range(PointName first, PointName last, Reason before) {}

    /** Why the time before a range cannot be restored. */
    public enum Reason {
        /** The log was off or broken. */
        GAP,
        /** The changes of that time are in the next point. */
        NO_POINTS,
        FILE_MISSING,
        NO_BACKUP;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private final List<PointName> names;

    /** The base on which the points from a sequence number on can be restored, if any. Only changes have entries. */
    private final TreeMap<Long, Optional<Baseline>> bases = new TreeMap<>();

    /** For each point that a missing manifest keeps from being restored, that manifest's sequence number. */
    private final TreeMap<Long, Long> cutOff = new TreeMap<>();

    private final List<Range> ranges = new ArrayList<>();

    /** By the sequence number of a range's last manifest, the time of the last later point that had no changes. */
    private final TreeMap<Long, Long> idleUntilMs = new TreeMap<>();

    /** Why the manifests after the last range give no points; null if there are none. */
    private @Nullable Reason unusable = Reason.GAP;

    /** @param hasBackup whether the store has the cluster's backup with this id, and it is not condemned */
    public Timeline(Collection<PointName> listed, Predicate<String> hasBackup) {
        this(listed, hasBackup, Tail.NONE, 0);
    }

    /**
     * For a cluster that runs. Its authority knows the later points of an idle log, and which manifest is the newest.
     *
     * @param tail from before the listing began
     * @param committed the sequence number of the last manifest that was committed then
     */
    public Timeline(Collection<PointName> listed, Predicate<String> hasBackup, Tail tail, long committed) {
        PointName written = tail.last();
        boolean isLost = written != null && listed.stream().allMatch(name -> name.sequence() < written.sequence());
        names = Stream.concat(listed.stream(), Stream.ofNullable(isLost ? written : null))
                .sorted(Comparator.comparingLong(PointName::sequence))
                .toList();
        judge(hasBackup, isLost ? written : null, written == null ? committed : written.sequence(), tail.pointMs());
        if (!ranges.isEmpty()) {
            // Pruning leaves the points that were made while the oldest base ran.
            cutOff.headMap(ranges.getFirst().first.sequence())
                    .values()
                    .removeIf(missing -> missing < names.getFirst().sequence());
        }
    }

    /** The authority has had a point at {@code tailMs}, with no changes since the manifest {@code tailSequence}. */
    private void judge(Predicate<String> hasBackup, @Nullable PointName lost, long tailSequence, long tailMs) {
        long unbrokenFrom = 0;
        long previous = -1;
        Baseline usable = null;
        for (PointName name : names) {
            if (name.sequence() == previous + 1) {
                extend(name.idleUntilMs());
            }
            boolean begins = name.link() == PointName.Link.BEGINS;
            if (begins || name.sequence() != previous + 1 || name.equals(lost)) {
                unbrokenFrom = name.sequence() + (name.equals(lost) ? 1 : 0);
                usable = null;
                unusable = begins || previous < 0 ? Reason.GAP : Reason.FILE_MISSING;
            }
            previous = name.sequence();
            Baseline own = name.base();
            if (own != null) {
                boolean isListed = hasBackup.test(own.backup());
                usable = isListed && own.from() >= unbrokenFrom ? own : usable;
                take(name, usable, isListed ? unbrokenFrom - 1 : null);
            }
            if (name.sequence() == tailSequence) {
                extend(tailMs);
            }
        }
    }

    /** @param missing the manifest without which the point's own base is of no use; null if that base is gone */
    private void take(PointName name, @Nullable Baseline usable, @Nullable Long missing) {
        if (!Objects.equals(usable, baseOf(name))) {
            bases.put(name.sequence(), Optional.ofNullable(usable));
        }
        if (usable != null) {
            boolean hasPaused = unusable == null && name.link() != PointName.Link.CONTINUES;
            add(name, hasPaused ? Reason.NO_POINTS : unusable);
            unusable = null;
        } else if (missing != null) {
            cutOff.put(name.sequence(), missing);
            unusable = Reason.FILE_MISSING;
        } else {
            unusable = Reason.NO_BACKUP;
        }
    }

    /** Lets the last range reach this time, unless a later point than its last has a manifest, or may have had one. */
    private void extend(long untilMs) {
        if (unusable == null) {
            idleUntilMs.merge(ranges.getLast().last.sequence(), untilMs, Math::max);
        }
    }

    /** @param reason null if the point continues the last range */
    private void add(PointName name, @Nullable Reason reason) {
        Range range = reason == null ? ranges.removeLast() : new Range(name, name, reason);
        ranges.add(new Range(range.first, name, range.before));
    }

    /** All manifests, in order. */
    public List<PointName> names() {
        return names;
    }

    /** In the order in which they were written. After a clock was set back, their times may overlap. */
    public List<Range> ranges() {
        return Collections.unmodifiableList(ranges);
    }

    /** The last time that the range covers. While nothing changes, that is later than its last manifest. */
    public long untilMs(Range range) {
        return Math.max(range.last.timeMs(), idleUntilMs.getOrDefault(range.last.sequence(), 0L));
    }

    /** Why the manifests after the last range cannot be restored; empty if there are none. */
    public Optional<Reason> afterRanges() {
        return ranges.isEmpty() ? Optional.empty() : Optional.ofNullable(unusable);
    }

    /** The last point up to this time. Throws {@link BackupFailure}. */
    public Plan at(long timeMs) {
        return find(timeMs).orElseThrow(() -> noPoint(timeMs, List.of(this)));
    }

    /** The same, but empty if the time is outside the ranges, and no missing manifest is the reason. */
    Optional<Plan> find(long timeMs) {
        for (Range range : ranges.reversed()) {
            if (range.first.timeMs() <= timeMs && timeMs <= untilMs(range)) {
                return last(name -> isRestorable(name)
                                && name.sequence() <= range.last.sequence()
                                && name.timeMs() <= timeMs)
                        .map(this::planOf);
            }
        }
        last(name -> name.base() != null && name.timeMs() <= timeMs).ifPresent(this::refuseCutOff);
        names.stream()
                .filter(name -> name.base() != null && name.timeMs() > timeMs)
                .findFirst()
                .ifPresent(this::refuseCutOff);
        return Optional.empty();
    }

    /**
     * The newest point, if it is later than the cluster's newest backup. Throws {@link BackupFailure} if that point
     * cannot be restored, because the backup alone would silently bring older data back.
     */
    public Optional<Plan> after(Heading backup) {
        PointName newest = newestAfter(backup).orElse(null);
        if (newest == null) {
            return Optional.empty();
        }
        if (mayHaveExpiredWith(backup)) {
            throw passedOver(newest, backup);
        }
        return Optional.of(latest().orElseThrow(() -> new BackupFailure(
                BackupFailure.Code.FILE_MISSING,
                "backup " + backupOf(newest) + ", on which the change log builds, is missing from the store; "
                        + lastGoodBefore(newest.sequence()))));
    }

    private Optional<PointName> newestAfter(Heading backup) {
        return last(name -> name.base() != null)
                .filter(name -> backupOf(name).equals(backup.ref().id()) || name.timeMs() > backup.beganMs());
    }

    private static String backupOf(PointName point) {
        return Objects.requireNonNull(point.base()).backup();
    }

    /**
     * Whether the newest point is later than the newest backup, but has lost an older base or the first manifests on
     * it. Retention may delete those as soon as that backup completes, and so before a point builds on it. A listing
     * does not tell that from damage.
     */
    boolean mayHaveExpiredWith(Heading backup) {
        return newestAfter(backup)
                .filter(point -> !isRestorable(point) && isOlder(backupOf(point), backup, point))
                .filter(point -> cutOff.getOrDefault(point.sequence(), 0L)
                        < names.getFirst().sequence())
                .isPresent();
    }

    private BackupFailure passedOver(PointName point, Heading backup) {
        Long manifest = cutOff.get(point.sequence());
        String lost = manifest == null ? "backup " + backupOf(point) : "manifest " + manifest + " of the change log";
        return new BackupFailure(
                BackupFailure.Code.FILE_MISSING,
                "the newest point, " + Instant.ofEpochMilli(point.timeMs()) + ", needs " + lost
                        + ", which has expired or is missing from the store; the newest backup may lack the changes"
                        + " since " + Instant.ofEpochMilli(backup.beganMs()) + ", so to accept that, name its id: "
                        + backup.ref().id());
    }

    /** Ids tell only the second. A base whose id is later than its own point has got that from a wrong clock. */
    private static boolean isOlder(String base, Heading backup, PointName point) {
        return !base.equals(backup.ref().id())
                && (base.compareTo(BackupRef.idAt(backup.beganMs(), -1)) <= 0
                        || base.compareTo(BackupRef.idAt(point.timeMs(), -1)) > 0);
    }

    /** The way to a point that was chosen earlier, with the same base. Throws {@link BackupFailure}. */
    public Plan planOf(String backup, PointRef point) {
        Baseline base = last(name -> name.sequence() <= point.sequence()
                        && name.base() != null
                        && name.base().backup().equals(backup))
                .map(PointName::base)
                .orElseThrow(() -> missing(point.sequence()));
        List<PointName> manifests = between(base.from(), point.sequence());
        for (int at = 0; base.from() + at <= point.sequence(); at++) {
            if (at == manifests.size() || manifests.get(at).sequence() != base.from() + at) {
                throw missing(base.from() + at);
            }
        }
        if (manifests.isEmpty() || !manifests.getLast().ref().equals(point)) {
            throw missing(point.sequence());
        }
        return new Plan(base, manifests);
    }

    /** The newest point; empty if its base is gone, or there is none. Fails rather than pass over a missing file. */
    public Optional<Plan> latest() {
        Optional<PointName> newest = last(name -> name.base() != null);
        newest.ifPresent(this::refuseCutOff);
        return newest.filter(this::isRestorable).map(this::planOf);
    }

    /** The last point that can be restored without the manifest of this number, or its files. */
    public Optional<PointName> lastBefore(long sequence) {
        return last(name -> name.sequence() < sequence && isRestorable(name));
    }

    /** The end of a message about a manifest that cannot be used. */
    public String lastGoodBefore(long sequence) {
        return lastBefore(sequence)
                .map(good -> "the last good point is " + Instant.ofEpochMilli(good.timeMs()))
                .orElse("no point before it can be restored, so restore a backup by its id");
    }

    /** The log before this manifest is of no use for any point from this time on. */
    public long firstNeeded(long sinceMs) {
        return names.stream()
                .filter(name -> name.timeMs() >= sinceMs)
                .map(name -> cutOff.containsKey(name.sequence()) ? name.base() : baseOf(name))
                .filter(Objects::nonNull)
                .mapToLong(Baseline::from)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    private boolean isRestorable(PointName name) {
        return baseOf(name) != null;
    }

    private @Nullable Baseline baseOf(PointName name) {
        var since = bases.floorEntry(name.sequence());
        return name.base() == null || since == null ? null : since.getValue().orElse(null);
    }

    private Optional<PointName> last(Predicate<PointName> wanted) {
        return names.reversed().stream().filter(wanted).findFirst();
    }

    private Plan planOf(PointName point) {
        Baseline base = Objects.requireNonNull(baseOf(point));
        return new Plan(base, between(base.from(), point.sequence()));
    }

    private List<PointName> between(long first, long last) {
        return names.stream()
                .filter(name -> name.sequence() >= first && name.sequence() <= last)
                .toList();
    }

    private void refuseCutOff(PointName point) {
        Long missing = cutOff.get(point.sequence());
        if (missing != null) {
            throw missing(missing);
        }
    }

    private BackupFailure missing(long sequence) {
        return new BackupFailure(
                BackupFailure.Code.FILE_MISSING,
                "manifest " + sequence + " of the change log is missing from the store; " + lastGoodBefore(sequence));
    }

    /** Names the points of these timelines that are nearest to the time. */
    static BackupFailure noPoint(long timeMs, Collection<Timeline> all) {
        OptionalLong before = all.stream()
                .flatMapToLong(each -> each.ranges.stream().mapToLong(each::untilMs))
                .filter(ms -> ms < timeMs)
                .max();
        OptionalLong after = all.stream()
                .flatMapToLong(each -> each.ranges.stream().mapToLong(range -> range.first.timeMs()))
                .filter(ms -> ms > timeMs)
                .min();
        List<String> times = LongStream.concat(before.stream(), after.stream())
                .mapToObj(ms -> Instant.ofEpochMilli(ms).toString())
                .toList();
        String nearest = switch (times.size()) {
            case 0 -> "it has no points at all";
            case 1 -> "the nearest is " + times.getFirst();
            default -> "the nearest are " + String.join(" and ", times);
        };
        return new BackupFailure(
                BackupFailure.Code.NO_POINT,
                "the change log has no point at " + Instant.ofEpochMilli(timeMs) + "; " + nearest);
    }
}
