package dev.kvorum.operator.status;

import dev.kvorum.crds.status.BucketStatus;
import dev.kvorum.operator.node.NodeReport;
import dev.kvorum.operator.observe.Observed;
import dev.kvorum.operator.plan.step.ConditionType;
import dev.kvorum.operator.plan.step.Reason;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The condition that warns of a single shard that has outgrown its size. It is no finding of the plan, because it
 * affects no other condition and no step.
 */
record ShardSizeCondition(Observed seen, Conditions conditions) {

    /** The alert {@code KvorumShardTooLarge} has the same limit. */
    private static final long MAX_BYTES = 1_000_000_000;

    /** The warning lasts down to this size, so that it does not flap at the limit. */
    private static final long CLEAR_BYTES = 900_000_000;

    /** Leaves room for the remedy in the message. */
    private static final int MAX_NAMED = 6;

    private static final ConditionType TYPE = ConditionType.SHARD_TOO_LARGE;

    void add(List<BucketStatus> buckets, int nodes) {
        List<Map<String, Long>> reports = seen.reports()
                .map(NodeReport::largeShards)
                .flatMap(Stream::ofNullable)
                .toList();
        Map<String, Long> bytes = new TreeMap<>();
        reports.forEach(report -> report.forEach((bucket, size) -> bytes.merge(bucket, size, Math::max)));
        boolean wasTrue = conditions.wasTrue(TYPE);
        List<Map.Entry<String, Long>> large = above(MAX_BYTES, bytes);
        if (large.isEmpty() && wasTrue) {
            large = above(CLEAR_BYTES, bytes);
        }
        if (!large.isEmpty()) {
            conditions.add(TYPE, "True", Reason.SINGLE_SHARD_OUTGROWN, message(large));
        } else if (wasTrue && reports.size() < nodes && buckets.stream().anyMatch(BucketStatus::oneSlot)) {
            // The nodes that hold the bucket may be those that are down, or have only just started.
            conditions.keep(TYPE);
        } else {
            conditions.add(TYPE, "False", Reason.NO_LARGE_SHARD, "no node reports a single shard of more than 1 GB");
        }
    }

    private static List<Map.Entry<String, Long>> above(long limit, Map<String, Long> bytes) {
        return bytes.entrySet().stream()
                .filter(bucket -> bucket.getValue() > limit)
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                .toList();
    }

    private static String message(List<Map.Entry<String, Long>> large) {
        return large.stream()
                        .limit(MAX_NAMED)
                        .map(bucket -> String.format(
                                Locale.ROOT, "bucket %s holds about %.1f GB", bucket.getKey(), bucket.getValue() / 1e9))
                        .collect(Collectors.joining(", "))
                + (large.size() > MAX_NAMED ? ", and " + (large.size() - MAX_NAMED) + " more are too large" : "")
                + ". A single shard suits about 1 GB, and more nodes do not spread it. Move the keys to a new, sharded"
                + " Redis, as the runbook KvorumShardTooLarge describes";
    }
}
