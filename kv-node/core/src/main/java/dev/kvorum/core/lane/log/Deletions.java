package dev.kvorum.core.lane.log;

import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * What was deleted in one bucket between two points. It helps a person to find the point before a mistake.
 *
 * @param bucket of a flush as in {@link Key#bucket}, or the number that covers all databases; otherwise the base number
 * @param keys how many keys were deleted one by one; 0 for a flush
 */
public record Deletions(int bucket, long keys) {

    private static final int MAX_KEPT = 16;

    public boolean isFlush() {
        return keys == 0;
    }

    /** Adds those of each bucket up, and keeps only the flushes and the largest counts. */
    public static List<Deletions> sum(Stream<Deletions> all) {
        SortedSet<Integer> flushed = new TreeSet<>();
        Map<Integer, Long> counts = new TreeMap<>();
        all.forEach(each -> {
            if (each.isFlush()) {
                flushed.add(each.bucket);
            } else {
                counts.merge(each.bucket, each.keys, Long::sum);
            }
        });
        Stream<Deletions> largest = counts.entrySet().stream()
                .map(count -> new Deletions(count.getKey(), count.getValue()))
                .sorted(Comparator.comparingLong(Deletions::keys).reversed());
        return Stream.concat(
                        flushed.stream().limit(MAX_KEPT).map(bucket -> new Deletions(bucket, 0)),
                        largest.limit(MAX_KEPT))
                .toList();
    }

    public static Deletions read(WireReader in) {
        return new Deletions(in.getInt(), in.getVar());
    }

    public void write(WireWriter out) {
        out.putInt(bucket).putVar(keys);
    }
}
