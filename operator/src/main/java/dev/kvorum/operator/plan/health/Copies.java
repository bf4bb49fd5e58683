package dev.kvorum.operator.plan.health;

import dev.kvorum.operator.node.BootstrapDocument.Bucket;
import dev.kvorum.operator.node.NodeReport;
import dev.kvorum.operator.node.RingReport;
import dev.kvorum.operator.observe.Observed;
import dev.kvorum.operator.plan.spec.Levels;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Judges whether the cluster can do without the volume of a node. A write lies on at least W of a shard's N replicas,
 * so any N − W + 1 complete ones include one that has it. W is the smallest write quorum of all buckets. A sloppy write
 * may lie on one replica alone.
 */
public record Copies(Observed seen, RingReport ring) {

    /** How many other replicas of each of the node's shards must serve and be complete. */
    public int needed() {
        return ring.factor() - weakest().map(this::write).orElse(1) + 1;
    }

    /** The ids of the nodes that say that they serve. */
    public Set<String> serving() {
        return seen.reports()
                .filter(node -> node.state() == NodeReport.State.READY || node.state() == NodeReport.State.DRAINING)
                .map(NodeReport::id)
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Why an acknowledged write could be lost with the volume of this node, for the status; empty if none could. */
    public Optional<String> risk(String id) {
        if (ring.shardsAtRisk(id, serving(), needed()) == 0) {
            return Optional.empty();
        }
        return Optional.of(weakest()
                .filter(bucket -> write(bucket) == 1)
                .map(bucket -> "bucket " + bucket.name() + (bucket.sloppy() ? " is sloppy, and" : "")
                        + " acknowledges writes that only one replica holds")
                .orElseGet(() -> "some of its shards have fewer than " + needed()
                        + " other replicas that are ready and complete"));
    }

    private Optional<Bucket> weakest() {
        return seen.reports().flatMap(node -> node.buckets().stream()).min(Comparator.comparingInt(this::write));
    }

    private int write(Bucket bucket) {
        return bucket.sloppy()
                ? 1
                : Math.clamp(Levels.replicas(bucket.write(), ring.factor()).orElse(1), 1, ring.factor());
    }
}
