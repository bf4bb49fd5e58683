package dev.kvorum.operator.plan.spec;

import dev.kvorum.operator.node.BootstrapDocument.Bucket;
import dev.kvorum.operator.node.NodeReport;
import dev.kvorum.operator.observe.Observed;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Function;

/**
 * The largest number of replicas that a read waits for in any bucket, and the same for a write. Consistency levels that
 * this version of the operator does not know are left out.
 */
public record Levels(int read, int write) {

    public static Levels of(Observed seen) {
        int factor = seen.ring()
                .map(ring -> ring.factor())
                .orElse(seen.spec().replication().factor());
        List<Bucket> buckets = seen.reports()
                .map(NodeReport::buckets)
                .filter(held -> !held.isEmpty())
                .findFirst()
                .orElseGet(() -> Founding.buckets(seen.spec()));
        return new Levels(most(buckets, Bucket::read, factor), most(buckets, Bucket::write, factor));
    }

    /**
     * The number of replicas that a request with this level waits for; empty for a word that only newer nodes know.
     *
     * @param level a word such as {@code quorum}, or a number as integer or string
     * @param factor replicas of each shard
     */
    public static OptionalInt replicas(Object level, int factor) {
        return switch (String.valueOf(level)) {
            case "one" -> OptionalInt.of(1);
            case "quorum" -> OptionalInt.of(factor / 2 + 1);
            case "all" -> OptionalInt.of(factor);
            case String digits when digits.matches("[0-9]{1,3}") -> OptionalInt.of(Integer.parseInt(digits));
            case String _ -> OptionalInt.empty();
        };
    }

    private static int most(List<Bucket> buckets, Function<Bucket, Object> level, int factor) {
        return buckets.stream()
                .map(bucket -> replicas(level.apply(bucket), factor))
                .flatMapToInt(OptionalInt::stream)
                .max()
                .orElse(factor);
    }
}
