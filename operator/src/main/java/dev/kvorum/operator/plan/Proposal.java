package dev.kvorum.operator.plan;

import dev.kvorum.crds.spec.Rebalance;
import dev.kvorum.operator.autoscale.DiskUse;
import dev.kvorum.operator.desired.ClusterRef;
import dev.kvorum.operator.desired.Stamp;
import dev.kvorum.operator.node.BootstrapDocument.Node;
import dev.kvorum.operator.node.PlanReport;
import dev.kvorum.operator.node.RingOrder;
import dev.kvorum.operator.observe.Advice;
import dev.kvorum.operator.observe.Observed;
import dev.kvorum.operator.observe.PodSeen;
import dev.kvorum.operator.plan.step.ConditionType;
import dev.kvorum.operator.plan.step.Finding;
import dev.kvorum.operator.plan.step.Reason;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A proposed ring change, with its estimated cost. It may start if the data fits on the receiving nodes' volumes and,
 * if the spec requires that, a person has approved it.
 */
record Proposal(Observed seen, Roster roster, RingOrder.Change change, Advice.Estimate.Made estimate) {
    private static final long MIB = 1 << 20;

    Optional<Finding> objection() {
        return lackOfDisk().or(this::lackOfApproval);
    }

    String summary() {
        PlanReport plan = estimate.plan();
        return "from " + roster.owners().size() + " nodes to " + change.nodes().size() + " ("
                + new Growth(seen, roster).topology() + "): "
                + plan.moves() + " moves (lower bound " + plan.lowerBound() + "), about " + mib(plan.bytes()) + " in "
                + plan.seconds() + " s, " + plan.shardsAtRisk() + " shards at risk"
                + plan.warnings().stream().map(warning -> "; " + warning).collect(Collectors.joining());
    }

    private Optional<Finding> lackOfDisk() {
        return estimate.plan().nodes().stream()
                .map(PlanReport.Intake::name)
                .filter(node -> estimate.disks().containsKey(node)
                        && neededBytes(node) > disk(node).freeBytes())
                .findFirst()
                .map(node -> new Finding(
                        ConditionType.SCALING_LIMITED,
                        Reason.TOO_LITTLE_DISK,
                        "with " + change.nodes().size() + " nodes, " + node + " needs " + mib(neededBytes(node))
                                + " free and has " + mib(disk(node).freeBytes())
                                + "; keep more nodes, delete data, or expand the PVCs"));
    }

    private DiskUse disk(String node) {
        return Objects.requireNonNull(estimate.disks().get(node));
    }

    /**
     * The free space that a node's file system needs for the shards of all nodes on it. It is 1.5 times their size,
     * because compaction keeps old and new files side by side, plus the node's reserve.
     */
    private long neededBytes(String node) {
        long bytesIn = estimate.plan().nodes().stream()
                .filter(other -> other.name().equals(node) || shareDisk(node, other.name()))
                .mapToLong(PlanReport.Intake::bytesIn)
                .sum();
        return bytesIn * 3 / 2 + disk(node).reserveBytes();
    }

    private boolean shareDisk(String node, String other) {
        Optional<String> host = seen.pod(node).map(PodSeen::host);
        return estimate.disks().containsKey(other)
                && disk(node).isHostsDisk()
                && disk(node).volumeBytes() == disk(other).volumeBytes()
                && host.isPresent()
                && host.equals(seen.pod(other).map(PodSeen::host));
    }

    /**
     * A finding for the status if the spec requires manual approval for a ring change and nobody has approved this
     * plan. An approval names a hash of the nodes that hold shards before and after the move, so it cannot apply to a
     * different plan.
     */
    private Optional<Finding> lackOfApproval() {
        String name = Stamp.hash(
                List.of(roster.owners().stream().map(Node::id).sorted().toList(), change.nodes()));
        if (seen.spec().rebalance().approval() == Rebalance.Approval.AUTO
                || seen.advice().approved().equals(name)) {
            return Optional.empty();
        }
        return Optional.of(new Finding(
                ConditionType.SCALING_LIMITED,
                Reason.AWAITING_APPROVAL,
                "`kubectl -n " + seen.cluster().namespace() + " annotate --overwrite kvc/"
                        + seen.cluster().name() + " " + ClusterRef.APPROVED_PLAN + "=" + name + "` approves the change "
                        + summary()));
    }

    private static String mib(long bytes) {
        return Math.ceilDiv(bytes, MIB) + " MiB";
    }
}
