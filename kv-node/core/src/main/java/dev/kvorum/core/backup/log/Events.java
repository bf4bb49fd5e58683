package dev.kvorum.core.backup.log;

import dev.kvorum.core.lane.log.Deletions;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Key;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the flushes and the bursts of deletions in one cluster's log, so that a person can find the point before a
 * mistake. Names tell where they are, and only their buckets need a manifest.
 */
public final class Events {

    /** Fewer deletions between two points are never a burst. */
    private static final int MIN_BURST = 100;

    /** A burst has this many times the deletions that nine in ten of the manifests before it stay below. */
    private static final int BURST_FACTOR = 10;

    /** Half an hour at the usual interval. */
    private static final int COMPARED = 360;

    /** So many manifests must precede a burst. Otherwise the log of each cache would begin with one. */
    private static final int MIN_COMPARED = 2;

    private static final long USUAL_INTERVAL_MS = 5_000;

    /** Of each kind, only the newest events count. Each takes at least one request. */
    private static final int MAX_BURSTS = 50;

    private static final int MAX_FLUSH_MANIFESTS = 200;

    /**
     * One flush or burst, or several in a row.
     *
     * @param before the last point that can be restored without it
     * @param bucket null if it is not known
     * @param database empty for all of them, and for a bucket without databases
     * @param deletions of a burst; 0 for a flush
     */
    public record Event(
            long timeMs,
            @Nullable PointName before,
            @Nullable String bucket,
            OptionalInt database,
            long deletions) {

        public boolean isFlush() {
            return deletions == 0;
        }
    }

    private record Burst(PointName first, PointName largest, long deletions) {}

    private final Timeline timeline;
    private final List<PointName> flushes;
    private final List<Burst> bursts;

    public Events(Timeline timeline) {
        this.timeline = timeline;
        flushes = newest(timeline.names().stream().filter(PointName::hasFlush).toList(), MAX_FLUSH_MANIFESTS);
        bursts = newest(burstsIn(timeline.names()), MAX_BURSTS);
    }

    private static <T> List<T> newest(List<T> all, int count) {
        return all.subList(Math.max(0, all.size() - count), all.size());
    }

    private static List<Burst> burstsIn(List<PointName> names) {
        long[] counts = new long[names.size()];
        List<Burst> bursts = new ArrayList<>();
        boolean isRunning = false;
        for (int at = 0; at < names.size(); at++) {
            PointName name = names.get(at);
            // The manifest after a pause has the deletions of all that time.
            long pauseMs = at == 0 || name.link() == PointName.Link.CONTINUES
                    ? 0
                    : name.timeMs() - names.get(at - 1).timeMs();
            counts[at] = name.deletions() / Math.max(1, pauseMs / USUAL_INTERVAL_MS);
            boolean isBurst =
                    at >= MIN_COMPARED && counts[at] >= MIN_BURST && counts[at] / BURST_FACTOR > usual(counts, at);
            if (isBurst) {
                Burst past = isRunning ? bursts.removeLast() : new Burst(name, name, 0);
                PointName largest = name.deletions() > past.largest.deletions() ? name : past.largest;
                bursts.add(new Burst(beginning(past, names, counts, at), largest, past.deletions + name.deletions()));
            }
            isRunning = isBurst;
        }
        return bursts;
    }

    /** A burst may begin just before a point, with too few deletions to stand out. That point has lost keys too. */
    private static PointName beginning(Burst past, List<PointName> names, long[] counts, int at) {
        boolean beganEarlier = past.deletions == 0 && counts[at - 1] > 2 * usual(counts, at - 1);
        return beganEarlier ? names.get(at - 1) : past.first;
    }

    private static long usual(long[] counts, int end) {
        long[] before = Arrays.copyOfRange(counts, Math.max(0, end - COMPARED), end);
        Arrays.sort(before);
        return before[before.length * 9 / 10];
    }

    /** The manifests that tell the events' buckets. */
    public List<PointName> needed() {
        return Stream.concat(flushes.stream(), bursts.stream().map(Burst::largest))
                .distinct()
                .toList();
    }

    /**
     * Oldest first.
     *
     * @param deletions of a manifest that is {@link #needed}; none if it cannot be read
     * @param buckets of the cluster, by number, from a time after these events
     */
    public List<Event> list(Function<PointName, List<Deletions>> deletions, List<BucketSettings> buckets) {
        List<Event> events = new ArrayList<>();
        Map<Integer, Long> lastFlushes = new TreeMap<>();
        for (PointName name : flushes) {
            List<Deletions> flushed =
                    deletions.apply(name).stream().filter(Deletions::isFlush).toList();
            if (flushed.isEmpty()) {
                events.add(event(name, null, OptionalInt.empty(), 0));
            }
            for (Deletions each : flushed) {
                // The shards of one flush may report it with two points.
                if (!Objects.equals(lastFlushes.put(each.bucket(), name.sequence()), name.sequence() - 1)) {
                    events.add(flush(name, each.bucket(), buckets));
                }
            }
        }
        for (Burst burst : bursts) {
            BucketSettings bucket = deletions.apply(burst.largest).stream()
                    .filter(each -> !each.isFlush())
                    .max(Comparator.comparingLong(Deletions::keys))
                    .map(most -> bucketOf(most.bucket(), buckets))
                    .orElse(null);
            events.add(event(burst.first, bucket, OptionalInt.empty(), burst.deletions));
        }
        events.sort(Comparator.comparingLong(Event::timeMs));
        return events;
    }

    private Event flush(PointName name, int number, List<BucketSettings> buckets) {
        BucketSettings bucket = bucketOf(number, buckets);
        boolean isOne = bucket != null && bucket.isRedis() && number != Key.inAllDatabases(number);
        return event(name, bucket, isOne ? OptionalInt.of(Key.databaseOf(number)) : OptionalInt.empty(), 0);
    }

    private static @Nullable BucketSettings bucketOf(int number, List<BucketSettings> buckets) {
        int base = Key.baseOf(number);
        return base >= 0 && base < buckets.size() ? buckets.get(base) : null;
    }

    private Event event(PointName first, @Nullable BucketSettings bucket, OptionalInt database, long deletions) {
        return new Event(
                first.timeMs(),
                timeline.lastBefore(first.sequence()).orElse(null),
                bucket == null ? null : bucket.declaredName(),
                database,
                deletions);
    }
}
