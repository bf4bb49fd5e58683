package dev.kvorum.operator.plan;

import dev.kvorum.crds.spec.Zone;
import dev.kvorum.operator.desired.Topology;
import dev.kvorum.operator.desired.Topology.ZoneSize;
import dev.kvorum.operator.node.BootstrapDocument.Node;
import dev.kvorum.operator.node.MemberReport;
import dev.kvorum.operator.node.NodeReport;
import dev.kvorum.operator.node.RingReport;
import dev.kvorum.operator.node.TransitionReport;
import dev.kvorum.operator.observe.ClaimSeen;
import dev.kvorum.operator.observe.NodeAnswer;
import dev.kvorum.operator.observe.Observed;
import dev.kvorum.operator.observe.PodSeen;
import dev.kvorum.operator.plan.sleep.Sleep;
import dev.kvorum.operator.plan.spec.Pools;
import dev.kvorum.operator.plan.step.ConditionType;
import dev.kvorum.operator.plan.step.Finding;
import dev.kvorum.operator.plan.step.Reason;
import dev.kvorum.operator.plan.volumes.Remake;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which pods must run. Once the cluster holds data, every member keeps its pod until the authority has retired
 * that member, whatever the spec says. The nodes that the spec or the autoscaler asks for run in addition.
 */
final class Roster {
    private static final Topology NONE = new Topology(List.of());

    private final Observed seen;
    private final Topology wanted;
    /** Ids of the nodes that hold a shard, or that a move waits for. */
    private final Set<String> holders;

    private final Map<String, Integer> nodeWeights = new HashMap<>();
    private final Leavers leavers;

    Roster(Observed seen) {
        this.seen = seen;
        this.wanted = Sizing.spread(seen, Sizing.wanted(seen));
        for (Zone pool : seen.spec().zones()) {
            Pools.nodeWeight(seen, pool).ifPresent(weight -> nodeWeights.put(pool.name(), weight));
        }
        Stream<String> replicas =
                seen.ring().stream().flatMap(ring -> ring.table().stream()).flatMap(row -> row.replicas().stream());
        this.holders = Stream.concat(replicas, seen.moves().stream().flatMap(TransitionReport.Move::needs))
                .collect(Collectors.toUnmodifiableSet());
        this.leavers = new Leavers(seen, wanted.pods(seen.cluster()));
    }

    Leavers leavers() {
        return leavers;
    }

    /** The nodes that the spec or the autoscaler asks for. */
    Topology wanted() {
        return wanted;
    }

    List<String> wantedPods() {
        return wanted.pods(seen.cluster());
    }

    List<Node> members() {
        return seen.ring().map(RingReport::nodes).orElse(List.of());
    }

    Optional<Node> member(String pod) {
        return members().stream().filter(node -> node.name().equals(pod)).findFirst();
    }

    /** The members that hold the shards. During a ring change, the members that will hold them at its end. */
    List<Node> owners() {
        return seen.transitions()
                .map(report -> members().stream()
                        .filter(node -> report.owner(node.name()).isPresent())
                        .toList())
                .orElseGet(this::members);
    }

    boolean areOwnersAsWanted() {
        return owners().stream().map(Node::name).distinct().count() == wanted.size() && keepsOwners();
    }

    /** Whether every owner is wanted with its present weight, so that a ring change would only add nodes. */
    boolean keepsOwners() {
        Set<String> pods = Set.copyOf(wantedPods());
        return owners().stream().allMatch(node -> pods.contains(node.name()) && wantedWeight(node) == weight(node));
    }

    /** The share of the shards that this member is to have, relative to the others. */
    int wantedWeight(Node member) {
        return Pools.placeOf(seen, member)
                .map(place -> nodeWeights.get(place.zone()))
                .orElseGet(() -> weight(member));
    }

    private int weight(Node member) {
        return seen.transitions()
                .flatMap(report -> report.owner(member.name()))
                .map(TransitionReport.Owner::weight)
                .orElse(member.weight());
    }

    boolean isMoving() {
        return seen.transitions().map(TransitionReport::change).isPresent();
    }

    /**
     * Whether the node in this pod holds shards, is about to get some, or has yet to delete some. Any other node is
     * only joining or leaving, or was given up, so nothing waits for it if it is down.
     */
    boolean isNeeded(String pod) {
        return seen.ring().isEmpty()
                || member(pod)
                        .filter(node -> holders.contains(node.id()) || owners().contains(node))
                        .filter(node -> !leavers.isGivenUp(pod))
                        .isPresent();
    }

    /** The needed nodes that do not serve, or are not heard by the authority's leader. */
    List<String> down() {
        return members().stream()
                .filter(node -> isNeeded(node.name()))
                .filter(node -> seen.pod(node.name()).filter(Roster::serves).isEmpty()
                        || seen.member(node.id()).filter(MemberReport::isHeard).isEmpty())
                .map(Node::name)
                .toList();
    }

