package dev.kvorum.operator.plan;

import dev.kvorum.operator.desired.ClusterRef;
import dev.kvorum.operator.node.BootstrapDocument.Node;
import dev.kvorum.operator.node.MemberReport;
import dev.kvorum.operator.node.NodeReport;
import dev.kvorum.operator.node.RingReport.Row;
import dev.kvorum.operator.node.TransitionReport.Move;
import dev.kvorum.operator.observe.Observed;
import dev.kvorum.operator.plan.step.ConditionType;
import dev.kvorum.operator.plan.step.Finding;
import dev.kvorum.operator.plan.step.Reason;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the nodes for which moves and rebuilds stand still, and says for the status why, and what helps. */
record Holdups(Observed seen, Roster roster) {

    List<Finding> findings() {
        var findings = new ArrayList<Finding>();
        Optional<String> moves = ofMoves();
        moves.ifPresent(why -> findings.add(new Finding(ConditionType.SCALING_LIMITED, Reason.NODE_AWAITED, why)));
        // An election, or a rebuild that goes first, ends by itself. Other findings report them if they do not.
        moves.filter(why -> seen.leader().isPresent() && ofRebuildsFirst().isEmpty())
                .or(this::ofRebuilds)
                .ifPresent(why -> findings.add(new Finding(ConditionType.DEGRADED, Reason.NODE_AWAITED, why)));
        ofLoss().ifPresent(why -> findings.add(new Finding(ConditionType.DEGRADED, Reason.POSSIBLE_LOSS, why)));
        return findings;
    }

    /** Why the running ring change cannot end; empty if it can, or none runs. */
    Optional<String> ofMoves() {
        if (!roster.isMoving()) {
            return Optional.empty();
        }
        if (seen.leader().isEmpty()) {
            return Optional.of("shard moves are stalled: " + ofLeader());
        }
        if (!seen.moves().isEmpty()) {
            return waitFor("moves", seen.moves().stream().flatMap(Move::needs));
        }
        // No move can begin: its shard is not settled, its source is silent, or its target is silent or lost.
        Stream<String> replicas = rows().flatMap(row -> row.replicas().stream()
                .filter(id -> row.awaited().contains(id) || !row.incomplete().contains(id)));
        return waitFor("moves", Stream.concat(replicas, roster.owners().stream().map(Node::id)))
                .or(this::ofLoss)
                .or(this::ofRebuildsFirst);
    }

    /** What to say while the authority decides nothing. */
    String ofLeader() {
        return "no metadata leader (authority) responds; more than half of"
                + " status.ring.voters must be up and able to reach each other"
                + Planner.now(Planner.troubles(
                        seen, roster.members().stream().map(Node::name).toList()));
    }

    /** A shard begins no move while a replica that stays is incomplete. */
    private Optional<String> ofRebuildsFirst() {
        String who = seen.pods().stream()
                .filter(pod -> seen.moves().isEmpty() && Roster.is(pod, NodeReport.State.RECOVERING))
                .map(pod -> pod.name())
                .collect(Collectors.joining(", "));
        return who.isEmpty()
                ? Optional.empty()
                : Optional.of("moves wait for the rebuild of " + who + "; status.rebuilds shows the progress");
    }

    /** A node copies a shard back only when the other replicas have passed its barrier. */
    private Optional<String> ofRebuilds() {
        if (seen.leader().isEmpty()) {
            return Optional.empty();
        }
        Set<String> recovering = seen.reports()
                .filter(node -> node.state() == NodeReport.State.RECOVERING)
                .map(NodeReport::id)
                .collect(Collectors.toSet());
        return waitFor(
                "rebuilds",
                rows().filter(row -> row.incomplete().stream().anyMatch(recovering::contains))
                        .flatMap(row -> row.awaited().stream())
                        .filter(id -> !recovering.contains(id)));
    }

    private Optional<String> ofLoss() {
        List<Integer> shards =
                rows().filter(Row::hasPossibleLoss).map(Row::shard).toList();
        return shards.isEmpty()
                ? Optional.empty()
                : Optional.of(shards.size() + " shards, starting with shard " + shards.getFirst()
                        + ", have lost so many volumes that acknowledged writes may be gone. They are unavailable"
                        + " and cannot move until you accept the loss: POST /admin/v1/shards/N/accept-loss");
    }

    /** Names all of these nodes that cannot do their part, but explains only the first: a message is limited. */
    private Optional<String> waitFor(String what, Stream<String> ids) {
        Set<String> needed = ids.collect(Collectors.toSet());
        List<Node> nodes = roster.members().stream()
                .filter(node -> needed.contains(node.id()) && !roster.leavers().isGivenUp(node.name()))
                .filter(node -> obstacle(node).isPresent())
                .toList();
        return nodes.stream()
                .findFirst()
                .flatMap(this::obstacle)
                .map(why -> what + " wait for " + nodes.stream().map(Node::name).collect(Collectors.joining(", "))
                        + ": " + why);
    }

    /** Why this node cannot do its part, with the remedy. A node that only the operator cannot reach does its part. */
    private Optional<String> obstacle(Node node) {
        String pod = node.name();
        Optional<MemberReport> member = seen.member(node.id());
        if (!Leavers.takesPart(seen, pod)) {
            boolean isHeard =
                    seen.pod(pod).flatMap(there -> there.answer().heard()).isPresent();
            return isHeard || member.filter(MemberReport::isAlive).isEmpty()
                    ? Optional.of(Planner.trouble(seen, pod) + ". " + new Remedies(seen, roster).of(pod))
                    : Optional.empty();
        }
        if (seen.advice().full().contains(node.id())) {
            return Optional.of("the disk of " + pod + " is full. Expand the PVC " + ClusterRef.claimOf(pod)
                    + ", delete data, or revert the spec change");
        }
        return member.filter(peer -> peer.isDead() || peer.unlinked())
                .flatMap(cutOff -> seen.pod(pod).filter(there -> Roster.is(there, NodeReport.State.READY)))
                .map(there -> pod + " is running, but the metadata leader (authority) cannot reach it."
                        + " Check the network between their hosts, and the NetworkPolicies");
    }

    private Stream<Row> rows() {
        return seen.ring().stream().flatMap(ring -> ring.table().stream());
    }
}
