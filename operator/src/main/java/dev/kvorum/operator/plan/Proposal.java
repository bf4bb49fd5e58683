package dev.kvorum.operator.plan;

import dev.kvorum.crds.spec.Rebalance;
import dev.kvorum.operator.desired.ClusterRef;
import dev.kvorum.operator.desired.Stamp;
import dev.kvorum.operator.node.BootstrapDocument.Node;
import dev.kvorum.operator.node.PlanReport;
import dev.kvorum.operator.node.RingOrder;
import dev.kvorum.operator.observe.Advice;
import dev.kvorum.operator.observe.Observed;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** A ring change with its cost. It may begin if the data fit on the volumes and, where asked for, a person agrees. */
record Proposal(Observed seen, Roster roster, RingOrder.Change change, Advice.Estimate.Made estimate) {
    private static final long MIB = 1 << 20;

    /** A node refuses writes when less than this is free. */
    private static final long RESERVE_BYTES = 256 * MIB;

    Optional<Finding> objection() {
        return lackOfDisk().or(this::lackOfApproval);
    }

    String summary() {
        PlanReport plan = estimate.plan();
        return "from " + roster.owners().size() + " nodes to " + change.nodes().size() + " (" + roster.wanted() + "): "
                + plan.moves() + " moves (lower bound " + plan.lowerBound() + "), about " + mib(plan.bytes()) + " in "
                + plan.seconds() + " s, " + plan.shardsAtRisk() + " shards at risk"
                + plan.warnings().stream().map(warning -> "; " + warning).collect(Collectors.joining());
    }

    private Optional<Finding> lackOfDisk() {
        return estimate.plan().nodes().stream()
                .filter(node -> neededBytes(node) > freeBytes(node))
                .findFirst()
                .map(node -> new Finding(
                        ConditionType.SCALING_LIMITED,
                        Reason.TOO_LITTLE_DISK,
                        "with " + change.nodes().size() + " nodes, " + node.name() + " needs " + mib(neededBytes(node))
                                + " free and has " + mib(freeBytes(node))
                                + "; keep more nodes, delete data, or enlarge the volume claims"));
    }

    private long freeBytes(PlanReport.Intake node) {
        return estimate.freeBytes().getOrDefault(node.name(), Long.MAX_VALUE);
    }

    /** Half as much again, because compaction keeps old and new files side by side. */
    private static long neededBytes(PlanReport.Intake node) {
        return node.bytesIn() * 3 / 2 + RESERVE_BYTES;
    }

    /** A plan is named after the ids of the nodes before and after, so an old approval fits no other change. */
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
