package dev.kvorum.operator.plan.health;

import dev.kvorum.operator.node.MemberReport;
import dev.kvorum.operator.node.NodeReport;
import dev.kvorum.operator.observe.NodeAnswer.Answered;
import dev.kvorum.operator.observe.Observed;
import dev.kvorum.operator.observe.PodSeen;
import dev.kvorum.operator.plan.step.ConditionType;
import dev.kvorum.operator.plan.step.Finding;
import dev.kvorum.operator.plan.step.Reason;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tells which nodes can replicate with each other. Ready pods do not show that: gossip and probes also work between
 * nodes that have no protocol of replication in common, or whose peer port is closed.
 */
public final class Links {

    private static final int MAX_NAMED = 3;

    private Links() {}

    /** Whether nothing shows that these two nodes cannot replicate. */
    static boolean work(PodSeen one, PodSeen other) {
        return one.name().equals(other.name())
                || !(isMissing(one, other)
                        || says(one, other, MemberReport::isGone)
                        || says(other, one, MemberReport::isGone));
    }

    /** Whether a link is missing that a restart of a third node would need. See {@link #isApartByRelease}. */
    static boolean isBroken(PodSeen one, PodSeen other) {
        return says(one, other, MemberReport::unlinked) && !differ(one, other);
    }

    /**
     * Whether the node is unready only because it runs beside nodes of the first release. Waiting does not help it:
     * only the rest of the rolling update does.
     */
    public static boolean isApartByRelease(Observed seen, PodSeen pod) {
        return !pod.ready()
                && pod.waiting() == null
                && report(pod).anyMatch(report -> report.state() == NodeReport.State.READY)
                && seen.pods().stream()
                        .anyMatch(other -> differ(pod, other) && says(pod, other, MemberReport::unlinked));
    }

    /** Names the node that lacks most links to running nodes, with their versions and the remedy. */
    public static Optional<Finding> finding(Observed seen) {
        PodSeen worst = null;
        List<PodSeen> most = List.of();
        for (PodSeen pod : seen.pods()) {
            List<PodSeen> missing =
                    seen.pods().stream().filter(other -> isMissing(pod, other)).toList();
            if (missing.size() > most.size()) {
                worst = pod;
                most = missing;
            }
        }
        return worst == null
                ? Optional.empty()
                : Optional.of(new Finding(ConditionType.DEGRADED, Reason.CANNOT_REPLICATE, message(worst, most)));
    }

    private static String message(PodSeen pod, List<PodSeen> others) {
        String remedy = others.stream().anyMatch(other -> differ(pod, other))
                ? "the first release cannot replicate with later ones, so all nodes need the same image"
                : "they are running, but cannot connect; check the nodes' logs,"
                        + " and the NetworkPolicies for the peer port";
        return named(pod) + " cannot replicate with "
                + others.stream().limit(MAX_NAMED).map(Links::named).collect(Collectors.joining(", "))
                + (others.size() > MAX_NAMED ? " and " + (others.size() - MAX_NAMED) + " more" : "")
                + ": " + remedy;
    }

    private static String named(PodSeen pod) {
        return pod.name()
                + report(pod)
                        .map(report -> " (" + report.version() + (report.isFirstRelease() ? ", first release)" : ")"))
                        .collect(Collectors.joining());
    }

    private static boolean isMissing(PodSeen one, PodSeen other) {
        return differ(one, other)
                || says(one, other, MemberReport::unlinked)
                || says(other, one, MemberReport::unlinked);
    }

    /** Nodes of the second release report no links, so a mixture with the first is recognised by this as well. */
    private static boolean differ(PodSeen one, PodSeen other) {
        return one.answer() instanceof Answered own
                && other.answer() instanceof Answered theirs
                && own.report().isFirstRelease() != theirs.report().isFirstRelease();
    }

    /** Compares ids, because a pod whose volume was replaced can have the name of a former member. */
    private static boolean says(PodSeen one, PodSeen about, Predicate<MemberReport> what) {
        if (!(one.answer() instanceof Answered own) || !(about.answer() instanceof Answered theirs)) {
            return false;
        }
        String id = theirs.report().id();
        MemberReport member = id == null ? null : own.cutOff().get(id);
        return member != null && what.test(member);
    }

    private static Stream<NodeReport> report(PodSeen pod) {
        return pod.answer().heard().stream();
    }
}
