package dev.kvorum.operator.plan;

import dev.kvorum.operator.node.BootstrapDocument.Node;
import dev.kvorum.operator.node.MemberReport;
import dev.kvorum.operator.node.NodeReport;
import dev.kvorum.operator.node.RingOrder;
import dev.kvorum.operator.node.RingReport;
import dev.kvorum.operator.node.TransitionReport;
import dev.kvorum.operator.observe.ClaimSeen;
import dev.kvorum.operator.observe.Observed;
import dev.kvorum.operator.plan.health.Copies;
import dev.kvorum.operator.plan.step.Action;
import dev.kvorum.operator.plan.step.ConditionType;
import dev.kvorum.operator.plan.step.Finding;
import dev.kvorum.operator.plan.step.PodRef;
import dev.kvorum.operator.plan.step.Reason;
import dev.kvorum.operator.plan.step.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The members that are leaving: they are not wanted, and the ring change takes all shards from them. One that is down
 * is given up if a person has annotated or deleted its claim, and no acknowledged write can be lost ({@link Copies}).
 * Its volume is declared lost, so its shards are copied from the other replicas. It is then retired like any other.
 * The claim goes last, so that the volume is there until all copies are.
 */
final class Leavers {

    private final Observed seen;
    private final List<Node> leaving;
    private final List<Node> givenUp;

    Leavers(Observed seen, List<String> wanted) {
        this.seen = seen;
        this.leaving = seen.ring().stream()
                .flatMap(ring -> ring.nodes().stream())
                .filter(node -> !wanted.contains(node.name())
                        && seen.transitions()
                                .filter(report -> report.owner(node.name()).isEmpty())
                                .isPresent())
                .toList();
        this.givenUp = leaving.stream()
                .filter(node -> !takesPart(seen, node.name()) && (isLost(node) || mayGo(node)))
                .toList();
    }

    /** Whether the node in this pod answers as a member, and so hands its shards over by itself. */
    static boolean takesPart(Observed seen, String pod) {
        return seen.pod(pod)
                .flatMap(there -> there.answer().heard())
                .filter(node -> !node.isEmpty() && node.state() != NodeReport.State.FENCED)
                .isPresent();
    }

    boolean isLeaving(String pod) {
        return leaving.stream().anyMatch(node -> node.name().equals(pod));
    }

    /** Whether the volume of this leaving node is declared lost, or is about to be. */
    boolean isGivenUp(String pod) {
        return givenUp.stream().anyMatch(node -> node.name().equals(pod));
    }

    /** Declares the volumes of given-up nodes lost, as far as the authority still counts on them. */
    List<Action> giveUp() {
        return givenUp.stream()
                .filter(node -> !isLost(node) && isCountedOn(node))
                .<Action>map(node -> new Action.GiveUp(
                        node.name(),
                        new RingOrder.Lose(
                                node.id(),
                                seen.member(node.id())
                                        .map(MemberReport::volumeId)
                                        .orElse(null)),
                        copies().serving(),
                        copies().needed()))
                .toList();
    }

    /**
     * Ends the pods of given-up nodes that have left. Kubernetes keeps a deleted pod until its kubelet confirms the
     * end, and its claim with it. Not waiting is safe, because a retired node never counts again.
     */
    static Step removePods(Observed seen, DesiredState desired) {
        return Step.proceed(
                "remove pods",
                seen.pods().stream()
                        .filter(pod -> seen.leader().isPresent()
                                && pod.terminating()
                                && !desired.running().has(pod.place()))
                        .filter(pod -> seen.isLosingClaim(pod.name())
                                || seen.claim(pod.name())
                                        .filter(ClaimSeen::isGivenUp)
                                        .isPresent())
                        .map(pod -> new Action.Remove(
                                PodRef.withoutGrace(seen.cluster(), pod),
                                Reason.REMOVED,
                                "its volume was declared lost"))
                        .toList());
    }

    /** Reports shards that lack a copy because a node was given up. */
    List<Finding> findings() {
        var findings = new ArrayList<Finding>();
        String copied = givenUp.stream()
                .filter(node -> rows(node).findAny().isPresent())
                .map(Node::name)
                .collect(Collectors.joining(", "));
        if (!copied.isEmpty()) {
            String message = "declared lost: " + copied
                    + "; the shards have one replica fewer until they are copied from the other replicas";
            findings.add(new Finding(ConditionType.DEGRADED, Reason.NODE_GIVEN_UP, message));
        }
        return findings;
    }

    private boolean isLost(Node node) {
        return seen.member(node.id()).filter(MemberReport::isLost).isPresent();
    }

    /** A deleted claim is soon made anew by the StatefulSet. The new one does not name the node. */
    private boolean mayGo(Node node) {
        boolean isAsked = seen.claim(node.name())
                .filter(claim -> node.id().equals(claim.nodeId()) && !claim.isGivenUp())
                .isEmpty();
        return isAsked && (!isCountedOn(node) || copies().risk(node.id()).isEmpty());
    }

    /**
     * Whether the authority takes the node for a complete replica, or waits for its report. This tells a lost node from
     * others even if gossip has forgotten it.
     */
    private boolean isCountedOn(Node node) {
        return rows(node)
                        .anyMatch(row -> !row.incomplete().contains(node.id())
                                || row.awaited().contains(node.id()))
                || seen.moves().stream()
                        .flatMap(TransitionReport.Move::reporters)
                        .anyMatch(node.id()::equals);
    }

    private Stream<RingReport.Row> rows(Node node) {
        return seen.ring().orElseThrow().table().stream()
                .filter(row -> row.replicas().contains(node.id()));
    }

    private Copies copies() {
        return new Copies(seen, seen.ring().orElseThrow());
    }
}
