package dev.kvorum.operator.plan;

import dev.kvorum.crds.spec.Autoscaling;
import dev.kvorum.crds.spec.KVClusterSpec;
import dev.kvorum.crds.spec.Resources;
import dev.kvorum.crds.status.AutoscalerStatus;
import dev.kvorum.crds.status.KVClusterStatus;
import dev.kvorum.operator.autoscale.Activity;
import dev.kvorum.operator.autoscale.Cause;
import dev.kvorum.operator.autoscale.Decision;
import dev.kvorum.operator.autoscale.Policy;
import dev.kvorum.operator.desired.Spread;
import dev.kvorum.operator.desired.Topology;
import dev.kvorum.operator.desired.Topology.Place;
import dev.kvorum.operator.node.BootstrapDocument.Node;
import dev.kvorum.operator.observe.Observed;
import dev.kvorum.operator.observe.Situation;
import dev.kvorum.operator.plan.health.Served;
import dev.kvorum.operator.plan.spec.FollowedSpec;
import dev.kvorum.operator.plan.step.ConditionType;
import dev.kvorum.operator.plan.step.Finding;
import dev.kvorum.operator.plan.step.Reason;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Decides how many nodes a cluster should have, from the spec or from the autoscaler's decision. It also describes the
 * cluster's present size and activity to the autoscaler.
 */
final class Sizing {
    private static final Set<Reason> REPAIRS = EnumSet.of(Reason.REBUILDING, Reason.ROLLING);

    private Sizing() {}

    /**
     * The number of nodes that the cluster should have: {@code spec.replicas}, or in autoscaling mode Auto the
     * autoscaler's decision. Until a restarted operator has made a decision, the one in the status counts. If the
     * status is lost too, the cluster keeps its present size.
     */
    static int wanted(Observed seen) {
        if (seen.spec().autoscaling().mode() != Autoscaling.Mode.AUTO) {
            return asked(seen.spec());
        }
        Policy policy = policy(seen.spec());
        return decided(seen)
                .or(() -> seen.transitions().map(report -> report.owners().size()))
                .or(() -> seen.ring().map(ring -> ring.nodes().size()))
                .orElseGet(() -> Math.clamp(seen.spec().replicas(), policy.min(), policy.max()));
    }

    private static Optional<Integer> decided(Observed seen) {
        return seen.advice()
                .autoscaler()
                .map(Decision::replicas)
                .or(() -> Optional.ofNullable(seen.status())
                        .map(KVClusterStatus::autoscaler)
                        .map(AutoscalerStatus::targetReplicas));
    }

    /** An HPA asks for any number, but the smallest zone limits the cluster. So the spec may ask for whole rounds. */
    static int asked(KVClusterSpec spec) {
        int zones = spec.domains().size();
        return spec.autoscaling().wholeRounds() && zones == spec.replication().factor()
                ? Math.min(Math.ceilDiv(spec.replicas(), zones), Policy.MAX_NODES / zones) * zones
                : spec.replicas();
    }

    /**
     * Tells the autoscaler the cluster's size, and whether a resize or repair is running; empty if the size is unknown.
     * During a resize the autoscaler is given the target size, which it can then only raise. If the resize is held up,
     * for example by a quota, it is given the present size instead. It then decides freely, and can withdraw the resize
     * when the load changes. A scale-up whose rest is postponed ({@link Growth}) counts as done.
     */
    static Optional<Situation> situation(Observed seen, List<Finding> findings) {
        boolean knowsSize = seen.leader().isPresent() || decided(seen).isPresent();
        var roster = new Roster(seen);
        if (roster.owners().isEmpty() || !knowsSize) {
            return Optional.empty();
        }
        var growth = new Growth(seen, roster);
        boolean isHeldUp = seen.leader().isPresent() && findings.stream().anyMatch(Sizing::holdsUp);
        boolean resizes = roster.isMoving()
                || (!isHeldUp
                        && !growth.rests()
                        && findings.stream()
                                .anyMatch(finding -> finding.reason().isOfTheRing()));
        // A restart or a rebuild can wait for a node that is down for as long as that lasts.
        boolean repairs = findings.stream().map(Finding::reason).anyMatch(REPAIRS::contains)
                && findings.stream().noneMatch(Sizing::saysDown);
        int size = isHeldUp ? presentSize(seen, roster) : roster.wanted().size();
        return Optional.of(new Situation(
                policy(seen.spec()),
                size,
                repairs ? Activity.REPAIRING : resizes ? Activity.RESIZING : Activity.STEADY,
                roster.members().stream()
                        .map(Node::name)
                        .filter(roster::isNeeded)
                        .toList(),
                growth.shortfall(spread(seen, size)),
                roster.down()));
    }

