package dev.kvorum.core.backup.log;

import dev.kvorum.core.backup.catalogue.BackupFailure;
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
import org.jspecify.annotations.Nullable;

/** The points of one cluster that can be restored, judged by the names of its manifests and by its backups. */
public final class Timeline {

    /**
     * A point, and how to reach it.
     *
     * @param manifests from the base's first up to the point's own, in order
     */
    public record Plan(Base base, List<PointName> manifests) {
        public PointName point() {
            return manifests.getLast();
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

    /** The base of each point that can be restored, by sequence number. */
    private final TreeMap<Long, Base> bases = new TreeMap<>();

    /** For each point that a missing manifest keeps from being restored, that manifest's sequence number. */
    private final TreeMap<Long, Long> cutOff = new TreeMap<>();

    private final List<Range> ranges = new ArrayList<>();

    /** @param hasBackup whether the store has the cluster's backup with this id, and it is not condemned */
    public Timeline(Collection<PointName> listed, Predicate<String> hasBackup) {
        names = listed.stream()
                .sorted(Comparator.comparingLong(PointName::sequence))
                .toList();
        long unbrokenFrom = 0;
        long previous = -1;
        Base usable = null;
        Reason reason = Reason.GAP;
        for (PointName name : names) {
            boolean begins = name.link() == PointName.Link.BEGINS;
            if (begins || name.sequence() != previous + 1) {
                unbrokenFrom = name.sequence();
                usable = null;
                reason = begins || previous < 0 ? Reason.GAP : Reason.FILE_MISSING;
            }
            previous = name.sequence();
            Base own = name.base();
            if (own == null) {
                continue;
            }
            boolean isListed = hasBackup.test(own.backup());
            usable = isListed && own.from() >= unbrokenFrom ? own : usable;
            if (usable != null) {
                add(
                        name,
                        usable,
                        reason == null && name.link() != PointName.Link.CONTINUES ? Reason.NO_POINTS : reason);
                reason = null;
            } else if (isListed) {
                cutOff.put(name.sequence(), unbrokenFrom - 1);
                reason = Reason.FILE_MISSING;
            } else {
                reason = Reason.NO_BACKUP;
            }
        }
    }

    /** @param reason null if the point continues the last range */
    private void add(PointName name, Base base, @Nullable Reason reason) {
        bases.put(name.sequence(), base);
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

    /** The last point up to this time. Throws {@link BackupFailure}. */
    public Plan at(long timeMs) {
        for (Range range : ranges.reversed()) {
            if (range.first.timeMs() <= timeMs && timeMs <= range.last.timeMs()) {
                return planOf(last(name -> isRestorable(name)
                                && name.sequence() <= range.last.sequence()
                                && name.timeMs() <= timeMs)
                        .orElseThrow());
            }
        }
        last(name -> name.base() != null && name.timeMs() <= timeMs).ifPresent(this::refuseCutOff);
        throw new BackupFailure(
                BackupFailure.Code.NO_POINT,
                "the change log has no point at " + Instant.ofEpochMilli(timeMs) + "; " + nearest(timeMs));
    }

    /** The newest point; empty if its base is gone, or there is none. Fails rather than pass over a missing file. */
    public Optional<Plan> latest() {
        Optional<PointName> newest = last(name -> name.base() != null);
        newest.ifPresent(this::refuseCutOff);
        return newest.filter(this::isRestorable).map(this::planOf);
    }

    /** The last point that can be restored without the manifest of this number, or its files. */
    public Optional<PointName> lastBefore(long sequence) {
        return last(name -> isRestorable(name) && name.sequence() < sequence);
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
                .map(name -> cutOff.containsKey(name.sequence()) ? name.base() : bases.get(name.sequence()))
                .filter(Objects::nonNull)
                .mapToLong(Base::from)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    private boolean isRestorable(PointName name) {
        return bases.containsKey(name.sequence());
    }

    private Optional<PointName> last(Predicate<PointName> wanted) {
        return names.reversed().stream().filter(wanted).findFirst();
    }

    private Plan planOf(PointName point) {
        Base base = Objects.requireNonNull(bases.get(point.sequence()));
        return new Plan(
                base,
                names.stream()
                        .filter(name -> name.sequence() >= base.from() && name.sequence() <= point.sequence())
                        .toList());
    }

    private void refuseCutOff(PointName point) {
        Long missing = cutOff.get(point.sequence());
        if (missing != null) {
            throw new BackupFailure(
                    BackupFailure.Code.FILE_MISSING,
                    "manifest " + missing + " of the change log is missing from the store; " + lastGoodBefore(missing));
        }
    }

    private String nearest(long timeMs) {
        OptionalLong before = ranges.stream()
                .mapToLong(range -> range.last.timeMs())
                .filter(ms -> ms < timeMs)
                .max();
        OptionalLong after = ranges.stream()
                .mapToLong(range -> range.first.timeMs())
                .filter(ms -> ms > timeMs)
                .min();
        List<String> times = LongStream.concat(before.stream(), after.stream())
                .mapToObj(ms -> Instant.ofEpochMilli(ms).toString())
                .toList();
        return switch (times.size()) {
            case 0 -> "it has no points at all";
            case 1 -> "the nearest is " + times.getFirst();
            default -> "the nearest are " + String.join(" and ", times);
        };
    }
}