    /**
     * Whether the node holds no shards and is leaving the cluster. Either the operator has drained it before a
     * scale-down, so that Services send it no new clients, or the cluster has already retired it.
     */
    boolean isOnItsWayOut(PodSeen pod) {
        return !isNeeded(pod.name()) && is(pod, NodeReport.State.DRAINING);
    }

    /**
     * Whether an empty node in this pod may join the cluster. It may if it replaces a member that holds shards, or if
     * it belongs to a resize that the operator does not refuse.
     */
    boolean welcomes(PodSeen pod) {
        return isNeeded(pod.name()) || (wanted.has(pod.place()) && refusal().isEmpty());
    }

    /**
     * A member from which the operator can fetch the invitation that an empty node needs to join. The authority's
     * leader is preferred.
     */
    Optional<PodSeen> inviter() {
        return seen.leader()
                .or(() -> seen.pods().stream()
                        .filter(pod -> isNeeded(pod.name())
                                && pod.answer() instanceof NodeAnswer.Answered answered
                                && answered.transitions() != null)
                        .findFirst());
    }

    /**
     * Whether some node runs a version that is too old to move shards between nodes, so that the cluster cannot be
     * resized.
     */
    boolean hasOldNodes() {
        return seen.answers()
                .anyMatch(answer -> answer.ring() != null
                        && answer.transitions() == null
                        && answer.report().state() != NodeReport.State.FENCED);
    }

    /**
     * Why the operator refuses to resize the cluster to the wanted nodes and zones, with the remedy; empty if it does
     * not refuse.
     */
    Optional<Finding> refusal() {
        if (seen.ring().isEmpty() || areOwnersAsWanted()) {
            return Optional.empty();
        }
        int factor = seen.ring().get().factor();
        long zones =
                Math.min(factor, owners().stream().map(Node::zone).distinct().count());
        if (wanted.size() < factor) {
            return refused(
                    Reason.TOO_FEW_NODES,
                    "the replication factor is " + factor + "; raise spec.replicas to at least that");
        }
        if (Pools.zonesOf(seen, wanted) < zones) {
            return refused(
                    Reason.TOO_FEW_ZONES,
                    "more replicas of a shard would share a zone; keep " + zones + " zones in spec.zones");
        }
        return hasOldNodes()
                ? refused(Reason.RING_CHANGE_UNAVAILABLE, "some nodes are too old to move shards; update spec.image")
                : Optional.empty();
    }

    private Optional<Finding> refused(Reason reason, String why) {
        return Optional.of(
                new Finding(ConditionType.SCALING_LIMITED, reason, "cannot scale to " + wanted + ": " + why));
    }

    /**
     * How many pods are to run in each zone, once the cluster has been formed. Normally this is the union of its
     * present members and the nodes that the spec or the autoscaler asks for. While the authority has no leader that
     * answers, the list of members may be outdated, so no StatefulSet shrinks and no scale-up begins.
     */
    Topology running() {
        Topology members = topology(members());
        if (seen.leader().isPresent()) {
            // Keep the pod of every serving node, even one that has just joined and is not in the member list yet.
            Topology serving = Topology.ofPlaces(
                    seen.pods().stream().filter(Roster::serves).map(PodSeen::place));
            return members.and(serving).and(refusal().isEmpty() ? wanted : NONE);
        }
        Topology founders =
                seen.document().map(document -> topology(document.nodes())).orElse(NONE);
        return either(either(members.and(claimed()), founders).and(live()), wanted);
    }

    /**
     * The number of pods in each zone, derived without asking the nodes: from the volume claims with data, else from
     * the StatefulSets, else from the wanted size.
     */
    Topology found() {
        return either(claimed(), either(live(), wanted));
    }

    static boolean serves(PodSeen pod) {
        return pod.ready() && is(pod, NodeReport.State.READY);
    }

    static boolean is(PodSeen pod, NodeReport.State state) {
        return pod.answer().heard().filter(report -> report.state() == state).isPresent();
    }

    /** The number of pods that each pool needs for these members. */
    Topology topology(List<Node> nodes) {
        return Topology.ofPlaces(nodes.stream().flatMap(node -> Pools.placeOf(seen, node).stream()));
    }

    private Topology claimed() {
        return Topology.ofPlaces(seen.claims().stream()
                .filter(claim -> claim.clusterId() != null && !claim.isRetired())
                .map(ClaimSeen::place));
    }

    private Topology live() {
        int prefix = seen.cluster().name().length() + 1;
        Stream<ZoneSize> present = seen.statefulSets()
                .map(set -> new ZoneSize(set.getMetadata().getName().substring(prefix), Sleep.nodesAwake(set)));
        return new Topology(Stream.concat(present, Remake.away(seen)).toList());
    }

    private static Topology either(Topology first, Topology ifEmpty) {
        return first.size() == 0 ? ifEmpty : first;
    }
}
