package dev.kvorum.core.backup.catalogue;

import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Checks;
import dev.kvorum.core.ring.Slots;
import java.util.Comparator;
import java.util.List;

/**
 * Describes a backup. It is written last; without it, a backup does not exist.
 *
 * @param buckets by number
 * @param ranges they cover each slot once, and are kept in order
 * @param clusterName what people call the cluster; empty if it has no name. Its successor may have the same
 */
public record Manifest(Heading heading, List<BucketSettings> buckets, List<StoredRange> ranges, String clusterName) {
    public Manifest {
        buckets = List.copyOf(buckets);
        ranges = ranges.stream()
                .sorted(Comparator.comparingInt(range -> range.slots().first()))
                .toList();
        int next = 0;
        for (StoredRange range : ranges) {
            Checks.require(range.slots().first() == next, "a range", range.slots(), "it must begin at " + next);
            next = range.slots().end();
        }
        Checks.require(next == Slots.COUNT, "the end of the ranges", next, "they must cover all slots");
    }

    public Manifest(Heading heading, List<BucketSettings> buckets, List<StoredRange> ranges) {
        this(heading, buckets, ranges, "");
    }

    /** The same with the buckets of a later point of the change log. */
    public Manifest withBuckets(List<BucketSettings> later) {
        return new Manifest(heading, later, ranges, clusterName);
    }

    public Summary summary() {
        return new Summary(
                heading,
                ranges.stream().map(StoredRange::contents).reduce(Contents.NONE, Contents::plus),
                ranges.stream().mapToLong(StoredRange::storedBytes).sum(),
                ranges.stream().map(StoredRange::keyId).distinct().toList(),
                clusterName);
    }
}
