package dev.kvorum.operator.observe;

import dev.kvorum.operator.autoscale.Decision;
import dev.kvorum.operator.autoscale.DiskUse;
import dev.kvorum.operator.autoscale.HomeBalance;
import dev.kvorum.operator.node.PlanReport;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The inputs, other than the spec, from which the operator decides whether to resize a cluster.
 *
 * @param approved name of the plan for moving shards that a person has approved by an annotation; empty if there is
 *     none
 * @param estimate the cost of the ring change that could start now; empty if none could
 * @param autoscaler the autoscaler's present decision; empty if autoscaling is off, or this process has not decided yet
 * @param full ids of the nodes that are to copy a shard, but whose disk is full
 * @param home the shard that should get another home now
 * @param disks the last sample of each node's disk, by pod; empty without {@code autoGrow}
 */
public record Advice(
        String approved,
        Optional<Estimate> estimate,
        Optional<Decision> autoscaler,
        Set<String> full,
        Optional<HomeBalance.Move> home,
        Map<String, DiskUse> disks) {
    public static final Advice NONE =
            new Advice("", Optional.empty(), Optional.empty(), Set.of(), Optional.empty(), Map.of());

    /** The result of asking the cluster what a proposed ring change would cost. */
    public sealed interface Estimate {
        /** The cluster's plan for a ring change, and the volume of each node that would receive data. */
        record Made(PlanReport plan, Map<String, DiskUse> disks) implements Estimate {}

        /**
         * The cluster gave no plan for the ring change, for example because a node did not answer. {@code why} is text
         * for the KVCluster's status.
         */
        record Missing(String why) implements Estimate {}
    }
}
