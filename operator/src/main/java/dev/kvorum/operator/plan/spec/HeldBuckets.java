package dev.kvorum.operator.plan.spec;

import dev.kvorum.operator.node.BootstrapDocument.Bucket;
import dev.kvorum.operator.node.NodeReport;
import dev.kvorum.operator.observe.Observed;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The buckets that the nodes hold. */
final class HeldBuckets {

    private HeldBuckets() {}

    /** By name. The newest reports are combined, because some nodes may not know a new bucket yet. */
    static Map<String, Bucket> of(Observed seen) {
        return newest(seen)
                .flatMap(report -> report.buckets().stream())
                .collect(Collectors.toMap(Bucket::name, bucket -> bucket, (first, same) -> first, TreeMap::new));
    }

    /** A deletion raises the epoch, so a node with a lower one may still report a deleted bucket. */
    static Stream<NodeReport> newest(Observed seen) {
        long epoch = seen.reports().mapToLong(NodeReport::epoch).max().orElse(0);
        return seen.reports().filter(report -> report.epoch() == epoch);
    }
}