    /** The number of owners, with the rest of a round that only some zones have got so far. */
    private static int presentSize(Observed seen, Roster roster) {
        int owners = roster.owners().size();
        if (!roster.keepsOwners()) {
            return owners;
        }
        int round = policy(seen.spec()).round();
        List<Place> places = roster.topology(roster.owners()).places();
        return IntStream.range(owners, roster.wanted().size())
                .filter(size -> size % round == 0 && places.stream().allMatch(spread(seen, size)::has))
                .findFirst()
                .orElse(roster.wanted().size());
    }

    static Topology spread(Observed seen, int size) {
        return Spread.of(Math.max(size, seen.spec().zones().size()), seen.spec().zones());
    }

    private static boolean saysDown(Finding finding) {
        return finding.type() == ConditionType.DEGRADED && finding.reason() == Reason.NODE_DOWN;
    }

    private static boolean holdsUp(Finding finding) {
        return switch (finding.reason()) {
            case AWAITING_APPROVAL, TOO_LITTLE_DISK, TOO_FEW_ZONES, UNSCHEDULABLE, PODS_REFUSED, PAUSED_BY_SPEC -> true;
            default -> false;
        };
    }

    static List<Finding> findings(Observed seen) {
        var findings = new ArrayList<Finding>();
        if (seen.spec().autoscaling().mode() == Autoscaling.Mode.AUTO) {
            seen.advice()
                    .autoscaler()
                    .map(Decision::reason)
                    .filter(Cause::needsAttention)
                    .ifPresent(cause -> findings.add(new Finding(
                            ConditionType.SCALING_LIMITED,
                            Reason.AUTOSCALER_LIMITED,
                            cause.word() + ": " + cause.explanation())));
            seen.advice()
                    .autoscaler()
                    .map(Decision::silent)
                    .filter(silent -> !silent.isEmpty())
                    .ifPresent(silent -> findings.add(silence(seen, silent)));
            if (seen.spec().replicas() != wanted(seen) && wereReplicasChanged(seen)) {
                findings.add(new Finding(
                        ConditionType.SCALING_LIMITED,
                        Reason.REPLICAS_IGNORED,
                        "spec.replicas has no effect in mode Auto; change minReplicas and maxReplicas, or the mode"));
            }
        }
        return findings;
    }

    private static Finding silence(Observed seen, List<String> silent) {
        String effect = seen.leader().isEmpty()
                ? "no node is added or removed until a metadata leader (authority) responds"
                : "no node is removed, and scaling up follows the other nodes' load while they are the majority";
        return new Finding(
                ConditionType.SCALING_LIMITED,
                Reason.AUTOSCALER_LIMITED,
                Cause.NODE_SILENT.word() + ": the autoscaler gets no load figures from " + String.join(", ", silent)
                        + "; " + effect);
    }

    private static boolean wereReplicasChanged(Observed seen) {
        return Served.is(seen.status(), ConditionType.SCALING_LIMITED, Reason.REPLICAS_IGNORED)
                || seen.acceptedSpec()
                        .flatMap(FollowedSpec::read)
                        .filter(former ->
                                former.path("replicas").asInt() != seen.spec().replicas())
                        .isPresent();
    }

    static Policy policy(KVClusterSpec spec) {
        int zones = spec.domains().size();
        int factor = spec.replication().factor();
        // Nodes of equal weight get equal load, so the smallest reach their target first.
        double cores = spec.zones().stream()
                .mapToDouble(pool -> cores(pool.resourcesOr(spec.resources())))
                .min()
                .orElseGet(() -> cores(spec.resources()));
        int fewest = Math.max(spec.zones().size(), factor);
        return new Policy(spec.autoscaling(), zones == factor ? zones : 1, fewest, spec.shards(), cores);
    }

    private static double cores(Resources resources) {
        // Kubernetes copies a limit into a missing request.
        IntOrString request = resources.requests().cpu();
        IntOrString cpu = request != null ? request : resources.limits().cpu();
        return cpu == null
                ? 1
                : new Quantity(String.valueOf(cpu.getValue()))
                        .getNumericalAmount()
                        .doubleValue();
    }
}
